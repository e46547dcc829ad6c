name: A follower that was frozen loses its leader after the faults end
about: >-
  Every server seems to have a leader when the faults end. But s3 was frozen, finds its connection closed, and leads in vain until its timeout
  before it follows s5 again.
seed: 1
timing: simple
mode: coarse
ensemble: { servers: 5, tickTime: 200ms, initLimit: 25, syncLimit: 3, maxNotificationInterval: 1s }
until: 30s
script:
  - stop: s1
  - wait: 400ms
  - cut: s2 > s5
  - stop: s4
  - wait: 600ms
  - heal: all
  - wait: 1s
  - pause: s3
  - wait: 100ms
  - pause: s5
  - wait: 500ms
  - calm: all
