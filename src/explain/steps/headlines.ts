/** The headline of each kind of violation, the transactions that it concerns, and the labels of its marks. */

import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { PropertyId, ViolationFor } from '../../properties/catalog.ts';

/** Labels that describe what's wrong, derived only from the invariant and the kind of violation. */
export interface ViolationLabels {
  readonly headline: string;
  /** Transactions that matter, the most important first. */
  readonly zxids?: readonly Zxid[];
  /** What's wrong with the server's record of the first of `zxids`: "missing", or a label for another problem. */
  readonly record?: string;
  /** What's wrong with the znode. */
  readonly znode?: string;
  /** What's wrong with the servers, or with the client if the violation names one. */
  readonly node?: string;
}

export const MISSING_TXN_LABEL = 'missing';
export const FAILED_START_LABELS: ViolationLabels = { headline: "A server can't restart", node: "can't start" };

const APPLICATION_HEADLINES: Readonly<Record<ViolationFor<'I-APP'>['kind'], string>> = {
  assertion: 'The application failed an assertion',
  exception: "The application didn't handle an error",
  rejection: "The application didn't handle a rejected promise",
  limit: "A program reached a limit of Zablab's sandbox",
  always: 'The application broke its own rule',
  'never-held': "The application's rule never held",
  eventually: 'The application ended in the wrong state',
  failing: 'Requests still failed after the faults ended',
  stuck: 'The application got stuck',
};

