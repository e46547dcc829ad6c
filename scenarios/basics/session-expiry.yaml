# yaml-language-server: $schema=../scenario.schema.json
name: A session expires
about: >
  Alice owns an ephemeral znode, and her process is paused. The leader hears nothing from her for a whole session timeout and expires her session.
  That deletes the znode on every server and notifies Bob, who's watching it. When Alice resumes, she doesn't know that her session has ended until a
  server tells her. She then opens a new session, which owns nothing.
clients:
  - name: alice
    timeout: 6s
  - name: bob
    timeout: 6s
script:
  - until: all serving
    within: 5s
  - alice: create -e /lock alice
    expect: /lock
  - bob: sync /lock
    expect: ok
  - bob: stat -w /lock
    expect: ok
  - pause: alice
  - until: bob noted client-event path=/lock event=NodeDeleted
    within: 20s
  - until: /lock missing on all
    within: 2s
  - check: session of alice unknown on all
  - bob: create -e /lock bob
    expect: /lock
  - resume: alice
  - until: alice is closed
    within: 20s
  - alice: get /lock
    expect: SESSIONEXPIRED
  - open: alice
  - until: alice is connected
    within: 10s
  - alice: sync /lock
    expect: ok
  - alice: get /lock
    expect: bob
expect:
  - /lock = bob on all
  - trace: { note: session-expired }
    times: 1
  - trace: { note: client-expired, at: alice }
    times: 1
  - holds: I-EPH
begin: all serving && alice is connected && bob is connected
ask: Can a paused client lose its lock?
answer: Yes, and only a server can tell it so.
watch:
  - for: Alice is paused
    say: Her process stops running. Who notices?
    show: alice
    when: session of alice unknown on leader
    saw: The leader expired her session
    why: It heard nothing from her for longer than her session timeout.
  - for: /lock
    say: This ephemeral znode belongs to Alice.
    when: /lock missing on all
    saw: It was deleted when her session ended
    why: One transaction closes the session and deletes its ephemeral znodes.
  - for: Alice resumes
    say: She still thinks that she holds the lock.
    when: alice is closed
    saw: A server told her that her session had expired
    why: Only the ensemble knows whether a session is still alive.
try:
  Pause Alice again: { pause: alice }
next: [lessons/10-bobs-chair, apps/lock]
