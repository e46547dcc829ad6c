/**
 * Messages that say what a server or client is doing. In `message`, `{name}` stands for a value and `{}` for text to
 * ignore. Messages about problems are explained by the rules in rules/; they appear here only if they also state a
 * fact.
 */
export interface LogPattern {
  readonly message: string;
  /** Describes the event without its subject. Empty if the timeline leaves the message out. */
  readonly text: string;
  /** Whether only `--level detail` shows the event. */
  readonly isDetail?: boolean;
  /** Whether every server logs the message for the same transaction. */
  readonly isShared?: boolean;
  /** Whether the event is so frequent that it's dropped first when the timeline is full. */
  readonly isRoutine?: boolean;
  readonly isClient?: boolean;
  /** State of the server from this message on. */
  readonly state?: LoggedState;
  readonly shows?: LoggedFactKind;
}

export type ServerState = 'looking' | 'leading' | 'following';
/** `stopped` ends a process, and `started` begins one. */
export type LoggedState = ServerState | 'started' | 'stopped';

/**
 * What a message shows about the server that logged it:
 *
 * - `established`: it leads the epoch of {zxid}, supported by {sids}.
 * - `resigns`: it steps down.
 * - `leaves`: it gives up its role for an election. Unlike LOOKING, this is a warning.
 * - `syncs`: it has caught up with its leader.
 * - `follows`: it gets proposals from its leader, so it caught up earlier. Before 3.5, nothing else may show that.
 * - `follower`: {sid} follows it.
 * - `dismisses`: it closes the connection of its follower {sid}, or of the one that the logging thread served.
 * - `hears`, `loses`: it has contact with {sid} or {from}, or has lost contact. Without an ID, that's the leader.
 * - `opens`: {session} begins. Every server logs this, and the session ID says where it was opened.
 * - `serves`, `drops`: the client of {session} is connected to it, or no longer is.
 * - `expires`: it finds that {session} has timed out.
 * - `asks`: the client of {session} asks to resume it.
 * - `rejects`: it tells the client of {session} that the session has ended.
 * - `loads`: it has loaded its data, which is all that a standalone server needs to serve.
 */
export type LoggedFactKind =
  | 'established'
  | 'resigns'
  | 'leaves'
  | 'syncs'
  | 'follows'
  | 'follower'
  | 'dismisses'
  | 'hears'
  | 'loses'
  | 'opens'
  | 'serves'
  | 'drops'
  | 'expires'
  | 'asks'
  | 'rejects'
  | 'loads';

const vote = {
  text: 'receives a vote for s{leader} from s{from} ({state}, epoch {epoch}, zxid {zxid}, round {round})',
  isDetail: true,
  isRoutine: true,
  shows: 'hears',
} as const;

const election: readonly LogPattern[] = [
  {
    message: 'New election. My id = {sid}, proposed zxid={zxid}',
    text: 'votes for itself (last zxid {zxid})',
    state: 'looking',
  },
  {
    message:
      'Notification: my state:{mine}; n.sid:{from}, n.state:{state}, n.leader:{leader}, n.round:{round}, n.peerEpoch:{epoch}, n.zxid:{zxid}, {}',
    ...vote,
  },
  {
    message:
      'Notification: {version} (message format version), {leader} (n.leader), {zxid} (n.zxid), {round} (n.round), {state} (n.state), {from} (n.sid), {epoch} (n.peer{}',
    ...vote,
  },
  {
    message:
      'Notification: {leader} (n.leader), {zxid} (n.zxid), {round} (n.round), {state} (n.state), {from} (n.sid), {epoch} (n.peer{}',
    ...vote,
  },
  { message: 'LEADING - LEADER ELECTION TOOK - {ms}', text: 'was elected in {ms} ms' },
  { message: 'FOLLOWING - LEADER ELECTION TOOK - {ms}', text: 'found a leader in {ms} ms' },
  { message: 'LOOKING', text: 'starts an election and serves no clients (LOOKING)', state: 'looking' },
  { message: 'LEADING', text: 'wins the election (LEADING)', state: 'leading' },
  { message: 'FOLLOWING', text: 'becomes a follower (FOLLOWING)', state: 'following' },
  { message: 'OBSERVING', text: 'becomes an observer (OBSERVING)', state: 'following' },
  { message: 'PeerState set to LOOKING', text: '', shows: 'leaves' },
  { message: 'Peer state changed: following - broadcast', text: '', shows: 'syncs' },
  { message: 'Peer state changed: {state}', text: '' },
  {
    message: 'Cannot open channel to {sid} at election address {address}',
    text: "can't reach s{sid}'s election port",
    shows: 'loses',
  },
  {
    message: 'Connection broken for id {sid}, my id = {mine}{}',
    text: 'loses its election connection to s{sid}',
    shows: 'loses',
  },
  { message: 'Received connection request {caller}', text: '', shows: 'hears' },
];

