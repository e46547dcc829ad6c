name: A lock beside a recursive watch
about: >
  The recursive watch tells c1 of its own lock's node, before c1 watches that node to wait for it. That event does not wake the one who waits.
timing: simple
clients: [c1]
script:
  - until: all serving
  - c1: create /lock
  - c1: addWatch /
  - c1: lock /lock
    async: true
  - c1: lock /lock
    async: true
  - wait: 1s
