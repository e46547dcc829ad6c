# yaml-language-server: $schema=../scenario.schema.json
name: Trusting a resumed session
about: >
  Alice reconnects to a deposed leader, which resumes her session and shows her as the owner of /host, although Bob has replaced her. The script
  hurries the election, and stalls the thread that would make s3 step down. With a 4 s session, no stall is needed.
clients: [{ name: alice, servers: s3 }, { name: bob, servers: [s1, s2] }]
script:
  - until: all serving
  - until: bob is connected
  - alice: create -e /host alice
  - wait: 1s
  - say: Alice stops hosting when she's disconnected. If she gets the same session back, she assumes that she's still the host.
  - stall: { server: s3, thread: QuorumPeer }
  - partition: [[s3, alice]]
  - restart: s1, s2
  - until: s2 serving
  - until: /host missing on s2
  - until: bob is connected
  - { bob: create -e /host bob, expect: /host }
  - disconnect: alice
  - until: alice is connected
  - { alice: sync /host, expect: ok }
  - { alice: get /host, expect: alice }
  - say: Bob is the host, but s3 resumed her session and answered her sync without asking a quorum. Only a write needs one, so she tries that.
  - { alice: create /show, async: true, expect: CONNECTIONLOSS }
  - wait: 1s
  - unstall: { server: s3, thread: QuorumPeer }
  - heal: all
  - until: alice is closed
  - say: >-
      The write never succeeded, so she never went back to hosting. After reconnecting, wait for a write to succeed, and then check your znode's
      ephemeralOwner. You can lose it right after that, so you still need a fencing token.
expect: [owner of /host is bob, /show missing on all]
begin: /host exists on all && alice is idle
beats:
  - say: >
      Alice trusts a session that resumes.
      She owns the ephemeral /host, so she's the host. She stops when she's disconnected. But if she gets the same
      session back, she assumes that she's still the host.
    draw: []
    show: alice
  - say: >
      Bob has replaced her.
      Alice and s3 are cut off. The others elected a new leader, which expired her session, but s3 is slow to step down.
      Alice will reconnect to s3, sync, and read /host.
    show: [alice, s3]
    setup: { until: bob got ok from create }
    ask: What will s3 tell her?
    answers:
      Your session has expired:
        when: alice is closed
        why: s3 doesn't know that. It resumes her session and answers her sync without asking a quorum.
      You're still the host:
        when: alice got alice from get
        why: s3 resumes her session and answers her sync without asking a quorum.
    until: alice got alice from get
    after: >
      She would be a second host.
      Her session resumed and /host shows her name, but only on a deposed leader.
  - say: >
      The cure is to wait for a write to succeed.
      Only a write needs a quorum. Alice tries one, and it fails, so she never goes back to hosting. If yours succeeds,
      check your znode's ephemeralOwner, and keep using a fencing token.
    show: alice
    until: alice got CONNECTIONLOSS && alice is connecting
