# yaml-language-server: $schema=../scenario.schema.json
name: An uncommitted write survives
about: >
  The leader dies before sending a write's COMMIT. One follower has logged it, although its ack never arrived. That follower has the longest
  history, so it wins the election, and everything in a new leader's log gets committed. The client got CONNECTIONLOSS, which means that the write may
  or may not have happened. In this run, it did.
clients:
  - name: alice
    timeout: 30s
script:
  - until: all serving
    within: 5s
  - alice: create /a old
    expect: /a
  - pick: leader
    as: first
  - pick: follower
    as: witness
  - move: { client: alice, to: first }
  - until: alice is connected to first
    within: 10s
  - until: all has applied 1.2
    within: 5s
  - say: One follower receives the leader's packets but can't reply. The other receives nothing.
  - cut: [witness > first, first > rest except witness]
  - alice: set /a new
    async: true
    expect: CONNECTIONLOSS
  - until: witness has synced 1.3
    within: 5s
  - power-loss: { server: first, keep: all }
  - heal: all
  - until: leader elected
    as: second
    within: 30s
  - disconnect: alice
  - until: alice is connected
    within: 30s
  - alice: get /a
    expect: new
  - start: first
  - until: all has applied 1.3
    within: 30s
expect:
  - second is witness
  - /a = new on all
  - same tree on all
  - trace: { note: committed, zxid: "1.3" }
    times: 0
  - 1.3 in log of all
begin: alice is connected to first && all has applied 1.2
ask: Can an uncommitted write survive?
answer: Yes, if one server in the new quorum has it.
watch:
  - for: Two copies
    say: One follower hears the leader, but its acks are lost.
    when: witness has synced 1.3
    saw: "{first} and {witness} have the write"
    why: The leader never got the ack, so it didn't commit.
  - for: The next leader
    say: The old leader has lost power. Who wins?
    when: leader is witness
    saw: "{witness} won with the longer history"
    why: Within an epoch, the higher zxid wins.
  - for: The write
    say: It was never committed.
    when: /a = new on leader
    saw: The new leader committed it
    why: A new leader can't know what the old one committed, so it keeps its whole log.
try:
  Kill the leader: { kill: leader }
next: [failures/deposed-leader, lessons/03-did-it-happen]
