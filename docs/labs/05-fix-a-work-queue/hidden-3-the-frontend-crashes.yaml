name: The frontend loses a request, and then crashes before it can answer the shop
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
  - lose-request: { client: frontend, op: write, optional: true }
  - start: [frontend, worker, shop]
  - until: shop reports booked above 1
    within: 30s
  - delay: { client: frontend, type: REPLY, op: write, by: 2s, optional: true }
  - wait: 4s
  - kill: frontend
  - wait: 2s
  - start: frontend
  - until: shop reports booked above 3
    within: 30s
