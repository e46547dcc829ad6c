# yaml-language-server: $schema=../scenario.schema.json
name: A client moves between servers
about: >
  A session belongs to the ensemble, not to one server. Alice moves from one server to another and keeps her session, because the leader confirms it.
  She never sees older data than before, because a server that hasn't caught up with her refuses the connection and she tries the next one.
clients:
  - name: alice
    servers: s1, s2
    shuffle: false
script:
  - until: all serving
    within: 5s
  - move: { client: alice, to: s1 }
  - until: alice is connected to s1
    within: 10s
  - alice: create /a 1
    expect: /a
  - move: { client: alice, to: s2 }
  - until: alice is connected to s2
    within: 10s
  - alice: set /a 2
    expect: ok
  - say: s1 is stalled and falls behind, so it doesn't have what Alice has seen on s2.
  - stall: { server: s1, thread: CommitProcessor }
  - alice: set /a 3
    expect: ok
  - move: { client: alice, to: s1 }
  - until: s1 noted connect-refused-newer-zxid
    within: 10s
  - until: alice is connected to s2
    within: 10s
  - unstall: { server: s1, thread: CommitProcessor }
  - alice: get /a
    expect: "3"
expect:
  - trace: { note: session-opened, at: s1 }
    times: 1
  - trace: { note: client-session, how: reattached, at: alice }
    times: 2+
  - trace: { note: client-expired }
    times: 0
  - holds: [I-MONO, I-SESS]
begin: /a = 1 on leader && alice is idle
