name: The next leader completes a reconfiguration that no log holds
about: >-
  s3 stores the proposed configuration, and every server is killed before it logs the transaction. s3 leads again, and the configuration
  comes into force with quorums of the old and the new members.
timing: simple
ensemble: { tickTime: 200ms, reconfigEnabled: true, skipACL: true }
clients:
  - { name: c1, connectDelay: 100ms }
script:
  - wait: 2s
  - stall: { server: s1, thread: SyncThread }
  - stall: { server: s2, thread: SyncThread }
  - stall: { server: s3, thread: SyncThread }
  - c1: reconfig -add "server.2=s2:2888:3888:observer;2181"
    async: true
  - wait: 50ms
  - kill: s1, s2, s3
  - start: s1, s2, s3
  - until: s2 is OBSERVING
mode: coarse
