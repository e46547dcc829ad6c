# yaml-language-server: $schema=../scenario.schema.json
name: "ZOOKEEPER-2845: Server hides a logged write from elections, so histories diverge"
about: >
  An isolated leader logs one more write. That write is in neither its memory nor its votes, so no new leader tells it to truncate. After the others
  have moved on, a restart brings the write back. The fix is to apply the rest of the log to memory before each election.
mutations: ZOOKEEPER-2845
clients:
  - name: alice
    servers: s3
script:
  - until: all serving
  - alice: create /a before
  - until: all has synced 1.2
  - kill: s1,s2
  - alice: set /a alone
    async: true
  - until: s3 has synced 1.3
  - partition: [[s3, alice], [s1, s2]]
  - start: s1,s2
  - until: s2 serving
    within: 10s
  - heal: all
  - until: s3 is FOLLOWING
    within: 60s
  - until: s3 serving
    within: 60s
  - kill: s3
  - start: s3
  - until: s3 serving
    within: 60s
expect:
  - violates: I-REC
