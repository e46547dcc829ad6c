/** What the Java client, Curator, and ZkClient log, and the most common messages of the C client and kazoo. */

import { guessProtocolFromLength, type LogRule } from './rule.ts';

const CONNECTION =
  /Session 0x\w+ for se|Socket error occurred|Unable to open socket to|ClientCnxn|SendThread|StaticHostProvider|future isn't success|zk retcode=|Connection dropped: /;
const SERVER =
  /(?:for se(?:r)?ver|Socket error occurred:|open socket to|Socket(?= \[)) \[?(?!null)(?<address>[^\s,]*[^\s,:\]])/;
const SILENCE =
  /Client session timed out, have not heard from server in (?<ms>\d+) ?ms for session ?(?:id)? ?(?<session>0x\w+)?/;
const PACKET = /Packet len ?(?<length>-?\d+) is out of range/;
const UNRESOLVED =
  /UnknownHostException(?:: (?<host>[^\s:]+))?|UnresolvedAddressException|Unable to resolve address: (?<other>\S+)|Unable to canonicalize address (?<third>\S+)/;
const REFUSED = /Connection refused|ConnectException: (?!.*timed out)/;
export const CHECK_SERVER =
  'Check that the server is running and in a quorum. `echo srvr | nc HOST PORT` should print its mode.';

export const CLIENT_RULES: readonly LogRule[] = [
  {
    id: 'not-zookeeper',
    weight: 'cause',
    when: PACKET,
    only: ({ length }) => guessProtocolFromLength(Number(length)) !== undefined,
    derive: ({ length }) => ({ protocol: guessProtocolFromLength(Number(length)) }),
    title: '{who} receives {protocol} instead of a ZooKeeper reply',
    steps: [
      'Check the port in the connect string. It must be the clientPort, or the secureClientPort if the client uses TLS.',
    ],
  },
  {
    id: 'reply-too-large',
    weight: 'cause',
    when: PACKET,
    title: '{who} drops its connection because a reply of {length} bytes exceeds its jute.maxbuffer',
    why: 'The usual reason is getChildren on a znode with very many children.',
    steps: [
      'Raise -Djute.maxbuffer on the client above {length}. Then reduce the number of children or the size of the value.',
    ],
  },
  {
    id: 'client-too-old-for-java',
    weight: 'cause',
    when: UNRESOLVED,
    // Only Java 14 and later print an address like this.
    and: /(?<![\w.-])(?<name>[\w.-]+)\/<unresolved>/,
    details: /zookeeper-(?<jar>\d\.\d+\.\d+)/,
    only: ({ name = '', jar }, { release, isServer }) =>
      !isServer && ((jar ?? release)?.startsWith('3.4.') ?? /^(?:localhost|\d+(?:\.\d+){3})$/.test(name)),
    explains: ['server-unresolved'],
    title: "{who} can't connect because a ZooKeeper 3.4 client doesn't work on Java 14 or later (ZOOKEEPER-3779)",
    why: 'The old library fails to look up {name} even if DNS works.',
    steps: ['Upgrade the ZooKeeper client library to 3.5 or later, or run the application on Java 11.'],
  },
  {
    id: 'server-unresolved',
    weight: 'cause',
    canPass: true,
    when: UNRESOLVED,
    only: (_, { isServer }) => !isServer,
    and: /ClientCnxn|SendThread|HostProvider|Session 0x|Unable to (?:resolve|canonicalize) address|ZkClient|zookeeper/i,
    derive: ({ host, other, third }) => ({ host: host ?? other ?? third }),
    title: "{who} can't resolve a ZooKeeper host name[[ ({host})]]",
    pastTitle: "{who} couldn't resolve a ZooKeeper host name[[ ({host})]]",
    steps: [
      'Check the connect string and DNS. In Docker or Kubernetes, the client must be on the same network, and the service must exist.',
    ],
  },
  {
    id: 'bad-connect-string',
    weight: 'cause',
    reach: 'request',
    when: /A HostProvider may not be empty|Path must (?:start with|not end with) \/ character|Invalid path string/,
    title: '{who} is given an invalid path or connect string',
    steps: ['Check both. A connect string looks like host1:2181,host2:2181/chroot, and a path starts with a slash.'],
  },
  {
    id: 'ensemble-down',
    weight: 'likely',
    reach: 'ensemble',
    canPass: true,
    isInfo: true,
    when: REFUSED,
    and: CONNECTION,
    only: (_, { isRefusedByAll }) => isRefusedByAll,
    explains: ['server-refuses'],
    title: '{who} is refused by every server that it tries, so the ensemble is down',
    pastTitle: '{who} was refused by every server that it tried, so the ensemble was down',
    why: 'The client had a session before, so its connect string was right. Either the servers stopped, or a firewall began to reject it.',
    steps: ["Read the servers' logs to find out why they stopped.", CHECK_SERVER],
  },
  {
    id: 'server-refuses',
    weight: 'likely',
    canPass: true,
    isInfo: true,
    when: REFUSED,
    and: CONNECTION,
    details: SERVER,
    title: "{who} can't connect because nothing is listening at the server's address[[ ({address})]]",
    pastTitle: "{who} couldn't connect because nothing was listening at the server's address[[ ({address})]]",
    why: "ZooKeeper isn't running there, or the connect string has the wrong host or port.",
    steps: [CHECK_SERVER, 'Check the connect string. Inside a container, localhost is the container itself.'],
  },
  {
    id: 'server-unroutable',
    weight: 'likely',
    canPass: true,
    isInfo: true,
    when: /(?<error>No route to host|Network is unreachable|Host is (?:down|unreachable)|[Cc]onnect(?:ion)? timed out|Operation timed out)/,
    and: CONNECTION,
    details: SERVER,
    title: "{who} can't reach the server[[ at {address}]] ({error})",
    pastTitle: "{who} couldn't reach the server[[ at {address}]] ({error})",
    steps: ['Check the address, the host, and any firewall in between.'],
  },
  {
    id: 'connect-timeout',
    weight: 'likely',
    canPass: true,
    isInfo: true,
    when: SILENCE,
    only: ({ session }) => session === '0x0',
    title: '{who} gets no answer within {ms} ms when it tries to open a session',
    pastTitle: '{who} got no answer within {ms} ms when it tried to open a session',
    why: 'Either a firewall is dropping the packets, the address is wrong, the server is overloaded, or the client itself is stalling, for example on a DNS lookup.',
    steps: [CHECK_SERVER],
  },
  {
    id: 'client-paused',
    weight: 'cause',
    isStall: true,
    isInfo: true,
    when: SILENCE,
    only: ({ ms }, { timeoutMs }) => timeoutMs !== null && Number(ms) > timeoutMs * 1.5,
    derive: (_, { timeoutMs }) => ({ timeout: String(timeoutMs) }),
    title: '{who} was paused: it noticed only after {ms} ms that the server was silent',
    why: 'A running client gives up after two thirds of its session timeout of {timeout} ms, so this process was not running.',
    steps: [
      'Find out why the client paused. Check its GC log, swap activity, and whether its VM or laptop was suspended.',
    ],
    scenario: 'basics/session-expiry',
  },
  {
    id: 'server-silent',
    weight: 'weak',
    isInfo: true,
    when: SILENCE,
    title: '{who} disconnects after hearing nothing from its server for {ms} ms',
    why: 'A client waits two thirds of its session timeout. A longer wait means that the client itself was paused. Otherwise, the server or the network stalled.',
    steps: [
      "Check for pauses on both sides. Look at the client's GC log, and at the server's log for slow fsyncs and elections.",
    ],
    scenario: 'basics/client-moves',
  },
  {
    id: 'session-abandoned',
    weight: 'weak',
    ends: 'session',
    when: /Injecting a session expiration/,
    explains: ['session-expired'],
    title: '{who} abandons its session because Curator has had no connection for a whole session timeout',
    why: "Curator decided this on its own. The servers can keep the old session's ephemeral znodes for a full timeout after they return.",
    steps: [
      'Expect those znodes to outlive the start of the new session, and wait until they are deleted before creating them again.',
    ],
  },
  {
    id: 'session-expired',
    ends: 'session',
    explains: ['application-session-expired'],
    weight: 'weak',
    isInfo: true,
    when: /Unable to reconnect to ZooKeeper service, session 0x\w+ has expired|KeeperErrorCode = Session expired|Session expired event received|sessionId=0x\w+ has expired|^Session has expired/,
    title: "{who}'s session has expired",
    why: 'It was out of contact for longer than its session timeout, so its ephemeral znodes and watches are gone.',
    steps: [
      "Find out why it lost contact. Check its GC log and the servers' logs just before this.",
      'Open a new session. An expired one never recovers.',
    ],
    scenario: 'basics/session-expiry',
  },
  {
    id: 'server-rejects',
    weight: 'weak',
    canPass: true,
    isInfo: true,
    when: /Unable to read additional data from server,? session ?id 0x0\b|channel for sessionid 0x0 is lost|Session 0x0 for se[^]*(?:Connection reset|Broken pipe|forcibly closed)/,
    title: '{who} connects, but the server closes the connection before a session starts',
    pastTitle: '{who} connected, but the server closed the connection before a session started',
    why: "The server isn't in a quorum, has reached maxClientCnxns, or expects TLS. A proxy without a backend does the same.",
    steps: ["Read the server's log, which gives the reason.", CHECK_SERVER],
  },
  {
    id: 'server-closed',
    weight: 'symptom',
    isInfo: true,
    when: /Unable to read additional data from server|channel for sessionid \w+ is lost|Session 0x\w+ for se[^]*(?:Connection reset|Broken pipe|forcibly closed)/,
    title: '{who} is disconnected because the server closed the connection',
    why: 'The server stopped, lost its quorum, ended the session, or rejected a request as too large.',
    steps: ["Read the server's log, which gives the reason."],
  },
  {
    id: 'client-disconnected',
    weight: 'symptom',
    when: /Session 0x\w+ for se.*[Cc]losing socket connection[^\n]*$|^Connection dropped: |zk retcode=-[47]/,
    title: '{who} loses its connection to the server',
    steps: ["Read the lines after this one and the server's log, which may give the reason."],
  },
  {
    id: 'xid-out-of-order',
    weight: 'likely',
    when: /Xid out of order|Nothing in the queue, but got/,
    title: '{who} receives a reply out of order',
    steps: ["Check the server's log for an exception, and look for a proxy between the client and the server."],
  },
  {
    id: 'connection-loss',
    weight: 'symptom',
    when: /KeeperErrorCode = ConnectionLoss|Connection timed out for connection string|Unable to connect to zookeeper server|Timed out waiting for connection while in state|Connection attempt unsuccessful after|Background operation retry gave up|Background retry gave up/,
    title: '{who} has no connection to ZooKeeper',
    why: "This entry doesn't say why.",
    steps: ['Look for earlier lines from org.apache.zookeeper.ClientCnxn, which give the reason.', CHECK_SERVER],
  },
  {
    id: 'znode-missing',
    weight: 'symptom',
    when: /Exception: KeeperErrorCode = NoNode for (?<path>\S+)/,
    title: "{who} asks for {path}, which doesn't exist",
    steps: [
      'Check the path and the chroot in the connect string. Make sure that the code that creates this znode has run.',
    ],
  },
  {
    id: 'znode-exists',
    weight: 'symptom',
    when: /Exception: KeeperErrorCode = NodeExists(?: for (?<path>\S+))?/,
    title: '{who} tries to create a znode that already exists[[ ({path})]]',
    why: "An ephemeral znode stays until its previous owner's session ends.",
  },
  {
    id: 'callback-failed',
    weight: 'symptom',
    when: /Error while calling watcher|Caught unexpected throwable/,
    title: "{who}'s own watcher or callback throws an exception",
    steps: ['Fix the application code at the top of the stack trace.'],
  },
];
