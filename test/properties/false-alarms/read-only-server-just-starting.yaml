name: A read-only server may drop a request while its threads are starting
check: I-CAUSE
seed: features 781001530
timing: simple
mode: fine
ensemble: { readOnlyModeEnabled: true }
clients:
  - c1
  - { name: idle, canBeReadOnly: true }
script:
  - wait: 2s
  - kill: s2
  - wait: 543ms
  - kill: s3
  - wait: 2s
  - open: idle
    async: true
  - wait: 4s
