title: Client adopts a watch event's zxid, missing another event after reconnecting
area: client
origin: slip
edits:
  - file: src/zookeeper/client/read-thread.ts
    old: 'const consumed = takeWatches(client.watches, event, path);'
    new: |-
      const consumed = takeWatches(client.watches, event, path);
      if (zxid > client.lastZxid) client.lastZxid = zxid;
scenario:
  clients: [alice, bob]
  script:
    - until: all serving
    - alice: create /a
    - alice: create /b
    - alice: get -w /a
    - alice: get -w /b
    - hold: { type: EVENT, client: alice, skip: 1 }
    - bob: multi { set /a 1; set /b 1 }
    - until: alice received NodeDataChanged /a
    - disconnect: alice
    - calm: all
    - wait: 15s
  expect:
    - alice received NodeDataChanged /b
