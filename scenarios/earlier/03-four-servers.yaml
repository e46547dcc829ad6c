# yaml-language-server: $schema=../scenario.schema.json
name: Why four is no better than three
about: >
  Four servers need a quorum of three, so they tolerate only one failure, just like three servers. Every write also waits for an extra disk.
timing: simple
ensemble: { servers: 4 }
clients: [{ name: alice, servers: s3, timeout: 30s }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
  - alice: create /note one
    expect: /note
expect:
  - /note = one on all
beats:
  - say: >
      Three servers can survive one failure. Now someone offers you a fourth for free. Surely four can survive more? Let's check before you
      accept.
    show: stage
    until: /note = one on all
  - say: >
      A quorum is more than half of the servers. With four servers, that means three. Kill s1 and see how the others cope.
    show: s1
    do: { kill: s1 }
    until: 1s
  - say: Three servers are up. Alice is about to write.
    show: alice
    do: { alice: set /note two }
    ask: Will her write succeed?
    answers:
      Yes, three are enough: /note = two on leader
      No, one server is down:
        when: otherwise
        why: A write only needs a quorum. If it needed every server, adding one would make outages more likely.
    until: 1s
  - say: Next, we'll kill s2. That leaves half of the servers running, including the leader.
    show: leader
    do: { kill: s2 }
    ask: Will it remain the leader?
    answers:
      Yes, it still has half:
        when: leader elected
        why: A quorum is more than half. Otherwise, both halves could claim to have one.
      No, it steps down: otherwise
    hint: What's a quorum of four servers?
    until: 5s
  - say: >
      A crash looks just like a partition. If half were enough, the other two might elect their own leader, and the two histories would
      diverge.
    show: [s3, s4]
  - say: >
      So four servers tolerate just one failure. Does the fourth at least make writes faster? Restart s1 and s2 to find out.
    show: [s1, s2]
    do: { start: 's1, s2' }
    until: all serving && alice is connected
  - say: Now slow down the disks on s1 and s2.
    show: [s1, s2]
    do: { disk: { server: 's1, s2', slow: 200 } }
  - say: Alice writes again. s3 and s4 still have fast disks.
    show: alice
    do: { alice: set /note three }
    ask: Will she have to wait for a slow disk?
    answers:
      No, two fast disks are enough:
        when: /note = three on leader
        why: Two would be enough with three servers. With four, she needs a third ack, and that disk is slow.
      Yes: otherwise
    until: 50ms
  - say: >
      The third ack comes from a slow disk. With three servers and one slow disk, she wouldn't have waited. The free server made writes
      slower.
    show: logs
    until: /note = three on leader
  - say: >
      A fifth server does help. The quorum is still three, so two servers can fail. That's why most ensembles have three or five.
    show: stage
  - say: >
      Count the failures you can tolerate. It's one for three or four servers, and two for five. To check, set "servers: 5" in the scenario
      and kill two.
    show: stage
try:
  Kill two of the four: { kill: 's1, s2' }
  Split the ensemble in half: { partition: [[s1, s2], [s3, s4, alice]] }
next: lessons/04-who-gets-the-crown
