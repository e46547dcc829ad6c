name: A power loss while a server stores an unfinished epoch
about: >-
  s3 is killed before its new epoch is on the disk. The restarted server finds the epoch in the temporary file and stores it again. A power loss comes
  first, so s3 has never had that epoch.
check: [I-DUR]
timing: simple
mode: coarse
script:
  - until: all serving
  - kill: s3
  - wait: 5s
  - start: s3
  - disk: { server: s3, slow: 100 }
  - wait: 600ms
  - kill: s3
  - start: s3
  - power-loss: s3
  - start: s3
