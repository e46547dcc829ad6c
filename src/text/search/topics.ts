/** Topics of the search. Each maps common search terms and log messages to related scenarios, bugs and settings. */

export interface SearchTopic {
  readonly words: readonly string[];
  /** Fragments of messages that servers and clients log. A pasted log line matches if it contains one. */
  readonly log?: readonly string[];
  /** Names of scenarios, settings and properties. A property includes every bug that violates it. */
  readonly about: readonly string[];
}

export const SEARCH_TOPICS: readonly SearchTopic[] = [
  {
    words: ['disk full', 'disk error', 'out of disk space'],
    log: ['No space left on device', 'Severe unrecoverable error, from thread'],
    about: ['bugs/database-kept-after-log-failure', 'bugs/log-behind-partial-record', 'bugs/epoch-frozen-before-file'],
  },
  { words: ['two holders', 'lock holder', 'fencing token'], about: ['bugs/lock-without-fencing'] },
  { words: ['old value', 'failover', 'monotonic reads'], about: ['bugs/no-lastzxid-check'] },
  { words: ['accepted epoch', 'current epoch'], about: ['bugs/zookeeper-2307'] },
  {
    words: ['split brain', 'netsplit', 'network partition'],
    log: ['Not sufficient followers synced'],
    about: [
      'I-LEAD',
      'failures/leader-in-minority',
      'failures/deposed-leader',
      'failures/one-way-partition',
      'failures/stale-sync',
      'bugs/no-stepdown',
    ],
  },
  {
    words: ['two leaders', 'dual leader', 'old leader'],
    about: ['I-LEAD', 'failures/deposed-leader', 'failures/stale-sync', 'bugs/no-stepdown'],
  },
  {
    words: ['gc pause', 'garbage collection', 'stop the world', 'long pause', 'zombie'],
    log: ['Detected pause in JVM or host machine'],
    about: ['basics/session-expiry', 'services/lock', 'bugs/lock-without-fencing'],
  },
  {
    words: ['session expired', 'session timeout', 'expired session'],
    log: ['Unable to reconnect to ZooKeeper service', 'Client session timed out', 'Expiring session 0x'],
    about: ['basics/session-expiry', 'I-SESS'],
  },
  {
    words: ['connection loss', 'connection lost', 'did my write happen', 'retry'],
    log: ['KeeperErrorCode = ConnectionLoss'],
    about: [
      'failures/half-done-write-lost',
      'failures/half-done-write-survives',
      'bugs/retry-duplicates',
      'pitfalls/trusting-an-empty-list',
    ],
  },
  {
    words: ['does not start', 'will not start', 'corrupt database', 'corrupted snapshot'],
    log: ['Unable to load database on disk', 'Unable to run quorum server'],
    about: ['I-BOOT'],
  },
  {
    words: ['missing snapshot'],
    log: ['No snapshot found, but there are log entries'],
    about: [
      'failures/upgrade-without-snapshot',
      'bugs/first-snapshot-not-fsynced',
      'bugs/snapshot-overwrites-its-like',
      'bugs/purge-before-snapshot-synced',
      'bugs/zookeeper-2325',
      'bugs/zookeeper-3056',
    ],
  },
  {
    words: ['epoch mismatch'],
    log: ['The current epoch,', 'is older than the last zxid'],
    about: ['bugs/zookeeper-1653'],
  },
  {
    words: ['epoch mismatch'],
    log: ['The accepted epoch,', 'is less than the current epoch'],
    about: ['bugs/zookeeper-2307', 'bugs/epoch-frozen-before-file'],
  },
  {
    words: ['follower cannot join', 'follower does not join', 'stuck in looking'],
    log: ['is less than accepted epoch'],
    about: ['bugs/newer-epoch-ignored', 'bugs/best-vote-never-repeated', 'I-LIVE'],
  },
  {
    words: ['high cpu', 'log flood', 'notification storm'],
    log: ['Notification: my state:LOOKING'],
    about: ['releases/zookeeper-3534'],
  },
  {
    words: ['leader down', 'leader failure', 'failover', 'leader dies'],
    log: ['Exception when following the leader', 'Cannot open channel to'],
    about: ['failures/leader-crash', 'services/leader-election'],
  },
  {
    words: ['slow disk', 'slow fsync', 'disk latency'],
    log: ['fsync-ing the write ahead log'],
    about: ['bugs/zookeeper-2418', 'bugs/truncation-of-acked', 'basics/path-of-a-write', 'bugs/ack-before-fsync'],
  },
  {
    words: ['two holders', 'held the same lock', 'two clients hold', 'held twice', 'fencing'],
    about: ['bugs/lock-without-fencing'],
  },
  { words: ['holding', 'holding the lock', 'lock recipe', 'mutex'], about: ['services/lock'] },
  { words: ['clients saw', 'old value', 'failover'], about: ['bugs/no-lastzxid-check'] },
  { words: ['accepted epoch', 'less than current epoch'], about: ['bugs/zookeeper-2307'] },
  { words: ['four-letter word', '4lw'], log: ['is not in the whitelist'], about: ['zookeeper.4lw.commands.whitelist'] },
  {
    words: ['too many connections', 'connection limit'],
    log: ['Too many connections from'],
    about: ['maxClientCnxns'],
  },
  {
    words: ['packet too large', 'jute.maxbuffer', 'node too large'],
    log: ['Unreasonable length =', 'Len error', 'Packet len'],
    about: ['jute.maxbuffer', 'bugs/zookeeper-4306'],
  },
  {
    words: ['first proposal of an epoch'],
    log: ['Got zxid 0x'],
    about: ['failures/leader-crash', 'failures/follower-crash', 'bugs/lossy-channel'],
  },
  {
    words: ['snapshot too slow', 'snapshot frequency'],
    log: ['Too busy to snap'],
    about: ['zookeeper.snapCount', 'bugs/zookeeper-1090'],
  },
  {
    words: ['server not serving', 'not currently serving requests'],
    log: ['ZooKeeperServer not running', 'This ZooKeeper instance is not currently serving requests'],
    about: ['failures/leader-in-minority', 'basics/election-of-three', 'I-LIVE'],
  },
  {
    words: ['local session upgrade'],
    about: ['bugs/upgraded-session-ignored'],
  },
  { words: ['write lost after reconfig'], about: ['bugs/epoch-by-old-voters', 'bugs/promoted-observer-skips-log'] },
  { words: ['znode missing on the old leader'], about: ['bugs/leader-keeps-unlogged-write'] },
  {
    words: ['two leaders after reconfig'],
    log: ['Error closing file'],
    about: ['bugs/unsaved-config', 'bugs/pending-config-skipped', 'bugs/late-reconfig'],
  },
  { words: ['write after close'], about: ['bugs/ended-session-writes'] },
  { words: ['persistent znode disappeared', 'container cleanup'], about: ['bugs/cleanup-deletes-replacement'] },
  {
    words: ['no leader after reconfig'],
    log: ['Ignoring notification for non-cluster member'],
    about: ['bugs/joiner-blocks-election', 'bugs/joiner-round-ignored'],
  },
  {
    words: ['writes hang after reconfig'],
    about: ['bugs/write-waits-for-old-voters', 'bugs/acked-write-never-commits', 'I-STUCK'],
  },
  {
    words: ['reconfig refused', 'add a server', 'remove a server', 'replace a server'],
    log: [
      'KeeperErrorCode = NewConfigNoQuorum',
      'KeeperErrorCode = ReconfigInProgress',
      'KeeperErrorCode = ReconfigDisabled',
    ],
    about: ['basics/members-change', 'services/replace-three-of-five', 'I-CFG'],
  },
  {
    words: ['servers connect for the election'],
    log: ['Have smaller server identifier, so dropping the connection'],
    about: ['basics/election-of-three', 'basics/election-of-five', 'basics/best-log-wins'],
  },
  {
    words: ['data loss', 'lost write', 'write lost', 'acknowledged write lost'],
    about: ['I-LOSS', 'failures/half-done-write-lost'],
  },
  {
    words: ['data inconsistency', 'inconsistent data', 'servers differ', 'diverged'],
    log: ['Digests are not matching'],
    about: ['I-AGR', 'I-DIG', 'I-REC'],
  },
  {
    words: ['missing proposal'],
    log: ['but next pending txn', 'without seeing txn'],
    about: ['I-CODE'],
  },
  {
    words: ['stale read', 'old data', 'read after write', 'read your writes'],
    log: ['Refusing session request for client'],
    about: ['I-MONO', 'basics/stale-read', 'basics/client-moves', 'failures/stale-sync', 'services/naming'],
  },
  { words: ['linearizable history', 'linearizable read'], about: ['pitfalls/treating-a-read-as-current'] },
  {
    words: ['power outage', 'power failure', 'blackout'],
    about: ['failures/power-loss-of-all', 'bugs/fsync-lies', 'bugs/ack-before-fsync'],
  },
  {
    words: ['missed watch', 'lost watch', 'missed event', 'notification lost'],
    about: ['I-WLOST', 'basics/watch', 'pitfalls/no-watch-after-nonode', 'pitfalls/no-read-after-reconnect'],
  },
  {
    words: ['NODEEXISTS', 'ephemeral node already exists'],
    log: ['KeeperErrorCode = NodeExists'],
    about: ['pitfalls/watching-your-own-znode', 'pitfalls/expired-means-gone'],
  },
  {
    words: ['two masters', 'two owners'],
    about: ['pitfalls/leading-until-disconnected', 'pitfalls/trusting-a-resumed-session'],
  },
  { words: ['partial partition'], about: ['pitfalls/counting-on-a-majority'] },
  { words: ['ephemeral node not deleted', 'stale ephemeral', 'orphaned ephemeral', 'ghost node'], about: ['I-EPH'] },
  { words: ['thundering herd'], about: ['bugs/herd-lock', 'services/lock'] },
  { words: ['distributed lock', 'mutex', 'fencing token'], about: ['services/lock', 'I-MUTEX'] },
  { words: ['clock skew', 'clock drift', 'ntp'], about: ['bugs/follower-clock-expiry'] },
  {
    words: ['lost quorum', 'no quorum', 'majority down'],
    about: ['basics/election-of-five', 'failures/leader-in-minority'],
  },
  {
    words: ['upgrade', 'downgrade', 'mixed versions', 'new release'],
    about: ['services/rolling-upgrade', 'bugs/zookeeper-3056'],
  },
  {
    words: ['add servers', 'grow the cluster', 'edit zoo.cfg', 'member list'],
    about: ['failures/growing-by-hand', 'basics/members-change'],
  },
  {
    words: ['snapshot.trust.empty', 'upgrade from 3.4'],
    about: ['failures/upgrade-without-snapshot', 'bugs/zookeeper-3056'],
  },
  { words: ['service discovery'], about: ['services/group-membership', 'services/naming'] },
  { words: ['ttl', 'expiring node'], about: ['basics/containers-and-ttl'] },
  { words: ['permission denied', 'acl'], log: ['KeeperErrorCode = NoAuth'], about: ['basics/access-control'] },
  { words: ['quota'], log: ['Quota exceeded'], about: ['basics/quotas'] },
  { words: ['transaction', 'atomic'], about: ['basics/multi'] },
];
