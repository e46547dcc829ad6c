/**
 * I-PREM: the facts that Zablab's own fixes rely on are true. Each is the premise of a decision's `@safe` comment, and
 * is checked only while every server has that fix. A false premise may need several more faults to do harm, which a
 * hunt would rarely draw.
 *
 * Not checked with real clients or imported data, or once a disk has lost data or the members were edited by hand.
 * Exercised by a new leader.
 */

import { endangersDurability } from '../../actions/catalog.ts';
import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import type { ZabContext } from '../../zookeeper/zab/context.ts';
import type { ZabDecisions } from '../../zookeeper/zab/decisions.ts';
import { FIXED_BROADCAST } from '../../zookeeper/zab/decisions/broadcast.ts';
import { FIXED_STORAGE } from '../../zookeeper/zab/decisions/storage.ts';
import { FIXED_SYNC } from '../../zookeeper/zab/decisions/sync.ts';
import {
  CONFIG_FILES,
  currentConfig,
  lastSeenConfig,
  nextConfig,
  readConfigFile,
} from '../../zookeeper/zab/quorum-config.ts';
import type { QuorumVerifier } from '../../zookeeper/zab/quorum-verifier.ts';
import { sealedSnapshots } from '../../zookeeper/zab/snapshot-file.ts';
import { oldestInMemory, readLogForSync } from '../../zookeeper/zab/sync-follower.ts';
import { hasRecord } from '../../zookeeper/zab/txn-log.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin, WorldReader } from '../fact.ts';
import {
  absorbCommittedTail,
  appendAppliedTxn,
  copyAppliedHistory,
  countCommittedUpTo,
  isSameHistory,
  lastAppliedZxid,
} from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState } from '../ghost/ghost.ts';
import { snapshotHistory } from '../ghost/update.ts';
import { defineInvariant } from '../property.ts';

/** For each kind of violation, whether a server has the fix that relies on its premise. */
const FIXES = {
  'uninformed-quorum': (zab) => !zab.nonVoterRejectsShorterLog,
  'skipped-config': (zab) => !zab.skipsPendingConfig,
  'forgotten-config': (zab) => !zab.skipsPendingConfig,
  'unsaved-config': (zab) => !zab.votesWithUnsavedConfig,
  'unproven-log': (zab) => !zab.readsLogAcrossHoles,
  'cut-committed': (zab) => !zab.cutsWhatWasAcked,
  'cut-acked': (zab) => !zab.cutsWhatWasAcked,
  'unsaved-history': savesAckedHistory,
} as const satisfies Record<string, (zab: ZabDecisions) => boolean>;

/**
 * No single fix puts a learner's history on its disk. It takes the rules for storage, for synchronization, and for
 * flushing the log.
 */
const SAVING_RULES: Partial<ZabDecisions> = {
  ...FIXED_STORAGE,
  ...FIXED_SYNC,
  flushPlan: FIXED_BROADCAST.flushPlan,
  learnerShutdownPlan: FIXED_BROADCAST.learnerShutdownPlan,
  leaderShutdownPlan: FIXED_BROADCAST.leaderShutdownPlan,
};

interface BrokenPremise {
  readonly kind: keyof typeof FIXES;
  /** A transaction, or a configuration's version. */
  readonly zxid: Zxid;
}

interface Finding {
  readonly property: 'I-PREM';
  readonly kind: BrokenPremise['kind'];
  readonly operands: { readonly sid: number; readonly zxid: Zxid };
}

interface Memory {
  /** The voters before the newest configuration, until a quorum of the new ones has saved it. */
  oldVoters: QuorumVerifier | null;
  isExcused: boolean;
}

/** The server that emitted a note. */
interface Subject {
  readonly ghost: GhostState;
  readonly reader: WorldReader;
  readonly ctx: ZabContext;
}

export const fixPremisesInvariant = defineInvariant({
  id: 'I-PREM',
  isOptional: true,
  isHunted: true,
  statement: "servers never reach a state that Zablab's own fixes assume to be impossible",
  exercisedBy: 'a leader is established',
  memory: {
    make: (): Memory => ({ oldVoters: null, isExcused: false }),
    copy: (memory) => ({ ...memory }),
    key: (memory) => memory,
  },
  types: [
    'acted',
    'disk-wiped',
    'members-given',
    'config-activated',
    'config-seen',
    'committed',
    'established',
    'learner-acked-newleader',
    'logged',
    'serving',
    'truncated',
  ],
  onNote: checkNote,
  sentence,
});

