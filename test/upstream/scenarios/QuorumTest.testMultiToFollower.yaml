name: A follower forwards a multi
about: >-
  Restates QuorumTest.testMultiToFollower.
preset: master
clients:
  - { name: alice, servers: s1 }
start: none
script:
  - start: s1, s2, alice
  - until: alice is connected
  - check: s1 is FOLLOWING
  - alice: multi { create /a1; create /a2; create /a3 }
    expect: ok
  - repeat: 3
    do:
      - alice: get /a$it
        expect: ok
