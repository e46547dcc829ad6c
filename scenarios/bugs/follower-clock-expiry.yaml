# yaml-language-server: $schema=../scenario.schema.json
name: Follower expires sessions by its own clock
about: >
  A client is paused. Its server, a follower, measures the silence with its own clock and expires the session. The fix is to let only the leader
  expire sessions.
mutations: follower-clock-expiry
timing: simple # with ticks out of phase, the leader often expires the session first
clients:
  - name: alice
    servers: s1
script:
  - until: all serving
  - alice: create -e /here
  - pause: alice
  - wait: 20s
  - resume: alice
  - wait: 5s
expect:
  - violates: I-SESS
