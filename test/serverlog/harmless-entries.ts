// An entry for each rule whose harm reaches only one caller, and for some faults that a server outlives. The keys are
// the rules' IDs.

const refusal = (seen: string, ours: string): string =>
  `Refusing session request for client /192.0.2.9:40000 as it has seen zxid ${seen} our last zxid is ${ours} client must try another server`;
const silence = (ms: number, session: string): string =>
  `Client session timed out, have not heard from server in ${ms}ms for session id ${session}`;
const closing = (exception: string, session = '0x7a'): string =>
  `Session ${session} for server k1/192.0.2.1:2181, Closing socket connection.\n${exception}`;

export const SERVER_ENTRIES: Readonly<Record<string, string>> = {
  'wrong-protocol': 'Close of session 0x0\njava.io.IOException: Len error 1195725856',
  'request-too-large': 'Close of session 0x7a\njava.io.IOException: Len error 1500040',
  'too-many-connections': 'Too many connections from /192.0.2.9 - max is 60',
  'connection-limit': 'Too many connections 101 - max is 100',
  'idle-epoch-refusal': refusal('0x200000000', '0x100000005'),
  'client-ahead': refusal('0x100000009', '0x100000005'),
  'command-not-allowed': 'stat is not executed because it is not in the whitelist.',
  'quota-exceeded': 'Quota exceeded: /a count=11 limit=10',
  'large-requests-throttled': 'Close of session 0x7a\njava.io.IOException: Rejecting large request',
  'unknown-operation': 'Received packet at server of unknown type 99',
  'wrong-session-password': 'Incorrect password from /192.0.2.9:40000 for session 0x7a',
  'client-closed': 'Unable to read additional data from client sessionid 0x7a, likely client has closed socket',
  'client-reset': 'Close of session 0x7a\njava.io.IOException: Connection reset by peer',
  'old-client': 'Connection request from old client /192.0.2.9:40000',
  'request-after-session':
    'Got user-level KeeperException when processing sessionid:0x7a Error:KeeperErrorCode = Session expired',
  'request-failed':
    'Got user-level KeeperException when processing sessionid:0x7a Error:KeeperErrorCode = NoNode for /a',
  'stranger-at-election-port': 'Invalid server id: 5135603447292250196',
  'reconfig-disabled': 'Reconfig operation requested but reconfig feature is disabled.',
  'admin-server-skipped': 'Problem starting AdminServer\njava.net.BindException: Address already in use',
  'key-store': 'Failed to create KeyManager',
  'plaintext-at-tls-port': 'Exception caught\nio.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record',
  'certificate-name': 'Failed to verify both host address and host name',
  'certificate-expired': 'Exception caught\njava.security.cert.CertificateExpiredException: NotAfter',
  'certificate-untrusted': 'PKIX path building failed',
  'certificate-refused': 'Received fatal alert: unknown_ca',
  'certificate-missing': 'Empty client certificate chain',
  'tls-mismatch': 'no cipher suites in common',
  'tls-failed': 'Unsuccessful handshake with session 0x0',
  'kerberos-clock': 'Clock skew too great',
  'kerberos-login': 'Checksum failed',
  'kerberos-config': 'No rules applied to alice@EXAMPLE.ORG',
  'sasl-password': 'No password found for user: alice',
  'auth-required': 'Session closed because client failed to authenticate',
  'auth-provider': 'No authentication provider for scheme: x509',
  'auth-failed': 'Authentication failed for scheme: digest',
  'fsync-slow':
    'fsync-ing the write ahead log in SyncThread:1 took 1100ms which will adversely effect operation latency',
  'jvm-pause': 'Detected pause in JVM or host machine (eg GC): pause of approximately 1100 ms',
  'snapshot-slow': 'Too busy to snap, skipping',
  'purge-failed': 'Error occurred while purging.',
};

export const CLIENT_ENTRIES: Readonly<Record<string, string>> = {
  'not-zookeeper': closing('java.io.IOException: Packet len 1213486160 is out of range!'),
  'reply-too-large': closing('java.io.IOException: Packet len 5000000 is out of range!'),
  'client-too-old-for-java':
    'Session 0x0 for server localhost/<unresolved>:2181\njava.nio.channels.UnresolvedAddressException',
  'server-unresolved': 'Unable to resolve address: k1:2181',
  'bad-connect-string': 'Path must start with / character',
  'server-refuses': closing('java.net.ConnectException: Connection refused'),
  'server-unroutable': closing('java.net.NoRouteToHostException: No route to host'),
  'connect-timeout': silence(3000, '0x0'),
  'client-paused': silence(41_000, '0x7a'),
  'server-silent': silence(4000, '0x7a'),
  'server-rejects': closing('java.io.IOException: Connection reset by peer', '0x0'),
  'server-closed': closing('java.io.IOException: Connection reset by peer'),
  'client-disconnected': 'Connection dropped: socket connection broken',
  'xid-out-of-order': closing('java.io.IOException: Xid out of order'),
  'connection-loss': 'Background retry gave up',
  'znode-missing': 'Failed\norg.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /a',
  'znode-exists':
    'Failed\norg.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists for /a',
  'callback-failed': 'Error while calling watcher',
  'broker-id-taken': 'A broker is already registered on the path /brokers/ids/3.',
  'application-disconnected': 'zk: could not connect to a server',
  'server-without-tls': 'Unrecognized SSL message',
  'kerberos-principal': 'Server not found in Kerberos database',
  'sasl-fips': 'Client will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
  'jaas-section-optional': 'SASL configuration failed. Will continue connection to Zookeeper server without SASL',
  'jaas-section': "No JAAS configuration section named 'Client' was found",
  'no-auth': 'KeeperErrorCode = NoAuth for /a',
  'invalid-acl': 'KeeperErrorCode = InvalidACL for /a',
};