const LABELS_BY_INVARIANT: { readonly [Id in PropertyId]: (violation: ViolationFor<Id>) => ViolationLabels } = {
  'I-APP': ({ kind }) => ({ headline: APPLICATION_HEADLINES[kind], node: kind === 'stuck' ? 'stuck' : 'failed' }),
  'I-LEAD': ({ kind }) => ({
    headline: kind === 'two-leaders' ? 'Two servers led the same epoch' : 'A server led the same epoch twice',
    node: kind === 'two-leaders' ? 'same epoch' : 'epoch reused',
  }),
  'I-INT': ({ kind, operands }) => ({
    headline: 'A server applied a transaction that was never proposed',
    zxids: [operands.zxid],
    record: kind === 'never-broadcast' ? 'never proposed' : 'not as proposed',
  }),
  'I-AGR': ({ kind, operands: { zxid, expected } }) =>
    kind === 'order' && zxid > expected
      ? { headline: 'A server skipped a committed transaction', zxids: [expected, zxid], record: MISSING_TXN_LABEL }
      : { headline: 'A server diverged from the committed history', zxids: [zxid, expected], record: 'diverged' },
  'I-LOSS': ({ kind, operands }) => ({
    headline: {
      lost: 'A committed write was lost',
      'seen-lost': 'A write that a client saw was lost',
      stray: 'A new leader has a stray transaction',
      'not-prefix': 'Two leaders have conflicting histories',
      'committed-too-late': 'An old leader committed a write that was already lost',
    }[kind],
    zxids: [operands.zxid],
    record:
      kind === 'lost' || kind === 'seen-lost' ? MISSING_TXN_LABEL : kind === 'stray' ? 'stray' : 'not in later epoch',
  }),
  'I-UNC': ({ operands }) => ({
    headline: 'A client saw an uncommitted write',
    zxids: [operands.uncommitted],
    record: 'not committed',
  }),
  'I-PO': primaryOrderLabels,
  'I-LOG': ({ kind, operands: { zxid, last, expected } }) => {
    if (kind === 'hole') return { headline: 'A log has a gap', zxids: [expected], record: MISSING_TXN_LABEL };
    if (kind === 'extra') {
      return { headline: "A log has a transaction that doesn't belong there", zxids: [last], record: "doesn't belong" };
    }
    if (zxid === last) {
      return { headline: 'A server logged a transaction twice', zxids: [zxid], record: 'logged twice' };
    }
    return { headline: 'A log is out of order', zxids: [zxid], record: 'out of order' };
  },
  'I-DIG': ({ operands }) => ({
    headline: "A server's tree differs from the leader's",
    zxids: [operands.zxid],
    record: 'wrong digest',
  }),
  'I-REC': recoveryLabels,
  'I-TREE': (found) => ({
    headline: found.kind === 'number-taken' ? 'A sequence number was used twice' : "A server's tree is inconsistent",
    zxids: 'zxid' in found.operands ? [found.operands.zxid] : [],
    znode: {
      'no-parent': 'has no parent',
      unlisted: 'not listed',
      'no-node': 'listed, but gone',
      orphaned: 'had children',
      'number-taken': 'number reused',
    }[found.kind],
  }),
  'I-CODE': (found) =>
    found.kind === 'served-before-history'
      ? {
          headline: 'A follower served clients before it caught up',
          zxids: [found.operands.missing],
          record: MISSING_TXN_LABEL,
        }
      : {
          headline: impossibleStateHeadline(found.kind, found.operands.why),
          zxids: [found.operands.zxid, found.operands.expected],
          node: 'internal error',
        },
  'I-FIFO': (found) => ({
    headline: "A client's requests ran out of order",
    zxids: found.kind === 'effects' ? [found.operands.zxid] : [],
    node: 'out of order',
  }),
  'I-MONO': ({ operands }) => ({ headline: 'A client went back in time', zxids: [operands.last], node: 'stale reply' }),
  'I-WORD': ({ operands }) => ({
    headline: 'A client saw a change before its watch event',
    zxids: [operands.changed],
    znode: 'event came late',
    node: 'event came late',
  }),
  'I-WLOST': ({ operands }) => ({
    headline: 'A watch event was lost',
    zxids: [operands.changed],
    znode: 'event lost',
    node: 'got no event',
  }),
  'I-EPH': ephemeralLabels,
  'I-SESS': sessionLabels,
  'I-EXP': () => ({ headline: "A connected client's session expired", node: 'expired' }),
  'I-CFG': (found) => ({
    headline:
      found.kind === 'without-quorum'
        ? 'A reconfig was committed without both quorums'
        : 'A server uses the wrong configuration',
    zxids: ['zxid' in found.operands ? found.operands.zxid : found.operands.version],
    ...(found.kind === 'without-quorum' ? { record: 'no quorum' } : { node: 'wrong configuration' }),
  }),
  'I-BOOT': ({ operands }) => ({
    ...FAILED_START_LABELS,
    ...(operands.why === 'log-without-snapshot' && { node: 'no snapshot' }),
  }),
  'I-LIVE': livenessLabels,
  'I-MUTEX': (found) =>
    found.kind === 'two-holders'
      ? { headline: 'Two clients hold the same lock', znode: 'two holders', node: 'holds the lock' }
      : {
          headline: 'A client wrote after losing its lock',
          zxids: [found.operands.lost, found.operands.zxid],
          znode: 'written without lock',
          node: 'lost its lock',
        },
  'I-RECIPE': ({ kind }) =>
    ({
      'two-leaders': { headline: 'Two clients won the same election', znode: 'two leaders', node: 'leads' },
      'taken-twice': { headline: 'A queue item was taken twice', znode: 'taken twice', node: 'took the item' },
      'left-early': { headline: 'A client left a barrier too early', znode: 'left early' },
      'two-nodes': { headline: 'One call created two znodes', znode: 'duplicate' },
      'woken-in-vain': { headline: 'A waiting client was woken out of turn', node: 'woken out of turn' },
    })[kind],
  'I-LIN': ({ operands }) => ({
    headline: "A client got a reply that isn't linearizable",
    zxids: 'changed' in operands ? [operands.changed] : [],
    znode: 'inconsistent reply',
    node: 'wrong reply',
  }),
  'I-SYNC': ({ operands }) => ({
    headline: 'A read after sync was stale',
    zxids: [operands.other.zxid],
    znode: 'stale read',
    node: 'stale read',
  }),
  'I-DUR': ({ kind, operands }) => {
    if (kind === 'epoch-back') return { headline: 'A server went back to an older epoch', node: 'older epoch' };
    if (kind === 'epoch') return { headline: "A leader's epoch isn't on a quorum of disks", node: 'epoch not durable' };
    return { headline: "A committed write isn't on a quorum of disks", zxids: [operands.zxid], record: 'not durable' };
  },
  'I-REF': referenceLabels,
  'I-CAUSE': ({ kind }) =>
    ({
      'lost-role': { headline: 'A server gave up its role for no reason', node: 'left its role' },
      exit: { headline: 'A server exited for no reason', node: 'exited' },
      'needless-truncation': { headline: 'A needless TRUNC made a healthy server exit', node: 'exited' },
      disconnected: { headline: 'A client was disconnected for no reason', node: 'disconnected' },
      'turned-away': { headline: 'A healthy server turned a client away', node: "can't connect" },
      'gave-up': { headline: 'A client gave up before its timeout', node: 'gave up' },
      'not-connected': { headline: 'A client never got a connection', node: 'not connected' },
      'auth-failed': { headline: 'Valid credentials were rejected', node: 'rejected' },
      expired: { headline: 'A client lost a session that was still alive', node: 'lost its session' },
      'session-changed': { headline: 'A client got a different session than it asked for', node: 'wrong session' },
      refused: { headline: 'A request was refused for no reason', node: 'refused' },
      delayed: { headline: 'A request was delayed for no reason', node: 'kept waiting' },
    })[kind],
  'I-WORK': ({ kind }) =>
    ({
      'lost-role': { headline: 'A server gave up its role in a recovered ensemble', node: 'left its role' },
      disconnected: { headline: 'A recovered ensemble dropped a new session', node: 'disconnected' },
      'turned-away': { headline: 'A recovered ensemble turned a client away', node: "can't connect" },
      expired: { headline: 'A new session expired in a recovered ensemble', node: 'lost its session' },
      unanswered: { headline: "A recovered ensemble didn't answer a request", node: 'kept waiting' },
      refused: { headline: 'A recovered ensemble refused a request', node: 'refused' },
      spinning: { headline: 'A thread is spinning' },
      leftover: { headline: "Something wasn't cleaned up", node: 'not cleaned up' },
      statistics: { headline: 'A server reports wrong statistics', node: 'wrong statistics' },
      'needless-ping': { headline: 'A client pings too often', node: 'pings too often' },
      'recipe-failed': { headline: 'A recipe failed for no reason', node: 'failed' },
      'recipe-succeeded': { headline: 'A recipe reported success too early', node: 'returned early' },
      'recipe-hangs': { headline: 'A recipe hangs', node: 'kept waiting' },
    })[kind],
  'I-STUCK': ({ kind }) =>
    ({
      unanswered: { headline: 'A request hangs although a quorum is intact', node: 'kept waiting' },
      'locked-out': { headline: "A server can't join an intact quorum", node: 'locked out' },
      'no-leader': { headline: 'An intact quorum elects no leader', node: 'no leader' },
    })[kind],
  'I-TIME': ({ kind }) =>
    ({
      'early-drop': { headline: 'A leader gave up on a learner too early', node: 'timed out early' },
      'early-ack-timeout': { headline: 'A leader dropped a follower that was acking in time', node: 'timed out early' },
      'early-step-down': { headline: 'A leader stepped down although it had a quorum', node: 'stepped down early' },
      'late-drop': { headline: 'A leader kept a follower that had stopped acking', node: 'missed a timeout' },
    })[kind],
  'I-LEASE': ({ kind }) =>
    ({
      'early-expiry': { headline: 'A session expired too early', node: 'early expiry' },
      'late-expiry': { headline: 'A session outlived its timeout', node: 'late expiry' },
      'served-after-end': { headline: 'A server kept serving an ended session', node: 'still connected' },
      'late-ping': { headline: 'A client pinged too late', node: 'pinged late' },
      'late-disconnect': { headline: 'A client stayed with a silent server too long', node: 'missed a timeout' },
      'early-disconnect': { headline: 'A client left its server too early', node: 'timed out early' },
      'long-attempt': { headline: 'A client waited too long for one server', node: 'missed a timeout' },
      'session-replaced': { headline: "A client's session was silently replaced", node: 'new session' },
      'expiry-ignored': { headline: "A client ignored its session's expiry", node: 'ignored expiry' },
      'closed-handle': { headline: 'A closed client tried to reconnect', node: 'reconnects' },
    })[kind],
  'I-PREM': ({ kind, operands }) => ({
    headline: {
      'uninformed-quorum': 'A leader relied on voters that lack their configuration',
      'skipped-config': 'A server skipped a configuration',
      'forgotten-config': 'A server forgot a configuration that it had logged',
      'unsaved-config': "A server went on under a configuration that it hadn't saved",
      'unproven-log': "A leader trusts a log that isn't the committed history",
      'cut-committed': 'A truncation left a committed write without a quorum',
      'cut-acked': 'A server truncated a write whose ack still counts',
      'unsaved-history': "A learner acked a history that isn't on its disk",
    }[kind],
    zxids: [operands.zxid],
    node: 'unsafe state',
  }),
  'I-RULE': ruleLabels,
  'I-SPEC': ({ operands: { firing } }) => ({
    headline: 'A server broke a rule of Zab',
    zxids: [firing.zxid],
    node: 'broke a rule',
  }),
};

