name: An election after a zxid rollover ends in 0.6 s
about: The leader runs out of zxids just before the time since the last fault is up, so an election is under way at that moment.
seed: 1
timing: simple
mode: coarse
ensemble: { tickTime: 200ms, initLimit: 5, syncLimit: 3, maxNotificationInterval: 445ms, maxCounter: 9 }
until: 6s
clients:
  - c1
  - c2
  - c3
script:
  - until: c3 is connected
  - c3: create /a
    async: true
  - c1: create /a
    async: true
  - calm: all
  - open: c3
    async: true
  - open: c1
    async: true
expect:
  - all serving
