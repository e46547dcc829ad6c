title: 'ZOOKEEPER-3072: Server throttles a connection after its last reply, hanging the client'
area: throttling
origin: zookeeper
source: https://issues.apache.org/jira/browse/ZOOKEEPER-3072
edits:
  - file: src/zookeeper/server/process-packet.ts
    old: 'countOutstanding(ctx, connection.id, packet.xid);'
    new: ''
  - file: src/zookeeper/server/processors/request-accounting.ts
    old: 'if (shouldThrottle(ctx, connection)) connection.throttled = true;'
    new: 'if (shouldThrottle(ctx, { ...connection, outstandingCount: 1 })) connection.throttled = true;'
  - file: src/zookeeper/server/connection.ts
    old: "SECOND_CONNECT)) {\n        blockOnRead(ctx, connection);"
    new: |-
      SECOND_CONNECT)) {
        packet.type === 'OP' && packet.xid > 0 ? ctx.effects.push({ type: 'continue', item: { type: 'count' } }) : blockOnRead(ctx, connection);
  - file: src/zookeeper/server/connection.ts
    old: "case 'own-session':"
    new: |-
      case 'count':
        countOutstanding(ctx, id, 1);
        return connectionAt(ctx, id).throttled ? blockOnMailbox(ctx, connection) : blockOnRead(ctx, connection);
      case 'own-session':
  - file: src/zookeeper/server/connection.ts
    old: 'import { processPacket }'
    new: |-
      import { countOutstanding } from './processors/request-accounting.ts';
      import { processPacket }
  - file: src/zookeeper/server/server.ts
    old: 'READER_INPUTS)'
    new: "READER_INPUTS.add('count'))"
scenario:
  ensemble: { globalOutstandingLimit: 2 }
  clients: [{ name: alice, servers: s1 }, { name: bob, servers: s1, start: none }]
  script:
    - until: all serving
    - alice: create /a 0
    - start: bob
    - bob: get /a
    - hold: { type: COMMIT, to: s1 }
    - bob: set /a 1
      async: true
    - wait: 10ms
    - alice: get /a
      async: true
    - until: s1 ClientReader did enqueue request
    - stall: { server: s1, thread: ClientReader, key: 0, for: 50ms }
    - wait: 10ms
    - bob: set /a 2
      async: true
    - wait: 100ms
    - calm: all
    - wait: 100ms
    - alice: set /a 3
      async: true
    - wait: 2s
  expect:
    - /a = 3 on all