const synchronization: readonly LogPattern[] = [
  { message: 'Follower sid: {sid} : info : {}', text: 'accepts a connection from follower s{sid}', shows: 'follower' },
  {
    message: 'Follower sid: {sid} not in the current config {}',
    text: "accepts s{sid}, which isn't in its configuration",
    shows: 'follower',
  },
  {
    message: 'Have quorum of supporters, sids: [{sids}]; starting up and setting last processed zxid: {zxid}',
    text: 'is now the leader, supported by {sids} (first zxid {zxid})',
    shows: 'established',
  },
  {
    message:
      'Synchronizing with Learner sid: {sid} maxCommittedLog={max} minCommittedLog={min} lastProcessedZxid={last} peerLastZxid={theirs}',
    text: 'is at {last} and finds s{sid} at {theirs} (it has {min} to {max} in memory)',
    isDetail: true,
  },
  {
    message:
      'Synchronizing with Follower sid: {sid} maxCommittedLog={max} minCommittedLog={min} {}peerLastZxid={theirs}',
    text: 'finds s{sid} at {theirs} (it has {min} to {max} in memory)',
    isDetail: true,
  },
  { message: 'Sending DIFF zxid={zxid} {}for peer sid: {sid}', text: 'synchronizes s{sid} with a DIFF through {zxid}' },
  { message: 'Sending TRUNC zxid={zxid} {}for peer sid: {sid}', text: 'tells s{sid} to truncate its log after {zxid}' },
  {
    message: 'Sending snapshot last zxid of peer is {theirs} {}zxid of leader is {}',
    text: 'sends a snapshot to a follower that is at {theirs}',
  },
  { message: 'Unable to find proposals from txnlog for zxid: {zxid}', text: 'has no log that goes back to {zxid}' },
  { message: 'Getting a diff from the leader {zxid}', text: 'receives a DIFF through {zxid}' },
  { message: 'Getting a snapshot from leader{}', text: 'receives a snapshot from the leader' },
  {
    message: 'Truncating log to get in sync with the leader {zxid}',
    text: "truncates its log after {zxid} to match the leader's",
  },
  { message: 'Learner received NEWLEADER message', text: "has received the leader's history" },
  { message: 'Learner received UPTODATE message', text: 'is in sync and serving clients', shows: 'syncs' },
  { message: 'Got zxid {zxid} expected 0x1', text: '', shows: 'follows' },
];

const loss: readonly LogPattern[] = [
  { message: 'Exception when following the leader', text: 'loses its leader', shows: 'loses' },
  { message: 'Exception when observing the leader', text: 'loses its leader', shows: 'loses' },
  {
    message: 'Disconnected from leader (with address: {address}). Was connected for {ms}ms. Sync state: {}',
    text: 'had followed its leader for {ms} ms',
  },
  { message: 'Shutdown called. For the reason {why}', text: 'steps down ({why})', shows: 'resigns' },
  { message: 'shutdown Leader! reason: {why}', text: 'steps down ({why})', shows: 'resigns' },
  { message: 'Synchronously closing socket to learner {sid}.', text: '', shows: 'dismisses' },
  {
    message: '******* GOODBYE {address} ********',
    text: 'closes its connection to the follower or observer at {address}',
    shows: 'dismisses',
  },
];

const lifetime: readonly LogPattern[] = [
  { message: 'Reading configuration from: {file}', text: '', state: 'started' },
  { message: 'Either no config or no quorum defined in config{}', text: '', state: 'started' },
  { message: 'Starting quorum peer{}', text: 'starts', state: 'started' },
  { message: 'Reading snapshot {file}', text: 'reads {file}' },
  {
    message: 'Snapshot loaded in {ms} ms, highest zxid is {zxid}, digest is {}',
    text: 'has loaded its data through {zxid}',
    shows: 'loads',
  },
  { message: 'Exiting JVM with code {code}', text: 'exits with code {code}', state: 'stopped' },
  { message: 'Creating new log file: {file}', text: '', shows: 'loads' },
  { message: 'Snapshotting: {zxid} to {file}', text: '', shows: 'loads' },
];

const sessions: readonly LogPattern[] = [
  {
    message: 'Committing global session {session}',
    text: 'commits new session {session}',
    isShared: true,
    shows: 'opens',
  },
  {
    message: 'Submitting global closeSession request for session {session}',
    text: 'asks to close session {session}',
    shows: 'drops',
  },
  {
    message: 'Invalid session {session} for client {address}, probably expired',
    text: 'tells {address} that session {session} has expired',
    shows: 'rejects',
  },
  { message: 'Client attempting to renew session {session} at {address}', text: '', shows: 'asks' },
  { message: 'Revalidating client: {session}', text: 'takes over session {session}', shows: 'serves' },
  {
    message:
      'Unable to read additional data from client, it probably closed the socket: address = {address}, session = {session}',
    text: '',
    shows: 'drops',
  },
  { message: 'Unable to read additional data from client sessionid {session}, {}', text: '', shows: 'drops' },
  { message: 'Closed socket connection for client {address} which had sessionid {session}', text: '', shows: 'drops' },
  {
    message: 'Established session {session} with negotiated timeout {ms} for client {address}',
    text: 'serves session {session} for {address} (timeout {ms} ms)',
    shows: 'serves',
  },
  { message: 'Processed session termination for sessionid: {session}', text: 'closes session {session}' },
];

const client: readonly LogPattern[] = [
  {
    message: 'Initiating client connection, connectString={servers} sessionTimeout={timeout} {}',
    text: 'starts with connect string {servers} and asks for a timeout of {timeout} ms',
  },
  { message: 'Opening socket connection to server {}', text: '' },
  { message: 'Socket connection established{}', text: '' },
  {
    message:
      'Session establishment complete on server {address}, session{}id = {session}, negotiated timeout = {timeout}',
    text: 'is connected to {address} with session {session} (timeout {timeout} ms)',
  },
  { message: 'Session: {session} closed', text: 'closes session {session}' },
  { message: 'State change: {state}', text: 'is now {state}, according to Curator' },
  { message: 'zookeeper state changed ({state})', text: 'is now {state}, according to ZkClient' },
];

export const LOG_PATTERNS: readonly LogPattern[] = [
  ...election,
  ...synchronization,
  ...loss,
  ...lifetime,
  ...sessions.map((pattern) => ({ ...pattern, isRoutine: true })),
  { message: 'Expiring session {session}, timeout of {}', text: '', shows: 'expires' },
  ...client.map((pattern) => ({ ...pattern, isClient: true })),
];
