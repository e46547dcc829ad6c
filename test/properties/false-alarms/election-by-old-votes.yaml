name: A restarted leader is elected by votes for what it was
about: >-
  s2 still votes for s3 with the zxid that s3 had before it was stopped. s3 is elected, refuses s2 and s4, which are ahead of its disk, and a
  whole round passes before s4 leads.
seed: 1
timing: simple
mode: coarse
ensemble: { servers: 4, tickTime: 200ms, maxNotificationInterval: 1s }
until: 45s
script:
  - partition: [[s4]]
  - until: leader elected
  - stop: s1
  - heal: all
  - wait: 32s
  - stop: s4
  - wait: 2s
  - stop: s3
  - calm: all
