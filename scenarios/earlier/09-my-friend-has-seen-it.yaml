# yaml-language-server: $schema=../scenario.schema.json
name: My friend can already see it
about: >
  Each server answers reads from its own copy, so reads are fast but can be stale. Covers what a client can still rely on, and what sync is
  for.
timing: simple
clients: [{ name: alice, servers: s2, timeout: 20s }, { name: bob, servers: s1, timeout: 20s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - alice: create /results soon
    expect: /results
expect:
  - /results = soon on all
beats:
  - say: >
      A friend calls to say the results are out. You reload the page and see nothing. You reload again, and there they are. Why did your
      friend see them first?
    show: stage
    until: /results = soon on all && bob is connected
  - say: >
      Alice is connected to s2, and Bob to s1. Both servers say "soon". We'll slow down the link from the leader to s1, so that s1 gets
      every update late.
    show: [s1, bob]
    do: { link: { from: s3, to: s1, latency: 20ms } }
  - say: >
      Alice publishes the results. She changes "soon" to "out", the write commits, and she gets a success reply. Then she calls Bob.
    show: alice
    do: { alice: set /results out }
    until: /results = out on s2 && alice is idle
  - say: Bob reads the results from s1.
    show: bob
    do: { bob: get /results }
    ask: What will Bob see?
    answers:
      The results, since they're committed:
        when: /results = out on s1
        why: A commit only means that a quorum has the write. s1 wasn't in that quorum.
      The old value, "soon": /results = soon on s1
      Nothing until s1 catches up:
        when: otherwise
        why: s1 doesn't know that it's behind, so it has no reason to wait.
    until: 8ms
  - say: >
      That's a stale read. A server answers reads from its own copy without asking the others. That makes reads fast and scalable, but they
      can be slightly out of date.
    show: s1
  - say: >
      Bob can ask for fresh data. A sync tells his server to catch up with the leader first.
    show: bob
    do: { bob: sync /results }
    ask: Will his sync return right away?
    answers:
      Yes, just like a read:
        when: bob is idle
        why: Unlike a read, a sync goes through the leader, and the link from the leader is slow.
      No, s1 has to catch up first: otherwise
    hint: Who does s1 have to ask?
    until: 12ms
  - say: >
      s1 has caught up, and the sync has returned. If Bob reads now, he'll see what Alice published.
    show: [s1, bob]
    until: /results = out on s1 && bob is idle
  - say: >
      Alice corrects a mistake in the results. s2 applies it right away, but s1 lags again.
    show: [alice, s2]
    do: { alice: set /results corrected }
    until: /results = corrected on s2 && alice is idle
  - say: Now Alice switches servers. She leaves s2 and tries s1, which still has the mistake.
    show: [alice, s1]
    do: { move: { client: alice, to: s1 } }
    ask: What will s1 do?
    answers:
      Accept her and show her the mistake again:
        when: alice is connected to s1
        why: Then she'd go back in time and see older data than she's already seen.
      Refuse her, so she goes back to s2: alice is connected to s2
      Make her wait until it catches up:
        when: otherwise
        why: s1 can't tell how long that would take, and other servers are available.
    until: 2500ms
  - say: >
      Alice never goes back in time. When she connects, she sends the last zxid she's seen. A server that's behind that zxid refuses the
      connection.
    show: alice
  - say: >
      Reads can be stale, but never go backward. You also always see your own writes.
    show: stage
try:
  Have Bob read right after Alice writes: [{ alice: set /results final }, { bob: get /results }]
next: [lessons/10-bobs-chair, failures/stale-sync]