function checkNote(
  { ghost, counts }: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  memory: Memory,
): Finding | null {
  const losesData =
    note.type === 'disk-wiped' || (note.type === 'acted' && note.applied && endangersDurability(note.action));
  memory.isExcused ||= losesData || note.type === 'members-given' || ghost.hasOutside || ghost.startsWithData;

  const { reader } = ghost;
  const server = ghost.servers[node];
  if (memory.isExcused || reader === null || server === undefined) return null;

  if (note.type === 'established') counts['I-PREM'] += 1;

  const broken = findBrokenPremise({ ghost, reader, ctx: reader.contextOf(node) }, note, memory);
  if (broken === null) return null;

  // Reading a decision counts as consulting it, so that's left until it matters.
  const hasFix = ghost.servers.every(
    (each) => each === undefined || FIXES[broken.kind](reader.contextOf(each.node).decide.zab),
  );
  return hasFix ? { property: 'I-PREM', kind: broken.kind, operands: { sid: server.sid, zxid: broken.zxid } } : null;
}

function findBrokenPremise(subject: Subject, note: EventNote, memory: Memory): BrokenPremise | null {
  const { ghost, reader, ctx } = subject;
  switch (note.type) {
    case 'config-activated':
      if (note.version > ghost.config.version) memory.oldVoters = ghost.config.verifier;
      return null;
    case 'committed':
      return checkOldQuorum(subject, note.acks, memory);
    case 'established':
      return checkOldQuorum(subject, reader.newLeaderAcks(ctx.node), memory);
    case 'config-seen':
      return checkPendingConfig(ctx, note.version);
    case 'learner-acked-newleader':
      return checkAckedHistory(subject);
    case 'logged':
      return checkSavedConfig(ctx, note.zxid);
    case 'serving':
      return note.serving && ghost.servers[ctx.node]?.state === 'LEADING' ? checkLogOnDisk(subject) : null;
    case 'truncated':
      return checkCountedAcks(subject, note.zxid) ?? checkLastCommit(subject, memory);
    default:
      return null;
  }
}

function listSids({ servers }: GhostState, isWanted: (node: number) => boolean): number[] {
  return servers.flatMap((server) => (server !== undefined && isWanted(server.node) ? [server.sid] : []));
}

/**
 * Until a quorum of the new voters has saved their configuration, servers that lack it can elect a leader. Only the old
 * voters bind that one.
 */
function checkOldQuorum(
  { ghost, reader, ctx }: Subject,
  acks: readonly number[],
  memory: Memory,
): BrokenPremise | null {
  const { version, verifier } = ghost.config;
  if (memory.oldVoters === null || currentConfig(ctx).version !== version) return null;

  const hasSaved = (node: number): boolean =>
    (readConfigFile(reader.contextOf(node), 'zoo.cfg.dynamic')?.version ?? 0) >= version;
  if (formsQuorum(verifier, listSids(ghost, hasSaved))) memory.oldVoters = null;
  return memory.oldVoters === null || formsQuorum(memory.oldVoters, acks)
    ? null
    : { kind: 'uninformed-quorum', zxid: version };
}

/**
 * A new pending configuration follows the one in force, and doesn't replace a later one that a restart would replay
 * from the log.
 */
function checkPendingConfig(ctx: ZabContext, version: Zxid): BrokenPremise | null {
  const inForce = currentConfig(ctx).version;
  if ((nextConfig(ctx)?.follows ?? 0) > inForce) return { kind: 'skipped-config', zxid: version };

  const replaced = readConfigFile(ctx, 'zoo.cfg.dynamic.next')?.version ?? 0;
  const replayedAfter = sealedSnapshots(ctx).sealed[0]?.zxid ?? 0;
  const isForgotten = replaced > Math.max(version, inForce, replayedAfter) && hasRecord(ctx, replaced);
  return isForgotten ? { kind: 'forgotten-config', zxid: replaced } : null;
}

/** A server that logs a reconfiguration, or a later write, must still know that configuration after a restart. */
function checkSavedConfig(ctx: ZabContext, logged: Zxid): BrokenPremise | null {
  if (!ctx.config.reconfigEnabled) return null;

  const { version } = lastSeenConfig(ctx);
  const saved = Math.max(...CONFIG_FILES.map((file) => readConfigFile(ctx, file)?.version ?? 0));
  return saved < version && version <= logged ? { kind: 'unsaved-config', zxid: version } : null;
}

/**
 * If a new leader's log on disk reaches its committedLog, a learner may be sent any part of it, so all of it must be
 * the committed history.
 */