function ruleLabels(found: ViolationFor<'I-RULE'>): ViolationLabels {
  const harm = {
    'elected-by-minority': { headline: 'An election ended without a quorum', node: 'too few votes' },
    'elected-outdated': { headline: 'An outdated server won an election', node: 'ignored a better vote' },
    'leader-unconfirmed': { headline: 'A server followed an unconfirmed leader', node: 'leader not confirmed' },
    'led-by-old-votes': { headline: 'A server led on stale votes', node: 'stale votes' },
    'leader-ignored': { headline: 'A server ignored a confirmed leader', node: 'still looking' },
    'step-down': { headline: "A leader without a quorum didn't step down", node: 'still leading' },
    'leave-leader': { headline: 'A server kept serving without its leader', node: 'no leader' },
    'read-only': { headline: 'A server never started read-only mode', node: 'not serving' },
    'early-read-only': { headline: 'A server started read-only mode too soon', node: 'read-only' },
    'end-read-only': { headline: 'A server never left read-only mode', node: 'still read-only' },
    'role-after-stop': { headline: 'A server ignored its shutdown', node: 'still running' },
    'catch-up': { headline: 'A server stopped applying transactions', node: 'out of date' },
    snapshot: { headline: 'A server stopped taking snapshots', node: 'no snapshot' },
    'epoch-not-saved': { headline: 'A follower acked an epoch before saving it', node: 'epoch not durable' },
    'history-not-saved': { headline: "A follower acked the leader's history before saving it", record: 'not durable' },
    'no-digest': { headline: 'A server stopped verifying digests', record: 'not verified' },
    'config-unseen': { headline: 'A server ignored a proposed configuration', node: 'old configuration' },
    'two-reconfigs': { headline: 'Two reconfigurations overlapped', record: 'second reconfig' },
    'needless-snapshot': { headline: 'A leader sent a snapshot instead of a DIFF', node: 'needless SNAP' },
    'deaf-client': { headline: "A client didn't notice that its server was gone", node: 'stale connection' },
    'repeated-dial': { headline: 'A client retried a server too soon', node: 'retries too soon' },
    'busy-loop': { headline: 'A thread is spinning' },
    leak: { headline: 'A process leaks threads or sockets', node: 'leaking' },
  }[found.kind];
  return { ...harm, zxids: 'zxid' in found.operands ? [found.operands.zxid] : [] };
}

