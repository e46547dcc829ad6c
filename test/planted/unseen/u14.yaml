title: "ZOOKEEPER-1427: Server overwrites its epoch file in place, then can't restart"
area: recovery
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-1427
edits:
  - file: src/zookeeper/zab/epoch-file.ts
    old: 'const temporary = temporaryOf(file);'
    new: 'const temporary = file;'
  - file: src/zookeeper/zab/epoch-file.ts
    old: "{ type: 'rename', from: temporary, to: file },"
    new: ''
scenario:
  script:
    - until: all serving
    - disk: { server: s1, fail: append }
    - kill: s3
    - until: s1 noted left-role why=disk
    - kill: s1
    - calm: all
    - wait: 30s
  expect:
    - s1 serving
