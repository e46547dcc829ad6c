# yaml-language-server: $schema=../scenario.schema.json
name: Every server loses power
about: >
  All servers lose power at once, and everything that wasn't fsynced is gone. Every write that got a success reply had already been fsynced by a
  quorum, so it survives. One write was only in the page cache. It's lost, but no client was told that it had succeeded.
clients:
  - name: alice
    servers: s3
    timeout: 30s
script:
  - until: all serving
    within: 5s
  - alice: create /a 1
    expect: /a
  - alice: set /a 2
    expect: ok
  - until: all has synced 1.3
    within: 5s
  - say: No disk finishes its fsync in time for the next write.
  - disk: { server: all, slow: 10000 }
  - alice: set /a 3
    async: true
    expect: CONNECTIONLOSS
  - until: all has logged 1.4
    within: 1s
  - power-loss: all
  - wait: 1s
  - check: all is off
  - disk: { server: all, slow: 1 }
  - start: all
  - until: all serving
    within: 30s
  - disconnect: alice
  - until: alice is connected
    within: 30s
  - alice: get /a
    expect: "2"
expect:
  - /a = 2 on all
  - same tree on all
  - 1.4 not in log of all
  - trace: { note: committed, zxid: "1.4" }
    times: 0
  - holds: [I-LOSS, I-REC, I-BOOT]
begin: /a = 2 on s3 && all has synced 1.3
ask: What survives a total power loss?
answer: Every write that got a success reply.
watch:
  - for: Alice's writes
    say: Two writes have succeeded. The third is waiting for an fsync.
    show: alice
    when: all is off
    saw: The power failed before any server fsynced it
    why: Alice never got a reply to the third write.
  - for: The power returns
    say: Each server has only what's on its disk.
    when: all serving && /a = 2 on all
    saw: The second write survived, but the third didn't
    why: >
      A success reply means that a quorum has the write on disk.
try:
  Make the disks ignore fsync, write, and cut the power: [{ disk: { server: all, lying: true } }, { alice: set /a lost }]
next: [lessons/07-lightning, bugs/fsync-lies]
