/** Steps about how a server got its data: synchronization, truncation, snapshots, and recovery. */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import { counterOf } from '../../base/zxid.ts';
import { nodeOfSid } from '../../ensemble/views.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { stepPosition, STEP_WEIGHTS, zxidRangeText, type StepCandidate } from './candidate.ts';
import { isCleared } from './cleared-faults.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import { notesOfType, latestNote, type RecordedNoteOf } from './history.ts';

/** Invariants about what a server has on disk or in memory, as opposed to what it tells clients. */
const DATA_INVARIANTS: readonly string[] = [
  'I-AGR',
  'I-CFG',
  'I-CODE',
  'I-DIG',
  'I-INT',
  'I-LOG',
  'I-PO',
  'I-REC',
  'I-TREE',
  'I-UNC',
];

const DISK_FAILURES_MAX = 2;

/** `buggy` is the node of the server that hit the bug, or -1. */
export function storageSteps(evidence: ViolationEvidence, buggy: number): StepCandidate[] {
  const [server = -1] = evidence.servers;
  const weight = DATA_INVARIANTS.includes(evidence.violation.property) ? STEP_WEIGHTS.cause : STEP_WEIGHTS.related;
  const truncated = truncationSteps(evidence);
  const synced = unique([server, buggy]).flatMap((node) =>
    syncSteps(evidence, node, node === server ? weight : STEP_WEIGHTS.related),
  );
  return [
    ...truncated,
    ...synced.filter(
      ({ servers = [], event }) => !truncated.some((each) => each.node === servers[1] && each.event > event),
    ),
    ...discardSteps(evidence, server),
    ...recoverySteps(evidence, server, weight),
    ...purgeSteps(evidence, server),
    ...diskFailureSteps(evidence, [...evidence.servers, buggy]),
  ];
}

/**
 * A disk fault does nothing until an operation fails, so this returns the first that failed after each of the latest
 * such faults.
 */
function diskFailureSteps(evidence: ViolationEvidence, concerned: readonly number[]): StepCandidate[] {
  const { history, names } = evidence;
  const faults = notesOfType(history, 'acted').filter(({ note }) => note.action.type === 'disk');
  const firsts = new Map<number, RecordedNoteOf<'disk-failed'>>();
  for (const failure of notesOfType(history, 'disk-failed')) {
    const fault = faults.findLast(
      ({ event, note: { action } }) => event < failure.event && 'node' in action && action.node === failure.node,
    );
    if (fault !== undefined && !firsts.has(fault.event)) firsts.set(fault.event, failure);
  }

  const needed = [...firsts].flatMap(([event, failure]) => (isCleared(evidence, { events: [event] }) ? [] : failure));
  return needed.slice(-DISK_FAILURES_MAX).map((failure) => ({
    ...stepPosition(failure),
    kind: 'fault',
    weight: concerned.includes(failure.node) ? STEP_WEIGHTS.direct : STEP_WEIGHTS.related + 1,
    title: `${names.node(failure.node)} ${describeNote(failure.note, names)}`,
    sentences: [],
    servers: [failure.node],
  }));
}

function latestSync(
  { history, ensemble }: ViolationEvidence,
  node: number,
  upTo = Infinity,
): RecordedNoteOf<'sync-plan'> | undefined {
  return notesOfType(history, 'sync-plan').findLast(
    ({ event, note }) => event <= upTo && nodeOfSid(ensemble, note.sid) === node,
  );
}

