name: One worker's requests arrive late
program: starter.ts
clients:
  - { name: frontend, run: frontend, timeout: 4s, start: none }
  - { name: worker, count: 2, run: worker, timeout: 4s, start: none, spare: 1 }
  - { name: shop, program: shop.ts, run: shop, timeout: 4s, start: none, faults: [] }
  - { name: setup, timeout: 4s, faults: [] }
script:
  - until: all serving
  - setup: multi { create /queue; create /claims; create /state; create /balance 0 }
  - setup: close
  - start: [frontend, worker1, shop]
  - delay: { client: worker1, type: OP, op: set, path: /balance, by: 1500ms, optional: true }
  - until: shop reports asked worker1
  - start: worker2
  - until: shop reports booked above 1
    within: 30s
  - delay: { client: worker2, type: OP, op: create, by: 1s, optional: true }
  - until: shop reports booked above 3
    within: 30s
  - delay: { client: worker2, type: OP, op: create, by: 100ms, optional: true }
  - delay: { client: worker2, type: OP, op: get, by: 1s, optional: true }
  - until: shop reports booked above 5
    within: 30s
