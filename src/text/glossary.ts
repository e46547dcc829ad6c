/** Glossary of the course. The web app explains these terms inline and in its help; docs/glossary.md lists them too. */

export interface GlossaryTerm {
  readonly word: string;
  readonly is: string;
  /** Regular expression for the term's forms. By default, the word with an optional final s. */
  readonly forms?: string;
}

/** In alphabetical order. */
export const GLOSSARY: readonly GlossaryTerm[] = [
  {
    word: 'acceptedEpoch',
    is: 'The highest epoch that a server has agreed to, saved during discovery. It never follows an earlier one. The Zab paper calls it f.p.',
  },
  { word: 'ack', is: 'Short for acknowledgment. A server acks a proposal once it has the proposal on disk.' },
  {
    word: 'ACL',
    is: 'An access control list, which says who may read, write, or administer a znode, and create or delete its children. It isn’t inherited.',
  },
  {
    word: 'apply',
    is: 'To update the in-memory tree with a committed write, so that reads can see it. The Zab paper calls this delivering.',
    forms: 'appl(?:y|ies|ied)',
  },
  {
    word: 'BADVERSION',
    is: 'The error a client gets when a write names a version that isn’t the znode’s current one.',
  },
  { word: 'client', is: 'A program that reads and writes znodes through one of the servers.' },
  {
    word: 'commit',
    is: 'The leader’s decision that a write is final, made once a quorum has acked it.',
    forms: 'commit(?:s|ted)?',
  },
  {
    word: 'CONNECTIONLOSS',
    is: 'The error a client gets when its connection drops before the reply arrives. The request may have taken effect, and it still can.',
  },
  {
    word: 'currentEpoch',
    is: 'The epoch of the last leader whose history a server adopted, saved during synchronization. The Zab paper calls it f.a.',
  },
  { word: 'DIFF', is: 'A way to synchronize a follower: the leader sends only the writes that the follower missed.' },
  {
    word: 'Disconnected',
    is: 'The client has lost its connection and doesn’t know whether its session is still alive.',
  },
  {
    word: 'discovery',
    is: 'Zab’s first phase, in which a quorum accepts a new epoch and promises to ignore earlier ones.',
  },
  { word: 'election', is: 'How the servers choose a leader when they don’t have one.' },
  {
    word: 'ensemble',
    is: 'A group of ZooKeeper servers that replicate the same data. Other systems call this a cluster.',
  },
  { word: 'ephemeral', is: 'An ephemeral znode is deleted when the servers end the session that created it.' },
  { word: 'epoch', is: 'One leader’s term of office. Each new leader starts an epoch with a higher number.' },
  {
    word: 'event',
    is: 'A watch event tells a client that a znode has changed, but not its new value. In the simulator, an event is one step of a run.',
  },
  {
    word: 'Expired',
    is: 'The client has lost its session. Since 3.9.3, it can decide that by itself, before the leader deletes its ephemeral znodes.',
  },
  {
    word: 'fencing',
    is: 'Rejecting requests from a lock’s old holder, by a check that’s atomic with each one. A token does that once the new holder has presented its own.',
  },
  {
    word: 'follower',
    is: 'A server that logs and acks the leader’s proposals. It answers reads itself and forwards writes to the leader.',
  },
  {
    word: 'fsync',
    is: 'The system call that forces a file’s data onto the disk and waits until it is there.',
    forms: 'fsync(?:s|ed)?',
  },
  {
    word: 'herd',
    is: 'In the herd effect, many clients wake up to compete for something that only one of them can have.',
  },
  {
    word: 'history',
    is: 'A server’s history is the transactions that it has accepted, in order: the Zab paper’s word for the log. The clients’ history is their requests and replies.',
  },
  { word: 'idempotent', is: 'Having the same effect whether it’s done once or several times.' },
  {
    word: 'invariant',
    is: 'A rule that must always hold, such as I-LOSS: no committed write is lost. JSON calls it a property.',
  },
  { word: 'leader', is: 'The server that puts all writes in order and decides when each one is committed.' },
  { word: 'learner', is: 'A follower or an observer: any server that gets its transactions from the leader.' },
  {
    word: 'linearizable',
    is: 'Behaving as if each operation took effect at a single instant between its request and its reply.',
  },
  { word: 'lock', is: 'An agreement among clients that only one of them at a time may do something.' },
  { word: 'log', is: 'The transaction log: the list of writes that a server keeps on disk, in zxid order.' },
  {
    word: 'LOOKING',
    is: 'The state of a server that has no leader and is taking part in an election. It serves no clients, except in read-only mode.',
  },
  { word: 'multi', is: 'A request with several operations that succeed or fail together, as one transaction.' },
  {
    word: 'NEWLEADER',
    is: 'The message that ends a follower’s synchronization. Once a quorum has acked it, the leader is established and its history is committed.',
  },
  {
    word: 'NODEEXISTS',
    is: 'The error a client gets when it creates a znode that already exists, perhaps from its own earlier attempt.',
  },
  {
    word: 'observer',
    is: 'A server that replicates the data and serves clients, but doesn’t vote or count toward a quorum.',
  },
  {
    word: 'page cache',
    is: 'Memory where the operating system holds file data until it reaches the disk. It survives a process crash, but not a power failure.',
  },
  { word: 'partition', is: 'A network failure in which servers keep running but some can’t reach the others.' },
  {
    word: 'primary',
    is: 'The Zab paper’s word for the server that executes requests and broadcasts the resulting changes. In ZooKeeper, that’s the leader.',
    forms: 'primary(?! order| integrity)',
  },
  {
    word: 'primary order',
    is: 'Zab’s guarantee that a primary’s transactions are delivered in the order it sent them, with no holes, and after those of earlier epochs.',
  },
  {
    word: 'proposal',
    is: 'A write that the leader has sent to its followers. It takes effect only if it is committed.',
  },
  {
    word: 'quorum',
    is: 'A majority of the voting servers. Any two quorums of the same voters have at least one server in common.',
  },
  {
    word: 'recipe',
    is: 'A pattern of requests that clients follow to build something that ZooKeeper doesn’t offer, such as a lock or an election.',
  },
  {
    word: 'sequential',
    is: 'When a client creates a sequential znode, ZooKeeper appends the parent’s counter to its name. A parent that’s created again starts at 0.',
  },
  { word: 'server', is: 'One of the machines that run ZooKeeper. Each has a full copy of the data.' },
  {
    word: 'session',
    is: 'A client’s registration with the ensemble. It survives reconnects, but expires if the leader hears nothing of the client for the session timeout.',
  },
  {
    word: 'SESSIONEXPIRED',
    is: 'The error a client gets once its session has expired, or it has given the session up. It has to open a new session to continue.',
  },
  {
    word: 'SNAP',
    is: 'A way to synchronize a follower: the leader sends a snapshot, which replaces the follower’s data.',
  },
  { word: 'snapshot', is: 'A copy of the whole data tree, saved to disk or sent to a follower.' },
  {
    word: 'stale read',
    is: 'A read that returns an old value because the server hasn’t applied the latest committed writes yet.',
  },
  {
    word: 'sync',
    is: 'A request that makes a client’s server catch up with its leader. The next read can still be stale if that leader has been replaced.',
  },
  { word: 'synchronization', is: 'Zab’s second phase, in which a quorum adopts the new leader’s history.' },
  {
    word: 'tickTime',
    is: 'The unit of ZooKeeper’s timeouts, usually two seconds. initLimit and syncLimit count in ticks. By default, a session timeout is 2 to 20 ticks long.',
  },
  {
    word: 'transaction',
    is: 'A change to the tree, as computed by the leader from a request. It states the result, so it’s safe to replay in order.',
  },
  {
    word: 'TRUNC',
    is: 'A way to synchronize a follower: the leader tells it to delete log entries that the leader doesn’t have.',
  },
  {
    word: 'vote',
    is: 'A server’s choice of leader. Votes are compared by the candidate’s epoch, then its last zxid, then its server ID.',
  },
  {
    word: 'wait-free',
    is: 'The ZooKeeper paper’s word for its requests: none blocks until another client acts, as a call for a lock would.',
  },
  {
    word: 'watch',
    is: 'A request to be notified when a znode changes. A standard watch fires only once.',
    forms: '(?<=\\b(?:[Aa]|the|next|new) )watch',
  },
  {
    word: 'Zab',
    is: 'ZooKeeper Atomic Broadcast, the protocol that makes every server apply the same writes in the same order.',
  },
  {
    word: 'znode',
    is: 'A node in ZooKeeper’s data tree. It has a path such as /note, holds a value with a maximum size of about 1 MB, and can have children.',
    forms: 'z?nodes?',
  },
  {
    word: 'zxid',
    is: 'A transaction ID: a 64-bit number made of an epoch and a counter. Zablab writes 0x200000005 as 2.5, the fifth write of epoch 2.',
  },
];