/** Returns a step for the synchronization at which a server gave up the transaction that later came back. */
function discardSteps(evidence: ViolationEvidence, node: number): StepCandidate[] {
  const { history, names, violation } = evidence;
  if (violation.kind !== 'resurfaced') return [];

  const { zxid, epoch } = violation.operands;
  const joined = notesOfType(history, 'current-epoch').find((each) => each.node === node && each.note.epoch === epoch);
  const elected = joined && latestNote(history, 'elected', node, joined.event);
  if (joined === undefined || elected === undefined) return [];

  // A server that led the epoch was never synchronized with it.
  const outcome = `${names.node(node)} joins epoch ${epoch} without ${names.zxid(zxid)}`;
  return syncSteps(evidence, node, STEP_WEIGHTS.subject, joined.event)
    .filter(({ event }) => event > elected.event)
    .map((step) => ({ ...step, title: `${step.title}, and ${outcome}`, until: joined.event, zxids: [zxid] }));
}

function syncSteps(evidence: ViolationEvidence, node: number, weight: number, upTo = Infinity): StepCandidate[] {
  const { names } = evidence;
  const sync = latestSync(evidence, node, upTo);
  if (sync === undefined) return [];

  const { mode, proposals, peerLastZxid, lastProcessedZxid, zxid } = sync.note;
  const leader = names.node(sync.node);
  const learner = names.node(node);
  const isEmpty = mode === 'DIFF' && proposals === 0;
  const how = {
    DIFF: isEmpty ? 'an empty DIFF' : `a DIFF of ${pluralize(proposals, 'transaction')}`,
    TRUNC: `a TRUNC to ${names.zxid(zxid)}`,
    SNAP: 'a snapshot',
  }[mode];

  const isAtStart = isEmpty && counterOf(lastProcessedZxid) === 0 && !sync.note.withData;
  const leaderAt = counterOf(lastProcessedZxid) === 0 ? '' : `, and ${leader} is at ${names.zxid(lastProcessedZxid)}`;
  return [
    {
      ...stepPosition(sync),
      kind: 'sync',
      weight: isAtStart || (isEmpty && weight < STEP_WEIGHTS.cause) ? STEP_WEIGHTS.background - 1 : weight,
      title: `${leader} sends ${learner} ${how}`,
      sentences: [
        `${learner} joins ${peerLastZxid <= 0 ? 'with no data' : `at ${names.zxid(peerLastZxid)}`}${leaderAt}.`,
      ],
      servers: [sync.node, node],
      callouts: [{ node, text: `Was sent ${how}` }],
    },
  ];
}

/**
 * The latest truncation that removed one of the violation's transactions, or else the latest one on the server at
 * fault.
 */
function truncationSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { history, names, zxids, servers } = evidence;
  const direct = notesOfType(history, 'truncated').findLast(({ log }) =>
    log?.lost.some((zxid) => zxids.includes(zxid)),
  );
  const cut = direct ?? latestNote(history, 'truncated', servers[0] ?? -1);
  const lost = cut?.log?.lost ?? [];
  if (cut === undefined || lost.length === 0) return [];

  const sync = latestSync(evidence, cut.node, cut.event);
  const who = names.node(cut.node);
  const what = zxidRangeText(lost, names);
  const leader = sync?.note.mode === 'TRUNC' ? names.node(sync.node) : null;
  return [
    {
      ...stepPosition(cut),
      kind: 'sync',
      weight: direct === undefined ? STEP_WEIGHTS.related : STEP_WEIGHTS.direct,
      title: `${who} truncates ${what}`,
      sentences:
        sync?.note.mode === 'TRUNC'
          ? [`${names.node(sync.node)} tells it to discard everything after ${names.zxid(sync.note.zxid)}.`]
          : [],
      servers: [cut.node],
      zxids: lost.slice(0, 10),
      callouts: [{ node: cut.node, text: `Truncated ${what}${leader === null ? '' : `, as ${leader} told it to`}` }],
    },
  ];
}

/**
 * The latest purge on any server that deleted something it meant to keep, or else the latest purge on a server that
 * can't start.
 */
