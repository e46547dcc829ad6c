name: The frontend loses a reply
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
  - start: [frontend, worker, shop]
  - until: shop reports booked 2
    within: 30s
  - lose-reply: { client: frontend, op: create }
  - until: shop reports booked above 3
    within: 30s
