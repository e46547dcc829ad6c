name: An event withheld before the client has its watch
about: >-
  The server has the watch, and withholds the event of a node that c1 may not read, before c1 has the answer to addWatch.
seed: 1
timing: simple
mode: coarse
clients:
  - c1
script:
  - until: all serving
  - c1: create /acl
    async: true
  - c1: addWatch /
    async: true
  - c1: create /acl/x v154 digest:u:hash:cdrwa,world:anyone:c
    async: true
