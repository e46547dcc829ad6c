name: A worker loses each of its writes, and each of their replies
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
  - lose-reply: { client: worker1, op: write, skip: 0, optional: true }
  - until: shop reports booked above 1
    within: 30s
  - lose-reply: { client: worker1, op: write, skip: 1, optional: true }
  - until: shop reports booked above 3
    within: 30s
  - lose-reply: { client: worker1, op: write, skip: 2, optional: true }
  - until: shop reports booked above 5
    within: 30s
  - lose-request: { client: worker1, op: write, skip: 0, optional: true }
  - until: shop reports booked above 7
    within: 30s
  - lose-request: { client: worker1, op: write, skip: 1, optional: true }
  - until: shop reports booked above 9
    within: 30s
  - lose-request: { client: worker1, op: write, skip: 2, optional: true }
  - until: shop reports booked above 11
    within: 30s
  - start: worker2
