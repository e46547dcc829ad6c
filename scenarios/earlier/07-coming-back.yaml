# yaml-language-server: $schema=../scenario.schema.json
name: Catching up
about: >
  How a leader synchronizes a follower: by sending the missing writes (DIFF), truncating extra ones (TRUNC), or sending a snapshot (SNAP).
timing: simple
start: none
clients: [{ name: alice, servers: s2, timeout: 40s }]
script:
  - start: s2, s3, alice
  - until: s2, s3 serving
    within: 10s
  - until: alice is connected
  - alice: create /news monday
    expect: /news
  # Hold the proposals for Wednesday's write so that only the leader logs it.
  - hold: { type: PROPOSAL, from: s3, to: s1, zxid: 1.4 }
  - hold: { type: PROPOSAL, from: s3, to: s2, zxid: 1.4 }
expect:
  - /news = monday on s2, s3
beats:
  - say: >
      You're back after three weeks away. Do you read every message you missed, or ask a friend for a summary? A server that rejoins the
      ensemble has the same two options.
    show: stage
    until: /news = monday on s2, s3
  - say: >
      s2 and s3 are running. s1 is a new server with an empty disk. We'll start it.
    show: s1
    do: { start: s1 }
    ask: How will s1 get the data?
    answers:
      The leader replays every write ever made:
        when: 1.2 in log of s1
        why: After a year, that could be a billion writes, most of them obsolete.
      The leader sends a full copy: otherwise
      It starts empty and only gets new writes:
        when: /news missing on s1
        why: Then clients reading from s1 wouldn't see the existing data.
    until: s1 serving
  - say: >
      That kind of sync is called SNAP. The leader sends a snapshot, a full copy of its data. It always works, but it can mean sending
      gigabytes.
    show: story
  - say: >
      Now let's try a short outage. Kill s1 so that it falls behind.
    show: s1
    do: { kill: s1 }
  - say: Alice posts Tuesday's news, and s1 misses it.
    show: alice
    do: { alice: set /news tuesday }
    until: s2, s3 has synced 1.3 && alice is idle
  - say: We'll restart s1. It still has Monday's news on disk.
    show: s1
    do: { start: s1 }
    ask: What will the leader send this time?
    answers:
      Another snapshot:
        when: otherwise
        why: s1 reports its last zxid, so the leader knows exactly what's missing.
      Only the write that s1 missed: 1.3 in log of s1
    until: s1 serving
  - say: >
      That's a DIFF. The leader keeps at least the last 500 writes in memory. A follower that's further behind may still need a snapshot.
    show: story
  - say: >
      A server can also be ahead. That happens when a leader crashes mid-write. Alice posts Wednesday's news, but neither proposal is
      delivered.
    show: logs
    do: { alice: set /news wednesday }
    until: s3 has synced 1.4
  - say: Now s3 dies. The others elect s2, which never saw Wednesday's news.
    show: s3
    do: { kill: s3 }
    until: leader elected && leader is s2
  - say: s3 restarts with an extra write in its log.
    show: [s2, s3]
    do: { start: s3 }
    ask: What will the new leader do about it?
    answers:
      Tell s3 to truncate its log: 1.4 not in log of s3
      Adopt the write:
        when: 1.4 in log of all
        why: s2 was elected without that write, and followers have to match its log.
      Send a snapshot:
        when: otherwise
        why: That would work, but truncating one write is much cheaper.
    until: s3 serving
  - say: >
      There are three ways to sync. DIFF adds missing writes, TRUNC removes extra ones, and SNAP covers the rest.
    show: story
try:
  Kill s3 while Alice writes: [{ kill: s3 }, { alice: set /news thursday }]
  Power-cycle s3: [{ power-loss: s3 }, { start: s3 }]
next: lessons/07-lightning
