// Slow reference implementation of I-LIN: an exhaustive search in the manner of Wing and Gong. A call with an unknown
// outcome may have taken any zxid, or never have happened. The history is linearizable if replaying some such choice
// gives every recorded answer.

import { makeZxid } from '../../src/base/zxid.ts';
import type { HistoryEntry, CallInvocation, CallReturn } from '../../src/properties/history/history.ts';
import { applyTo, type Tree } from './random-history.ts';

interface Write {
  readonly operation: CallInvocation['operation'];
  readonly after: number;
}

export function isExplainable(entries: readonly HistoryEntry[], limit: number): boolean {
  const answers = entries.filter(
    (entry): entry is CallReturn => entry.type === 'returned' && entry.outcome === 'answered',
  );
  const writes = answers.filter(({ operation }) => operation.op !== 'getData');
  if (new Set(writes.map(({ zxid }) => zxid)).size < writes.length) return false;

  if (writes.some((each) => each.zxid <= reportedBefore(entries, each) || each.zxid <= seenBefore(entries, each))) {
    return false;
  }

  const unknown = entries.flatMap((entry): Write[] => {
    if (entry.type !== 'invoked' || entry.operation.op === 'getData') return [];
    const isAnswered = answers.some((each) => each.call === entry.call);
    return isAnswered ? [] : [{ operation: entry.operation, after: reportedBefore(entries, entry) }];
  });

  const played = new Map(writes.map(({ zxid, operation }) => [zxid, { operation, after: -1 }]));
  const first = makeZxid(1, 1);
  return search(unknown, played, { first, limit }, (all) => givesAnswers(all, answers, limit));
}

/** Returns the highest zxid that any client had received when the call was made, or -1. */
function reportedBefore(entries: readonly HistoryEntry[], { call }: { readonly call: number }): number {
  const at = entries.findIndex((entry) => entry.type === 'invoked' && entry.call === call);
  return Math.max(-1, ...entries.slice(0, at).map((entry) => (entry.type === 'returned' ? entry.zxid : -1)));
}

function seenBefore(entries: readonly HistoryEntry[], { call, session }: CallReturn): number {
  const at = entries.findIndex((entry) => entry.type === 'returned' && entry.call === call);
  return Math.max(
    -1,
    ...entries.slice(0, at).map((entry) => (entry.type === 'returned' && entry.session === session ? entry.zxid : -1)),
  );
}

type Played = ReadonlyMap<number, Write>;

function search(
  unknown: readonly Write[],
  played: Played,
  range: { readonly first: number; readonly limit: number },
  check: (all: Played) => boolean,
): boolean {
  const [next, ...rest] = unknown;
  if (next === undefined) return check(played);
  if (search(rest, played, range, check)) return true;

  for (let zxid = Math.max(range.first, next.after + 1); zxid <= range.limit; zxid++) {
    if (!played.has(zxid) && search(rest, new Map(played).set(zxid, next), range, check)) return true;
  }

  return false;
}

function givesAnswers(played: Played, answers: readonly CallReturn[], limit: number): boolean {
  const zxids = [...played.keys()].filter((zxid) => zxid <= limit).sort((a, b) => a - b);
  const trees = new Map<number, Tree>();
  let tree: Tree = {};
  for (const zxid of zxids) {
    const write = played.get(zxid)!;
    const applied = applyTo(tree, write.operation, zxid);
    const answer = answers.find((each) => each.zxid === zxid && each.operation === write.operation);
    if (answer !== undefined && !isSame(answer, applied)) return false;

    tree = applied.tree;
    trees.set(zxid, tree);
  }

  return answers.every((answer) => {
    if (answer.operation.op !== 'getData') return true;
    const at = zxids.filter((zxid) => zxid <= answer.zxid).at(-1);
    return isSame(answer, applyTo(at === undefined ? {} : trees.get(at)!, answer.operation, answer.zxid));
  });
}

function isSame(answer: CallReturn, { error, result }: Pick<CallReturn, 'error' | 'result'>): boolean {
  return answer.error === error && JSON.stringify(answer.result) === JSON.stringify(result);
}
