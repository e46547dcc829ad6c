# yaml-language-server: $schema=../scenario.schema.json
name: Reads without a quorum
about: >
  With readonlymode.enabled, a server that finds no leader for two seconds serves reads to clients that set canBeReadOnly. Writes fail with
  NOTREADONLY, and no other server knows about the session. The client keeps trying the other servers, and as soon as one accepts writes, it moves
  there with a new session.
timing: simple
ensemble:
  readOnlyModeEnabled: true
clients:
  - name: alice
  - name: rita
    canBeReadOnly: true
    start: none
script:
  - until: all serving
    within: 5s
  - alice: create /menu soup
    expect: /menu
  - until: same tree on all
    within: 5s
  - kill: [s2, s3]
  - start: rita
  - until: rita is read-only
    within: 20s
  - rita: get /menu
    expect: soup
  - rita: set /menu cake
    expect: NOTREADONLY
  - start: [s2, s3]
  - until: all serving
    within: 20s
  - until: rita is connected
    within: 60s
  - rita: set /menu cake
    expect: ok
expect:
  - trace: { note: read-only, at: s1, serving: 'true' }
    times: '1'
  - same tree on all
begin: /menu = soup on leader && alice is idle
