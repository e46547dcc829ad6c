title: Leader deletes a container that has just gained a child
area: request processors
origin: slip
edits:
  - file: src/zookeeper/server/processors/prep-request.ts
    old: "if (node.childCount > 0) return 'NOTEMPTY';"
    new: ''
scenario:
  ensemble: { containerCheckInterval: 2s }
  clients: [alice]
  script:
    - until: all serving
    - alice: create -c /jobs
    - alice: create /jobs/a
    - alice: delete /jobs/a
    - hold: { type: ACK, to: s3, times: 2 }
    - alice: create /jobs/b
      async: true
    - wait: 3s
    - calm: all
    - wait: 1s
  expect:
    - /jobs exists on all
