# yaml-language-server: $schema=../scenario.schema.json
name: Assuming that Expired has deleted your znodes
about: >
  Since 3.9.3, a client that can't reach any server gives up on its session by itself. The servers haven't expired that session, so Alice's
  ephemeral znode is still there when she starts over.
clients: [alice]
script:
  - until: all serving
  - alice: create -e /alice
  - wait: 1s
  - say: Alice expects Expired to mean that /alice is gone. So if she gets NODEEXISTS in a new session, she'll assume that she's registered.
  - kill: all
  - until: alice is closed
  - start: all
  - until: all serving
  - open: alice
  - { alice: create -e /alice, expect: NODEEXISTS }
  - until: /alice missing on all
  - say: That znode was her old session's, which the new leader has only now expired. She's running, but not registered. Let's try that again.
  - alice: create -e /alice
  - kill: all
  - until: alice is closed
  - start: all
  - until: all serving
  - open: alice
  - { alice: create -e /alice, expect: NODEEXISTS }
  - alice: stat -w /alice
  - say: This time, she sees that its ephemeralOwner isn't her current session, so she waits.
  - until: alice received NodeDeleted /alice
  - { alice: create -e /alice, expect: ok }
  - say: >-
      After NODEEXISTS, call stat -w. The znode is yours only if its ephemeralOwner is your current session. Otherwise, try again when the
      watch fires, or at once after an error such as NONODE.
expect: [owner of /alice is alice]
begin: /alice exists on all && alice is idle
beats:
  - say: >
      Alice thinks Expired deletes her znode.
      She registers with the ephemeral /alice, and creates it again in each new session. She expects the old one to be
      gone by then, so she takes NODEEXISTS to mean that she's already registered.
    figure: clients
    draw: [sessions, ephemeralOwner]
    show: alice
    panes: [znodes]
  - say: >
      Her client has given up by itself.
      All servers were down for a while, so it reported Expired without hearing from them. Now they're back, and Alice
      will create /alice in a new session.
    show: alice
    panes: [znodes]
    withhold: [panes]
    setup: { until: alice is closed && all serving }
    ask: What will she get?
    answers:
      A new znode:
        when: alice got ok from create
        why: The servers haven't expired her old session yet, so its znode is still there.
      NODEEXISTS:
        when: alice got NODEEXISTS
        why: Her old session's znode is still there, because only the servers can end a session.
    until: alice got NODEEXISTS
    after: >
      She believes that she's registered.
      But that znode belongs to her old session, whose time is running out.
  - say: >
      Then her znode disappears.
      The leader expires the old session, and deletes /alice. Alice is running and connected, but she isn't registered,
      and nothing tells her.
    show: alice
    panes: [znodes]
    until: /alice missing on all
  - say: >
      The cure is to check the owner.
      After the next outage, Alice answers NODEEXISTS with "stat -w". The znode is hers only if its ephemeralOwner is
      her current session. It isn't, so she waits until it's deleted, and creates her own.
    show: alice
    panes: [znodes]
    setup: { until: alice is closed && all serving }
    until: alice got NodeDeleted && then alice got ok from create && /alice exists on all