function impossibleStateHeadline(
  kind: Exclude<ViolationFor<'I-CODE'>['kind'], 'served-before-history'>,
  why: string,
): string {
  if (kind === 'bad-proposal') return 'A follower got a proposal out of order';
  if (kind === 'bad-ack') return "A leader got an ack that it didn't expect";
  if (kind === 'bad-state' || why === 'not-on-toBeApplied') return 'A server hit an internal error';
  return why === 'not-the-next'
    ? 'A leader committed a write out of order'
    : "A server got a commit that it couldn't apply";
}

function primaryOrderLabels(found: ViolationFor<'I-PO'>): ViolationLabels {
  const { zxid } = found.operands;
  switch (found.kind) {
    case 'primary-integrity':
      return { headline: 'A leader proposed before it caught up', zxids: [zxid], record: MISSING_TXN_LABEL };
    case 'skipped': {
      const { last } = found.operands;
      const skipped = epochOf(last) === epochOf(zxid) ? last + 1 : zxid - 1;
      return { headline: 'A server skipped a transaction', zxids: [skipped, zxid], record: MISSING_TXN_LABEL };
    }
    case 'went-back':
    case 'late':
      if (zxid === found.operands.last) {
        return { headline: 'A server applied a transaction twice', zxids: [zxid], record: 'applied twice' };
      }
      return { headline: 'A server applied transactions out of order', zxids: [zxid], record: 'out of order' };
    case 'commit-order':
      return { headline: 'A leader committed out of order', zxids: [zxid - 1, zxid], node: 'out of order' };
    default:
      return { headline: 'A leader proposed the wrong zxid', zxids: [zxid], record: 'wrong zxid' };
  }
}

function recoveryLabels(found: ViolationFor<'I-REC'>): ViolationLabels {
  const { zxid } = found.operands;
  if (found.kind === 'digest') {
    return { headline: 'A server recovered the wrong tree', zxids: [zxid], record: 'wrong digest' };
  }
  if (found.kind === 'resurfaced') {
    return { headline: 'A discarded transaction came back', zxids: [zxid], record: 'came back' };
  }
  return found.kind === 'hole'
    ? { headline: 'Recovery skipped a transaction', zxids: [found.operands.expected], record: MISSING_TXN_LABEL }
    : {
        headline: "Recovery replayed a transaction that doesn't belong",
        zxids: [found.operands.last],
        record: "doesn't belong",
      };
}

