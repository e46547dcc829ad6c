# yaml-language-server: $schema=../scenario.schema.json
name: "ZOOKEEPER-2332: Server won't start with an empty log file"
about: >
  s1's disk is full when it creates its first log file, so the file stays empty. Even after space is freed, s1 can't load its database until someone
  deletes the headerless file. The fix is to skip a log file that has no header.
mutations: ZOOKEEPER-2332
clients:
  - name: app
    timeout: 30s
    connectDelay: 3s
script:
  - until: all serving
  - disk: { server: s1, full: true }
    at: 0s # before the session, whose transaction begins the log
  - until: app is connected
  - app: create /t 0
  - wait: 300ms
  - disk: { server: s1, full: false }
  - wait: 1s
  - start: s1
  - wait: 2s
expect:
  - violates: I-BOOT