/** Piece of a text: a glossary term, or the text between two terms, for which `term` is null. */
export interface GlossarySegment {
  readonly text: string;
  readonly term: GlossaryTerm | null;
  /** Punctuation directly after the term, which must stay on the same line. */
  readonly end: string;
}

/** Splits a text at its glossary terms. Only the first occurrence of each term counts. */
export function splitAtGlossaryTerms(text: string): GlossarySegment[] {
  const pieces: GlossarySegment[] = [];
  const seen = new Set<string>();
  let from = 0;
  for (const match of text.matchAll(TERM_PATTERN)) {
    const term = GLOSSARY[match.slice(1).findIndex((group) => group !== undefined)];
    if (term === undefined || seen.has(term.word)) continue;

    seen.add(term.word);
    if (match.index > from) pieces.push({ text: text.slice(from, match.index), term: null, end: '' });
    from = match.index + match[0].length;
    const end = /^[.,;:!?)]*/.exec(text.slice(from))?.[0] ?? '';
    pieces.push({ text: match[0], term, end });
    from += end.length;
  }

  return from < text.length ? [...pieces, { text: text.slice(from), term: null, end: '' }] : pieces;
}

/** Matches any term, with one group per term. Paths and names such as /sync or s1 do not match. */
const TERM_PATTERN = new RegExp(
  `(?<![\\w/-])(?:${GLOSSARY.map(({ word, forms }) => `(${forms ?? `${word}s?`})`).join('|')})(?![\\w-])`,
  'g',
);