function ephemeralLabels({ kind, operands }: ViolationFor<'I-EPH'>): ViolationLabels {
  if (kind === 'taken-along') {
    return {
      headline: 'A znode was deleted when the wrong session ended',
      zxids: [operands.zxid],
      znode: 'wrongly deleted',
    };
  }
  if (kind === 'survives' && operands.isOnlyIndexed === true) {
    return { headline: "A server's index of ephemeral znodes is out of date", node: 'stale index' };
  }
  const zxids = kind === 'survives' ? [] : [operands.zxid, operands.closed];
  return { headline: 'An ephemeral znode outlived its session', zxids, znode: 'session is closed' };
}

function sessionLabels(found: ViolationFor<'I-SESS'>): ViolationLabels {
  switch (found.kind) {
    case 'reused':
      return {
        headline: 'A session ID was used twice',
        zxids: [found.operands.opened, found.operands.zxid],
        node: 'session reused',
      };
    case 'expired-elsewhere':
      return { headline: "A server that isn't the leader expired a session", node: 'not the leader' };
    case 'stale-owner':
      return {
        headline: 'A write took effect after its session had moved',
        zxids: [found.operands.zxid],
        record: 'session had moved',
      };
    case 'write-after-close':
      return {
        headline: 'A write took effect after its session had ended',
        zxids: [found.operands.zxid],
        record: 'session had ended',
      };
    case 'revived':
      return {
        headline: 'A client resumed a session that had ended',
        zxids: [found.operands.closed],
        node: 'session revived',
      };
    default:
      return {
        headline: "A server's session table is wrong",
        node: found.kind === 'missing' ? 'session missing' : 'extra session',
      };
  }
}

function livenessLabels(found: ViolationFor<'I-LIVE'>): ViolationLabels {
  if (found.kind === 'unfinished') {
    return { headline: 'A proposal never commits', zxids: [found.operands.zxid], record: 'never committed' };
  }
  return {
    circling: { headline: 'The election never ends', node: 'keeps voting' },
    'no-leader': { headline: 'The ensemble is stuck without a leader', node: 'no leader' },
    'several-leaders': { headline: 'Several servers keep leading', node: 'still leading' },
    'not-joined': { headline: "A server doesn't join the leader in time", node: 'stuck' },
    unanswered: { headline: 'A request never gets a reply', node: 'no reply' },
    silent: { headline: 'A server stops replying to a client', node: 'no reply' },
  }[found.kind];
}

function referenceLabels(found: ViolationFor<'I-REF'>): ViolationLabels {
  const zxids = 'zxid' in found.operands ? [found.operands.zxid] : [];
  const harm = {
    deleted: { headline: "A leader deleted a client's znode", znode: 'deleted' },
    forgotten: { headline: 'A server restarted without a committed write', znode: 'lost' },
    transaction: { headline: 'A leader committed an invalid transaction', znode: 'invalid change' },
    tree: { headline: "A server's tree differs from the committed history", znode: 'differs' },
    'stale-after-sync': { headline: 'A read after sync was stale', node: 'stale read' },
    untold: { headline: 'A watch event was lost', znode: 'event lost' },
    event: { headline: 'A client got the wrong watch event', znode: 'wrong event' },
    'event-unexplained': {
      headline: 'A client got a watch event without a change',
      znode: 'wrong event',
      node: 'wrong event',
    },
    'event-exposed': { headline: 'A watch event ignored an ACL', znode: 'not readable' },
    'event-withheld': { headline: 'A watch event was withheld for no reason', znode: 'event lost' },
    'never-deleted': { headline: 'An expired znode was never deleted', znode: 'should be deleted' },
    quota: { headline: 'A quota is counted incorrectly', znode: 'wrong count' },
    'expired-early': { headline: 'A session expired too early', node: 'expired' },
    'unasked-close': { headline: "A leader ended a session that it hadn't expired", node: 'ended a session' },
    'never-expired': { headline: 'A session never expired', node: 'never expired' },
    timeout: { headline: 'A session got the wrong timeout', node: 'wrong timeout' },
    watches: { headline: "A client's watches are wrong", znode: 'wrong watches', node: 'wrong watches' },
    command: { headline: 'A command had the wrong outcome', znode: 'wrong outcome', node: 'wrong outcome' },
    request: { headline: "A transaction doesn't match its request", znode: 'not as requested', node: 'wrong outcome' },
    answer: { headline: 'A client got the wrong reply', znode: 'wrong reply', node: 'wrong reply' },
  }[found.kind];
  return { ...harm, zxids };
}

export function violationLabels<Id extends PropertyId>(id: Id, violation: ViolationFor<Id>): ViolationLabels {
  return LABELS_BY_INVARIANT[id](violation);
}
