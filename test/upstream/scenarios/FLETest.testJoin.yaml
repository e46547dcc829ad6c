name: A server with a higher ID follows the leader that it finds
about: >-
  Restates FLETest.testJoin.
preset: master
ensemble: { initLimit: 2, syncLimit: 2 }
start: none
script:
  - start: s1, s2
  - until: s1 is FOLLOWING
    within: 10s
  - start: s3
  - until: s3 is FOLLOWING
    within: 10s
expect:
  - trace: { note: state, state: LEADING, at: s3 }
    times: 0
