# yaml-language-server: $schema=../scenario.schema.json
name: Leading until Disconnected
about: >
  The owner of the ephemeral znode /host is the host. Alice owns it, and will stop hosting as soon as she's disconnected. Her server, s1, is
  about to lose its link to the other servers. Nobody is paused, and all timeouts are the defaults.
ask: Can Bob become the host while Alice is still connected?
answer: Yes. Her server answers her heartbeats, but it's the leader that expires her session.
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s2 }]
script:
  - until: all serving
  - until: bob is connected
  - { alice: create -e /host alice, at: 3s }
  - until: /host exists on all
  - bob: stat -w /host
  - wait: 1s
  - say: Alice expects Disconnected to warn her before anyone can replace her. Which will come first, her warning or Bob's turn?
  - { partition: [[s1, alice]], at: 6500ms }
  - until: bob received NodeDeleted /host
  - { bob: create -e /host bob, expect: /host }
  - { alice: get /host, expect: alice }
  - check: alice is connected
  - say: Both think that they're the host. s1 answers Alice until syncLimit runs out, but the leader has already expired her session.
  - { alice: create /show, expect: CONNECTIONLOSS }
  - say: Disconnected has come too late. Her write to ZooKeeper didn't commit, but a database would have taken it.
  - heal: all
  - until: alice is closed
  - bob: multi { create /token 0; create /music none }
  - bob: multi { set -v 0 /token 1; set /music jazz }
  - open: alice
  - { alice: 'multi { check -v 0 /token; set /music polka }', expect: BADVERSION }
  - say: >-
      Here, /token and /music stand in for a database that has seen Bob's newer token, so it refuses Alice's write. Stop at Disconnected, but
      don't rely on it. Protect anything outside ZooKeeper with a fencing token, such as your znode's czxid.
expect: [owner of /host is bob, /show missing on all]
begin: /host exists on all && bob is idle
next: [pitfalls/token-on-writes-only, lessons/your-own-recipe]
beats:
  - say: >
      Alice expects a warning.
      She owns the ephemeral /host, so she's the host, and Bob is waiting for his turn. She'll stop at Disconnected, and
      assumes that it comes before anyone can replace her.
    draw: []
    show: [alice, bob]
    until: bob got ok from stat
  - say: >
      Her server is about to be cut off.
      s1 will lose its links to the other servers, but Alice can still reach it. Nobody is paused, and all timeouts are
      the defaults.
    show: [alice, s1]
    ask: Which will come first?
    answers:
      Alice gets Disconnected:
        when: once alice is connecting
        why: s1 keeps answering her heartbeats, but the leader doesn't hear of them, and expires her session.
      Bob becomes the host:
        when: bob got ok from create && never alice is connecting
        why: s1 answers her heartbeats, but it's the leader that expires her session.
    until: alice got alice from get
    after: >
      Now there are two hosts.
      Bob has replaced Alice, but she's still connected, and s1 still shows her name.
  - say: >
      Disconnected comes too late.
      Alice tries a write, and s1 finally times out, and drops her. ZooKeeper didn't commit that write, but a
      database would have taken it while Bob was the host.
    show: [alice, bob]
    until: alice got CONNECTIONLOSS && alice is connecting
  - say: >
      The cure is a fencing token.
      Stop at Disconnected, but also send a number that rises with each host. Here, /token and /music stand in for a
      database. It has seen Bob's 1, so it refuses Alice's 0.
    figure: clients
    show: [alice, bob]
    panes: [znodes]
    withhold: [replies]
    setup: { until: bob got ok from multi }
    until: alice got BADVERSION
