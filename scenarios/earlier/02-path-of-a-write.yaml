# yaml-language-server: $schema=../scenario.schema.json
name: The path of a write
about: >
  What has to happen before an app can say "saved." A write is proposed, logged, committed, and applied, and each is a separate step.
timing: simple
clients: [{ name: alice, servers: s1 }]
script:
  - until: all serving
    within: 10s
  - until: alice is connected
expect:
  - alice is connected to s1
beats:
  - say: >
      You press Save, and the app says "saved." A second later, a server dies. What has to have happened by then for your data to be safe?
      Let's follow one write and find out.
    show: stage
    until: alice is connected
  - say: >
      Alice is about to save a note. She's connected to s1, which is a follower. The leader is s3.
    show: [alice, s1]
    do: { alice: create /note hello }
    ask: What will s1 do with her write first?
    answers:
      Log it to its own disk:
        when: s1 has logged 1.2
        why: Then two servers could accept writes at the same time and disagree about their order.
      Forward it to the leader: otherwise
    until: REQUEST from s1 to s3 in flight
  - say: >
      Only the leader orders writes. It gives this one the transaction ID, or zxid, 1.2: epoch 1, second write. (The first created Alice's
      session.) Then it sends the followers a proposal.
    show: leader
    until: PROPOSAL from s3 to s1 in flight
  - say: >
      Nothing is committed yet. Each follower logs the proposal to disk before it replies with an acknowledgment, or ack.
    show: logs
    until: ACK from s1, s2 to s3 in flight
  - say: >
      Two servers out of three are a quorum. Once they've logged the write, no crash can undo it, so the leader commits it and tells the
      followers.
    show: leader
    ask: When the leader commits, will s1 have /note?
    answers:
      Yes, commits apply everywhere at once:
        when: otherwise
        why: The leader commits first. s1 only finds out from the COMMIT message, which is still in flight.
      Not yet: /note missing on s1
    until: COMMIT from s3 to s1 in flight
  - say: >
      s1 waits for the commit. Until then, clients can't see the write. When the COMMIT arrives, s1 applies the write to its znodes and
      replies to Alice.
    show: s1
    until: s1 has applied 1.2 && alice is idle
  - say: >
      Now let's interfere. Alice will change her note to "bye". Watch for the COMMIT on its way to s1.
    show: alice
    do: { alice: set /note bye }
    until: COMMIT from s3 to s1 in flight
  - say: >
      There's the COMMIT. Hold it before it reaches s1, so we can see what a late message does.
    show: s1
    do: { hold: { type: COMMIT, from: s3, to: s1, inFlight: true } }
    hint: The leader sends the COMMIT. Step back if you missed it.
  - say: >
      The write is committed. A quorum has logged "bye", but s1 doesn't know that.
    show: [s1, alice]
    ask: What reply will Alice get in the next second?
    answers:
      Success, since the write is committed:
        when: s1 has applied 1.3 && alice is idle
        why: Alice's reply has to come from s1, which hasn't received the COMMIT.
      An error:
        when: alice is idle
        why: Nothing has failed. The COMMIT is late, and s1 is still waiting for it.
      None: otherwise
    until: 1s
  - say: >
      s3 has "bye", but s1 still has "hello". The write is safe, yet Alice is still waiting. Release the COMMIT.
    show: alice
    do: { release: { type: COMMIT, from: s3, to: s1 } }
    until: alice is idle
  - say: >
      Committing and replying are separate steps. A write is safe once a quorum has logged it, but you only get a reply after your server
      applies it.
    show: timeline
try:
  Hold both acks for a write:
    - hold: { type: ACK, from: s1, to: s3 }
    - hold: { type: ACK, from: s2, to: s3 }
    - alice: set /note waiting
  Kill the leader during a write:
    - alice: set /note unsure
    - kill: leader
next: lessons/06-a-fourth-for-free
