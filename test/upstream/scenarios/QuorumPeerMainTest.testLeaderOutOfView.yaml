name: A server doesn't follow a leader that its zoo.cfg doesn't list
about: >-
  Restates QuorumPeerMainTest.testLeaderOutOfView in part. The test also allows s2 to win. With some seeds, s1 sees s2's first vote
  and briefly tries to follow s2. The test means to forbid that, but can't notice it, because it captures only its own class's log.
preset: master
start: none
script:
  - restart: { server: s1, voters: 's1, s2' }
  - wait: 250ms
  - start: s3
  - wait: 250ms
  - start: s2
  - until: s2, s3 serving
  - wait: 30s
expect:
  - leader is s3
  - s1 is LOOKING
  - trace: { note: state, state: FOLLOWING, at: s1 }
    times: 0
  - trace: { note: state, state: LEADING, at: s1 }
    times: 0
