name: I-LOSS violated after a change to commits
about: >-
  Minimized from 13 to 3 faults and requests (originally "I-LOSS violation (my-change@23fceed9, seed quorums 13)"). This scenario violates
  I-LOSS.
seed: 1
mutations: my-change@23fceed9
code:
  my-change@23fceed9: |
    // An election among four servers needs three, so it always includes one of any two.
    // What if two acks committed a write? Then try it with five servers.
    export const commits = (isQuorum, acks) => acks.length >= 2;
mode: coarse
ensemble: { servers: 5 }
traceHash: 3ea83633ad22e185
traceVersion: 0.12.0
clients:
  - c1
script:
  - until: all serving
  - c1: create /a
    async: true
  - kill: s3, s1, s2
  - start: s1, s2, s3
expect:
  - violates: I-LOSS
