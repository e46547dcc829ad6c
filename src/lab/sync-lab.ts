/** Lab 3: synchronization. The student decides what a leader sends to a server that was disconnected. */

import { assert } from '../base/assert.ts';
import { epochOf, makeZxid } from '../base/zxid.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import type { DecisionEdit } from '../mutations/mutation.ts';
import { makeFixedEnsemble, type FixedEnsemble } from '../search/strategies/plan.ts';
import { formatCall } from '../text/lab-calls.ts';
import { LAB_TEXT } from '../text/labs.ts';
import type { SyncPlan, SyncInput } from '../zookeeper/zab/sync-plan.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import { invalidAnswerError } from './check-answers.ts';
import { withRandomRuns } from './hidden-settings.ts';
import type { QuestionResult, CodeLab } from './lab.ts';
import type { ModuleExports } from './sandboxed-code.ts';
import { SYNC_SITUATIONS } from './situations/sync.ts';

const COST_POINTS = 20;

export const SYNC_LAB: CodeLab = {
  id: 'sync',
  number: 3,
  title: 'Log synchronization',
  folder: '03-bring-it-up-to-date',
  exports: ['planSync'],
  editsOf: syncEdits,
  compared: (mine, reference, onOther) => ({
    planSync: (question) => {
      const answer = mine.planSync(question);
      const right = reference.planSync(question);
      if (isUnsafe(answer, right)) onOther(() => LAB_TEXT.otherSync(question.peerLastZxid, answer, right));
      else if (answer.mode !== right.mode) onOther(() => LAB_TEXT.needlessSnapshot(question.peerLastZxid, right), true);
      return answer;
    },
  }),
  properties: ['I-LOG', 'I-AGR', 'I-LOSS', 'I-DIG', 'I-BOOT', 'I-LIVE'],
  grounds: withRandomRuns(SYNC_SITUATIONS, [500, 2, 4].map(ensembleSetting)),
  points: { public: 30, hidden: 50 },
  hidden: 'by worst failure',
  countsMessages: false,
  questions: [{ title: 'bytes sent', points: COST_POINTS, mark: ({ code }) => gradeBytesSent(code) }],
};

export function syncEdits(code: ModuleExports): DecisionEdit[] {
  return [{ layer: 'zab', set: 'planSync', to: (question) => studentSyncPlan(code, question) }];
}

/** Converts the student's answer to the form that the protocol expects. */
function studentSyncPlan(code: ModuleExports, question: SyncInput): SyncPlan {
  const { peerLastZxid, lastProcessedZxid, committedLog, forceSnapshotSync, toBeApplied } = question;
  const minCommittedLog = committedLog[0]?.zxid ?? lastProcessedZxid;
  const maxCommittedLog = committedLog.at(-1)?.zxid ?? lastProcessedZxid;
  const all = { row: 'lab', proposals: [], minCommittedLog, maxCommittedLog };
  const snap: SyncPlan = { ...all, mode: 'SNAP', zxid: lastProcessedZxid, currentZxid: lastProcessedZxid };
  if (forceSnapshotSync) return snap;

  const requested = studentArguments(question);
  const answer = code.call('planSync', requested);
  const mode = fieldOf(answer, 'mode');
  const zxid = fieldOf(answer, 'zxid');
  if (mode === 'SNAP') return snap;

  if (mode === 'TRUNC' && typeof zxid === 'number' && Number.isSafeInteger(zxid) && zxid >= 0) {
    // Truncating committed transactions is never allowed. The student's code cannot check this, because it does not see
    // transactions that the leader has committed but not yet applied.
    const cutsCommitted = toBeApplied.some((txn) => zxid < txn.zxid && txn.zxid <= peerLastZxid);
    return cutsCommitted ? snap : { ...all, mode, zxid, currentZxid: zxid };
  }

  const proposals = mode === 'DIFF' ? txnsOf(fieldOf(answer, 'proposals'), committedLog) : null;
  if (proposals === null) {
    throw invalidAnswerError(
      code,
      'planSync',
      requested,
      answer,
      'DIFF with proposals from committedLog, TRUNC with a zxid, or SNAP',
    );
  }

  const last = proposals.at(-1)?.zxid;
  return {
    ...all,
    mode: 'DIFF',
    proposals,
    zxid: last === undefined ? peerLastZxid : maxCommittedLog,
    currentZxid: last ?? peerLastZxid,
  };
}

function studentArguments({ peerLastZxid, lastProcessedZxid, committedLog }: SyncInput): unknown[] {
  return [{ peerLastZxid, lastProcessedZxid, committedLog: committedLog.map(({ zxid }) => ({ zxid })) }];
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}

