# yaml-language-server: $schema=../scenario.schema.json
name: Is my session still alive?
about: >
  A session belongs to the whole ensemble. A disconnected client can't tell whether its session is alive, and only the leader expires it.
timing: simple
clients: [{ name: alice, timeout: 12s }]
script:
  - until: all serving
    within: 10s
  - move: { client: alice, to: s1 }
  - until: alice is connected to s1
    within: 10s
expect:
  - alice is connected to s1
beats:
  - say: >
      Your train enters a tunnel. Your phone loses its signal. Are you logged out? If not now, when? And who decides?
    show: stage
    until: alice is connected to s1 && session of alice known on all
  - say: >
      Alice got a session when she connected. Every server has a record of it. Its timeout is 12 seconds, which is how long she can stay
      silent.
    show: alice
  - say: Alice is connected to s1. We'll kill it.
    show: [alice, s1]
    do: { kill: s1 }
    ask: What will happen to her session?
    answers:
      It ends with s1:
        when: session of alice unknown on s2, s3
        why: Sessions are replicated to every server, just like data.
      It resumes on another server: session of alice known on s2, s3
    until: alice is connected to s2, s3
  - say: >
      A session belongs to the ensemble. A client can resume it on any server. Restart s1.
    show: s1
    do: { start: s1 }
    until: all serving
  - say: >
      Now for the tunnel. Cut Alice off from the servers. After eight seconds of silence, her client will report Disconnected.
    show: alice
    do: { partition: [[alice]] }
    until: alice is connecting
  - say: The train leaves the tunnel.
    show: alice
    do: { heal: all }
    ask: Will her session still be alive?
    answers:
      Yes, she resumes it: alice is connected
      No, she was disconnected:
        when: alice is closed
        why: Her client drops the connection after eight seconds, but the leader waits for 12.
    hint: How long is her session timeout?
    until: 3500ms
  - say: >
      Disconnected means "I don't know." The session may still be alive, so a careful client waits. Unless Alice closes it herself, it only
      ends when the leader expires it.
    show: alice
  - say: >
      Now Alice closes her laptop. That pauses her client, so the leader gets no heartbeats for more than 12 seconds.
    show: [alice, leader]
    do: { pause: alice }
    until: session of alice unknown on all
  - say: Her session has expired. Every server knows, but the laptop is still closed.
    show: alice
    ask: What state does her client think it's in?
    answers:
      Connected: alice is connected
      Disconnected:
        when: alice is connecting
        why: The client can't notice the silence while it's paused.
      Expired:
        when: alice is closed
        why: A paused client can't read messages, so it hasn't found out.
    until: 500ms
  - say: >
      Alice opens her laptop. Her client carries on as if nothing had happened, until a server tells it that the session has expired.
    show: alice
    do: { resume: alice }
    until: alice is closed
  - say: >
      Disconnected is uncertain, but Expired is final.
    show: timeline
try:
  Give Alice a new session: { open: alice }
  Expire her session right away: { expire: alice }
next: lessons/10-bobs-chair
