# yaml-language-server: $schema=../scenario.schema.json
name: Assuming that giving up on a session cancels its writes
about: >
  Alice's write is logged, but the ensemble loses its quorum before it commits. Her client gives up on the session, as ZooKeeper's does since
  3.9.3, and the next leader commits the write anyway.
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /table free
  - wait: 1s
  - say: Alice books the table. If her session expires before she gets a reply, she'll assume that the booking is off.
  - cut: [s1 > s3, s2 > s3]
  - { alice: set -v 0 /table Alice, async: true, expect: CONNECTIONLOSS }
  - wait: 100ms
  - check: /table = free on all
  - kill: all
  - until: alice is closed
  - say: Her client reports Expired, and her write hasn't been committed. But it's in the servers' logs.
  - heal: all
  - start: all
  - until: all serving
  - check: /table = Alice on all
  - say: The new leader has committed her booking, after Expired. To settle the matter, she opens a new session and writes with the same version.
  - open: alice
  - { alice: set -v 0 /table free, expect: BADVERSION }
  - { alice: get /table, expect: Alice }
  - say: >-
      An unanswered write can still commit after Expired. Send it with set -v and a version that you've read, so that you can settle it with
      a second write that has the same version. Once that returns ok or BADVERSION, the first can no longer apply, unless the
      znode is deleted and created again.
begin: /table exists on all && alice is idle
beats:
  - say: >
      Alice thinks giving up cancels a write.
      She's about to book the table. If her client gives up on the session before she gets a reply, she'll assume that
      the booking is off.
    draw: [log]
    show: alice
    until: 100ms
  - say: >
      Her client has given up.
      Her booking was logged, but the acks were lost, and all servers crashed before it committed. Her client reported
      Expired by itself, although no server has ended the session. Now we'll restart them.
    show: alice
    setup: { until: alice is closed }
    ask: What will /table say?
    answers:
      Still free:
        when: /table = free on leader
        why: The new leader commits everything in its log, and her booking is there.
      Alice:
        when: /table = Alice on leader
        why: Her booking is in the new leader's log, so it's committed.
    until: all serving && /table = Alice on all
    after: >
      The booking committed after Expired.
      Alice thinks that it's off, but the table is hers. Only her client had given up. A session can't write once the
      servers have ended it.
  - say: >
      The cure is to settle it with a second write.
      Alice sent her booking with version 0, so in a new session, she writes "free" with version 0 too. Only one of the
      two can succeed. She gets BADVERSION, so she reads, and finds her booking.
    show: alice
    draw: []
    until: alice got Alice from get
