/** A leader that's cut off proposes to end Alice's session, and then serves Rita in read-only mode. */
export const LONE_LEADER = `name: The leader is cut off, and nobody writes
ensemble: { readOnlyModeEnabled: true, localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
clients: [{name: alice, servers: s1}, { name: rita, servers: s3, canBeReadOnly: true, start: none }]
script:
  - until: all serving
  - alice: create /menu soup
  - alice: create -e /alice
  - until: same tree on all
  - wait: 5s
  - partition: [[s3, rita]]
  - wait: 20s
  - start: rita
  - until: rita is read-only
  - rita: get /menu
    expect: ok
`;
