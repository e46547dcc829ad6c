name: A purge and a SNAP delete each other's snapshots
ensemble: { purgeInterval: 10s }
clients: [{ name: alice, servers: s3, timeout: 40s }]
check: I-PREM
script:
  - until: all serving
  - kill: s1
    at: 0s # before it has logged Alice's session
  - alice: create /confirmed
  # s1 joins three idle epochs late, and saves snapshots 2.0, 3.0, and 4.0.
  - repeat: 3
    do:
      - kill: s3
      - start: s3
      - until: s2 is LOOKING
      - until: new leader
      - until: s2 serving
      - start: s1
      - until: all serving
      - kill: s1
  - kill: s2, s3
  - start: s2, s3
  - until: s2 serving
  - kill: s2, s3
  # This SNAP is at 1.2. The purge deletes it as the oldest, and then the sync deletes the three above it.
  - start: s1, s3
  - until: s1 QuorumPeer did rename snapshot.100000002.tmp
  - stall: { server: s1, thread: QuorumPeer }
  - wait: 11s
  - unstall: { server: s1, thread: QuorumPeer }
  - until: s1 serving
  - kill: s1, s3
  - start: s1, s2
  - until: s2 serving
  - check: /confirmed exists on s2