function purgeSteps(evidence: ViolationEvidence, server: number): StepCandidate[] {
  const { history, violation } = evidence;
  const steps = notesOfType(history, 'purged').map((purge) => purgeStep(evidence, purge));
  const harmful = steps.filter(({ weight }) => weight === STEP_WEIGHTS.direct);
  const own = (among: readonly StepCandidate[]): StepCandidate | undefined =>
    among.findLast(({ node }) => node === server);
  const chosen = own(harmful) ?? harmful.at(-1) ?? (violation.property === 'I-BOOT' ? own(steps) : undefined);
  return chosen === undefined ? [] : [chosen];
}

function purgeStep({ history, names }: ViolationEvidence, purge: RecordedNoteOf<'purged'>): StepCandidate {
  const { node, event, note } = purge;
  // A crash can cut a purge short, so its count of files doesn't say where its deletions end.
  const end =
    notesOfType(history, 'purged').find((each) => each.node === node && each.event > event)?.event ?? Infinity;
  const deleted = history.purged
    .filter((each) => each.node === node && each.event >= event && each.event < end)
    .slice(0, note.files);
  const kept = names.zxid(note.zxid);
  const needed = deleted.flatMap(({ file, zxids }) => {
    const newer = zxids.filter((zxid) => zxid > note.zxid);
    const [kind, start = ''] = file.split('.');
    if (kind === 'snapshot') return Number.parseInt(start, 16) >= note.zxid ? [file] : [];
    return newer.length === 0 ? [] : [`${file} (with ${zxidRangeText(newer, names)})`];
  });

  const sentence =
    needed.length === 0
      ? `The oldest snapshot that it keeps is ${kept}.`
      : `Recovery needs snapshot ${kept} and everything after it, but the purge deletes ${joinWithAnd(needed)}.`;

  return {
    ...stepPosition(purge),
    kind: 'recovery',
    servers: [node],
    weight: needed.length === 0 ? STEP_WEIGHTS.related : STEP_WEIGHTS.direct,
    title: `${names.node(node)} purges ${pluralize(note.files, needed.length === 0 ? 'old file' : 'file')}`,
    sentences: [sentence],
  };
}

/** Returns steps for the server's latest recovery from disk and for the snapshot that it loaded. */
function recoverySteps(evidence: ViolationEvidence, node: number, weight: number): StepCandidate[] {
  const { history, names, violation } = evidence;
  const load = latestNote(history, 'recovered', node);
  const who = names.node(node);
  const about = { kind: 'recovery', servers: [node] } as const;
  const steps: StepCandidate[] = [];
  if (load === undefined || latestNote(history, 'node-down', node, load.event) === undefined) return steps;

  const { snapshot, replayed, lastProcessedZxid, skippedSnapshots } = load.note;
  const loads = snapshot <= 0 ? 'It replays' : `It loads snapshot ${names.zxid(snapshot)} and replays`;
  const skips = skippedSnapshots === 0 ? [] : [`It skips ${pluralize(skippedSnapshots, 'snapshot')}.`];
  steps.push({
    ...about,
    ...stepPosition(load),
    weight: Math.min(weight, STEP_WEIGHTS.related) - 1,
    title: `${who} loads ${lastProcessedZxid <= 0 ? 'an empty database' : `its data through ${names.zxid(lastProcessedZxid)}`} from disk`,
    sentences:
      lastProcessedZxid <= 0 ? skips : [...skips, `${loads} ${pluralize(replayed, 'transaction')} from its log.`],
  });

  const saved = notesOfType(history, 'snapshot-done').findLast(
    (each) => each.node === node && each.note.zxid === snapshot && each.event < load.event,
  );
  if (saved !== undefined && snapshot > 0) {
    const title = `${who} saves snapshot ${names.zxid(snapshot)}`;
    const sentences = [`${who} will load this snapshot later.`];
    steps.push({
      ...about,
      ...stepPosition(saved),
      weight: violation.event === load.event && violation.property !== 'I-BOOT' ? weight : STEP_WEIGHTS.background,
      title,
      sentences,
    });
  }

  return steps;
}
