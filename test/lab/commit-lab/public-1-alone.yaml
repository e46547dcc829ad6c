name: The leader is cut off with a write
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - until: alice is connected
  - cut: s3 > s1, s2
  - alice: create /motd hello
    async: true
  - until: s2 has currentEpoch 2
    within: 30s
