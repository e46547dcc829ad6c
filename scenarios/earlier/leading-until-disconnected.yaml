# yaml-language-server: $schema=../scenario.schema.json
name: Leading until Disconnected
about: >
  The owner of the ephemeral znode /host is the host. Alice owns it, and will stop hosting as soon as she's disconnected. Her server, s1, is
  about to lose its link to the other servers. Nobody is paused, and all timeouts are the defaults.
timing: simple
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
  - say: Stop at Disconnected, but don't rely on it. Protect anything outside ZooKeeper with a fencing token, such as your znode's czxid.
expect: [owner of /host is bob, /show missing on all]
begin: /host exists on all && bob is idle
next: [pitfalls/token-on-writes-only, lessons/your-own-recipe]
