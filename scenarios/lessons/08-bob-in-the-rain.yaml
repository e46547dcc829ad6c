# yaml-language-server: $schema=../scenario.schema.json
name: bob in the rain
about: >
  Every machine answers from its own disk. That is fast, and may be old. What people can rely on all the same, and how to ask for the newest.
clients: [{ name: alice, servers: s2, timeout: 20s }, { name: bob, servers: s1, timeout: 20s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - until: bob is connected
  - link: { from: s3, to: s1, latency: 20ms } # so that one can see how late s1 is
  - alice: create /note "Meet bob at 7"
    expect: /note
  - bob: sync /note
begin: /note = Meet bob at 7 on all && alice is idle && bob is idle
expect:
  - /note = Meet bob at 7 on all
beats:
  - say: >
      It rains, and alice is late again. She changes the note to 8, and is told "done". bob talks to s1, and the way to s1 is slow today.
    show: [alice, s1]
    button: Let alice write
    do: { alice: set /note "Meet bob at 8" }
    until: /note = Meet bob at 8 on s2 && alice is idle
  - say: >
      At this moment bob looks at the note, with his coat on.
    show: [bob, s1]
    do: { bob: get /note }
    ask: What does he read?
    answers:
      8, it is saved:
        when: /note = Meet bob at 8 on s1
        why: Saved means two of three. s1 is the third, and the 8 is still in the air.
      7:
        when: /note = Meet bob at 7 on s1 && bob is idle
        why: s1 answers from its own disk, and there it says 7.
      Nothing, until s1 has the 8:
        when: otherwise
        why: s1 does not know that it is late. On its disk all looks well.
    until: 8ms
  - say: >
      So bob stands in the rain for an hour. A machine asks nobody before it answers. That is why it is fast, and why it may be a moment behind.
    show: [bob, s1]
  - say: >
      There is a way to insist. ZooKeeper calls it a sync: "First ask the leader for news, then answer me."
    show: bob
    do: [{ bob: sync /note }, { bob: get /note }]
    ask: Does bob get his answer at once?
    answers:
      Yes:
        when: bob is idle
        why: Follow the question mark. It goes to s3, and everything from there is slow today.
      No, s1 has to ask first:
        when: otherwise
        why: The answer comes from s3, on the slow way, and the 8 comes before it.
    until: 5ms
  - say: >
      There it is: 8 o'clock. bob goes back inside, and somebody brings him a towel.
    show: [bob, s1]
    until: /note = Meet bob at 8 on s1 && bob is idle
  - say: >
      alice makes it 9, and sees her new note at s2. Then her train enters a valley, and the next machine in reach is s1.
    show: [alice, s1]
    button: Let alice write 9
    do: { alice: set /note "Meet bob at 9" }
    until: /note = Meet bob at 9 on s2 && alice is idle
  - say: >
      alice knocks at s1. She has seen the 9, and s1 still says 8.
    show: [alice, s1]
    do: { move: { client: alice, to: s1 } }
    ask: What does s1 do?
    answers:
      It sends her away:
        when: alice is connected to s2
        why: Her card has the higher number. s1 cannot tell her anything that she does not know, and so s2 takes her back.
      It lets her in, and she reads 8:
        when: alice is connected to s1
        why: Compare the cards. She has seen number 5, and s1 has only 4. Time would run backwards for her.
    until: 2500ms
  - say: >
      Every note has a number. ZooKeeper calls it the zxid. You may read old news, but never older than what you have seen. Must bob ask every minute, then?
    show: [alice, bob]
try:
  Have alice write and bob read at once: [{ alice: set /note "Meet bob at 6" }, { bob: get /note }]
next: [lessons/09-a-flag-that-flies-once, failures/stale-sync]