function checkLogOnDisk({ ghost: { committed }, ctx }: Subject): BrokenPremise | null {
  const oldest = oldestInMemory(ctx);
  const offered = (readLogForSync(ctx, 0, true)?.txns ?? []).filter(({ zxid }) => zxid <= oldest);
  if (offered.at(-1)?.zxid !== oldest) return null;

  const first = countCommittedUpTo(committed, oldest) - offered.length;
  const wrong = offered.findLast(({ zxid }, i) => first + i < 0 || itemAt(committed, first + i)?.zxid !== zxid);
  return wrong === undefined ? null : { kind: 'unproven-log', zxid: wrong.zxid };
}

/** The leader that asked for a truncation must not count this server's acks of what it has removed. */
function checkCountedAcks({ ghost, reader, ctx }: Subject, keptThrough: Zxid): BrokenPremise | null {
  const { leader: sid, newEpoch } = peek(ctx.parts, ctx.refs.learner);
  const leader = ghost.servers.find((server) => server?.sid === sid && server.up && server.ledEpoch === newEpoch);
  if (leader?.state !== 'LEADING') return null;

  const { outstandingProposals } = peek(ctx.parts, reader.contextOf(leader.node).refs.leader);
  const counted = outstandingProposals.find(({ txn, acks }) => txn.zxid > keptThrough && acks.includes(ctx.config.sid));
  return counted === undefined ? null : { kind: 'cut-acked', zxid: counted.txn.zxid };
}

function checkLastCommit({ ghost, reader, ctx }: Subject, { oldVoters }: Memory): BrokenPremise | null {
  const { committed, config } = ghost;
  if (committed.length === 0 || !ctx.config.forceSync) return null;

  const zxid = itemAt(committed, committed.length - 1)?.zxid ?? 0;
  const holders = listSids(ghost, (node) => reader.lastDurable(node) >= zxid);
  const isSafe = formsQuorum(config.verifier, holders) && (oldVoters === null || formsQuorum(oldVoters, holders));
  return isSafe || holders.includes(ctx.config.sid) ? null : { kind: 'cut-committed', zxid };
}

/** When a learner acks NEWLEADER, its durable files alone must rebuild the history that it acks. */
function checkAckedHistory({ ghost, reader, ctx }: Subject): BrokenPremise | null {
  const server = ghost.servers[ctx.node];
  const isReal = reader.spec.servers[ctx.node]?.isReal === true;
  if (server === undefined || isReal || !ctx.config.forceSync) return null;

  const acked = copyAppliedHistory(server.line);
  absorbCommittedTail(acked, ghost.committed);
  const recovered = reader.recoverDurable(ctx.node);
  if (recovered !== null) {
    const rebuilt = snapshotHistory(ghost, server, recovered.snapshot);
    for (const txn of recovered.replayed) appendAppliedTxn(rebuilt, txn, ghost.committed);
    if (isSameHistory(rebuilt, acked)) return null;
  }

  // These bugs break the promises of a disk, or of a snapshot's name.
  const { kernel, server: rules } = reader.spec.decisions;
  if (!kernel.fsyncIsDurable || rules.advancesZxidBeforeApply || rules.multiAdvancesZxidPerSubop) return null;
  return { kind: 'unsaved-history', zxid: lastAppliedZxid(acked, ghost.committed) };
}

/** Tools wrap the rules that are functions, so those are compared by their answers. */
function savesAckedHistory(zab: ZabDecisions): boolean {
  const values = Object.entries(SAVING_RULES).filter(([, fixed]) => typeof fixed !== 'function');
  const hasValues = values.every(([name, fixed]) => String(Reflect.get(zab, name)) === String(fixed));
  return hasValues && zab.truncationKeeps(1) === 1 && zab.needsSnapshotAfter('SNAP') && zab.needsSnapshotAfter('TRUNC');
}

function sentence({ kind, operands }: Finding, w: NameLookup): string {
  const server = w.server(operands.sid);
  const zxid = w.zxid(operands.zxid);
  return {
    'uninformed-quorum': `${server} committed without a quorum of the old voters, before a quorum of the new ones had saved configuration ${zxid}`,
    'skipped-config': `${server} recorded configuration ${zxid} as pending before it had activated the previous one`,
    'forgotten-config': `${server} forgot pending configuration ${zxid}, although its log still has it`,
    'unsaved-config': `${server} went on logging under configuration ${zxid}, which it hadn't saved`,
    'unproven-log': `${server} trusts its log on disk to synchronize learners, but that log departs from the committed history at ${zxid}`,
    'cut-committed': `after ${server} truncated its log, committed transaction ${zxid} was no longer on a quorum of disks`,
    'cut-acked': `${server} truncated ${zxid} although its leader still counted its ack`,
    'unsaved-history': `${server} acked NEWLEADER with a history through ${zxid}, but wouldn't recover that history after a power loss`,
  }[kind];
}