/** Transactions of the log that the student selected; null if one of them is not in the log. */
function txnsOf(proposals: unknown, log: readonly Txn[]): Txn[] | null {
  if (!Array.isArray(proposals)) return null;
  const txns = proposals.flatMap((each: unknown) => log.find(({ zxid }) => zxid === fieldOf(each, 'zxid')) ?? []);
  return txns.length === proposals.length ? txns : null;
}

/**
 * Whether the answer could lose or corrupt data. A snapshot is always safe; any other answer must be equivalent to the
 * right one.
 */
function isUnsafe(answer: SyncPlan, right: SyncPlan): boolean {
  if (answer.mode === 'SNAP') return false;
  const zxids = ({ proposals }: SyncPlan): string => proposals.map(({ zxid }) => zxid).join();
  return (
    answer.mode !== right.mode ||
    zxids(answer) !== zxids(right) ||
    (answer.mode === 'TRUNC' && answer.zxid !== right.zxid)
  );
}

function ensembleSetting(commitLogCount: number): FixedEnsemble {
  return makeFixedEnsemble(3, { commitLogCount: String(commitLogCount), snapshotSizePermille: '-1' });
}

/** Assumed sizes in bytes. The snapshot is large, so that sending it is expensive, as in production. */
const BYTES = { snapshot: 2_000_000, write: 200, cut: 20 } as const;

/** Followers that return to a leader whose log has the transactions 101 to 600 of one epoch. */
const makeSamples = (): SyncInput[] => [
  ...[600, 599, 590, 500, 300, 101, 601, 640, 100, 1].map((counter) =>
    sampleInput(makeZxid(1, counter), makeZxid(1, 600)),
  ),
  // A deposed leader has one write too many, and its successor hasn't committed any yet.
  sampleInput(makeZxid(1, 601), makeZxid(2, 0)),
  sampleInput(makeZxid(9, 601), makeZxid(10, 0)),
];

/**
 * Grades the number of bytes sent. Up to 120 percent of the necessary bytes earn all points, 300 percent or more earn
 * none. A wrong answer counts as a snapshot.
 */
function gradeBytesSent(code: ModuleExports): QuestionResult {
  const mistakes: { isWrong: boolean; reason: string; question: SyncInput }[] = [];
  const sent = { mine: 0, needed: 0 };
  for (const question of makeSamples()) {
    const { peerLastZxid } = question;
    const answer = studentSyncPlan(code, question);
    const right = BUG_FREE_DECISIONS.zab.planSync(question);
    const isWrong = isUnsafe(answer, right);
    if (isWrong) mistakes.push({ isWrong, question, reason: LAB_TEXT.wrongSync(peerLastZxid, answer, right) });
    else if (answer.mode !== right.mode) {
      mistakes.push({ isWrong, question, reason: LAB_TEXT.needlessSnapshot(peerLastZxid, right) });
    }

    sent.mine += isWrong ? BYTES.snapshot : bytesOf(answer);
    sent.needed += bytesOf(right);
  }

  const percent = Math.floor((100 * sent.mine) / sent.needed);
  const points = Math.max(0, Math.min(COST_POINTS, Math.floor((COST_POINTS * (300 - percent)) / 180)));
  if (points === COST_POINTS) return { points, why: [] };

  const worst = mistakes.find(({ isWrong }) => isWrong) ?? mistakes[0];
  assert(worst !== undefined, 'only a mistake costs extra bytes');
  const call = formatCall({ name: 'planSync', args: studentArguments(worst.question) });
  return { points, why: [worst.reason, LAB_TEXT.costlySync(percent)], call };
}

function bytesOf({ mode, proposals }: SyncPlan): number {
  return mode === 'SNAP' ? BYTES.snapshot : BYTES.cut + proposals.length * BYTES.write;
}

function sampleLog(epoch: number): Txn[] {
  return Array.from({ length: 500 }, (_, i) => ({
    type: 'txn',
    zxid: makeZxid(epoch, 101 + i),
    session: '0'.repeat(16),
    cxid: 0,
    timeMs: 0,
    body: { type: 'none' },
    digest: '',
    bytes: BYTES.write,
  }));
}

function sampleInput(peerLastZxid: number, lastProcessedZxid: number): SyncInput {
  const { looksForPeerZxid, detectsLogGap, truncatesIntoOtherHistory } = BUG_FREE_DECISIONS.zab;
  return {
    peerLastZxid,
    lastProcessedZxid,
    committedLog: sampleLog(epochOf(peerLastZxid)),
    forceSnapshotSync: false,
    snapshotSizePermille: -1,
    newestSnapshotBytes: () => BYTES.snapshot,
    readLog: () => null,
    looksForPeerZxid,
    detectsLogGap,
    truncatesIntoOtherHistory,
    toBeApplied: [],
  };
}
