/**
 * What sessions can read, if each request ends before the next begins. Writes have one order. A read sees a prefix of
 * them, no shorter than its session last saw, and its own write or `sync` moves that to the end.
 *
 * A position counts steps, so position 2 is the tree after the first two.
 */

import { assert, unreachable } from '../base/assert.ts';

export type Step =
  | {
      readonly op: 'create';
      readonly client: string;
      readonly path: string;
      readonly value: string;
      readonly isEphemeral: boolean;
    }
  | { readonly op: 'set'; readonly client: string; readonly path: string; readonly value: string }
  | { readonly op: 'delete'; readonly client: string; readonly path: string }
  | { readonly op: 'sync' | 'expire'; readonly client: string }
  | Read;

export interface Read {
  readonly op: 'get';
  readonly client: string;
  readonly path: string;
  /** Null if the question asks for it. */
  readonly value: string | null;
}

export interface ReadsQuestion {
  /** Znodes that hold 0 at first, as every client has seen. */
  readonly zeroed: readonly string[];
  readonly steps: readonly Step[];
}

/** What a read of a missing znode returns. */
export const MISSING = 'NONODE';

/** Each is a part of the right rule that a student may get wrong. */
export type ReadsMistake = 'reads-are-current' | 'reads-go-back' | 'reads-bind-others' | 'expired-writes-count';

export type WriteError = 'SESSIONEXPIRED' | 'NODEEXISTS' | 'NONODE';

interface Znode {
  readonly value: string;
  readonly owner: string | null;
}

type Tree = ReadonlyMap<string, Znode>;

export interface Timeline {
  /** The tree at each position. A step that changes nothing leaves the same object. */
  readonly trees: readonly Tree[];
  /** For each step, why it failed. */
  readonly errors: readonly (WriteError | null)[];
}

/** The least that a session has seen, and the step at which it saw that. */
export interface Floor {
  readonly position: number;
  readonly step: number | null;
}

export interface StuckRead {
  readonly step: number;
  readonly floor: Floor;
}

const START: Floor = { position: 0, step: null };

export function playWrites({ zeroed, steps }: ReadsQuestion, mistake: ReadsMistake | null = null): Timeline {
  let tree: Tree = new Map(zeroed.map((path) => [path, { value: '0', owner: null }]));
  const trees = [tree];
  const errors: (WriteError | null)[] = [];

  for (const [i, step] of steps.entries()) {
    const isExpired = mistake !== 'expired-writes-count' && hasExpired(steps.slice(0, i), step.client);
    const error = isExpired ? 'SESSIONEXPIRED' : errorOf(tree, step);
    if (error === null) tree = applyStep(tree, step);

    trees.push(tree);
    errors.push(error);
  }

  return { trees, errors };
}

export function hasExpired(earlier: readonly Step[], client: string): boolean {
  return earlier.some((step) => step.op === 'expire' && step.client === client);
}

export function valueAt({ trees }: Timeline, position: number, path: string): string {
  return trees[position]?.get(path)?.value ?? MISSING;
}

export function isAsked(step: Step): step is Read {
  return step.op === 'get' && step.value === null;
}

/** Returns the question with these values given to its open reads. */
export function withAnswer(question: ReadsQuestion, values: readonly string[]): ReadsQuestion {
  const left = [...values];
  return {
    ...question,
    steps: question.steps.map((step) => (isAsked(step) ? { ...step, value: left.shift() ?? null } : step)),
  };
}

/**
 * Returns the first read that can't return its value; null if all can. Each read takes the shortest prefix that has its
 * value, since that leaves later reads the most room. A read without a value can return anything.
 */
export function findStuckRead(question: ReadsQuestion, mistake: ReadsMistake | null = null): StuckRead | null {
  const timeline = playWrites(question, mistake);
  const floors = new Map<string, Floor>();
  let latestRead = START;

  for (const [i, step] of question.steps.entries()) {
    if (step.op !== 'get') {
      floors.set(step.client, { position: i + 1, step: i });
      continue;
    }

    const own = floors.get(step.client) ?? START;
    const isBound = mistake === 'reads-bind-others' && latestRead.position > own.position;
    const floor = isBound ? latestRead : own;
    const least = mistake === 'reads-are-current' ? i : floor.position;

    const position = listPositions(least, i).find(
      (each) => step.value === null || valueAt(timeline, each, step.path) === step.value,
    );
    if (position === undefined) return { step: i, floor };
    if (position === floor.position || mistake === 'reads-go-back') continue;

    latestRead = { position, step: i };
    floors.set(step.client, latestRead);
  }

  return null;
}

/** Returns the longest prefix that each read can have seen, by step. No read may be open or stuck. */
export function findLatestPositions(question: ReadsQuestion): Map<number, number> {
  const timeline = playWrites(question);
  const ceilings = new Map<string, number>();
  const positions = new Map<number, number>();

  for (const [i, step] of [...question.steps.entries()].reverse()) {
    if (step.op !== 'get') continue;

    const ceiling = Math.min(i, ceilings.get(step.client) ?? i);
    const position = listPositions(0, ceiling).findLast((each) => valueAt(timeline, each, step.path) === step.value);
    assert(position !== undefined, 'a read that is not stuck has a position');

    ceilings.set(step.client, position);
    positions.set(i, position);
  }

  return positions;
}

/** Returns every combination of values worth asking about, one value for each open read. */
export function listAnswers(question: ReadsQuestion): string[][] {
  const candidates = question.steps.flatMap((step, i) => (isAsked(step) ? [listCandidates(question, step, i)] : []));
  return candidates.reduce<string[][]>(
    (answers, values) => answers.flatMap((start) => values.map((value) => [...start, value])),
    [[]],
  );
}

export function countAnswers(question: ReadsQuestion): number {
  const counts = question.steps.map((step, i) => (isAsked(step) ? listCandidates(question, step, i).length : 1));
  return counts.reduce((product, count) => product * count, 1);
}

/**
 * Even a failed write's value is a candidate. NONODE is one if anyone deleted the znode, or if it was missing
 * since the client caught up.
 */
function listCandidates(question: ReadsQuestion, { client, path }: Read, index: number): string[] {
  const earlier = question.steps.slice(0, index);
  const written = earlier.flatMap((step) =>
    (step.op === 'create' || step.op === 'set') && step.path === path ? [step.value] : [],
  );

  const timeline = playWrites(question);
  const caughtUp = earlier.findLastIndex((step) => step.client === client && step.op !== 'get') + 1;
  const isDeleted = earlier.some((step) => step.op === 'delete' && step.path === path);
  const canBeMissing =
    isDeleted || listPositions(caughtUp, index).some((each) => valueAt(timeline, each, path) === MISSING);

  return [
    ...new Set([...(question.zeroed.includes(path) ? ['0'] : []), ...written, ...(canBeMissing ? [MISSING] : [])]),
  ];
}

function listPositions(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

function errorOf(tree: Tree, step: Step): WriteError | null {
  if (step.op === 'create' && tree.has(step.path)) return 'NODEEXISTS';
  return (step.op === 'set' || step.op === 'delete') && !tree.has(step.path) ? 'NONODE' : null;
}

function applyStep(tree: Tree, step: Step): Tree {
  switch (step.op) {
    case 'create':
      return new Map(tree).set(step.path, { value: step.value, owner: step.isEphemeral ? step.client : null });
    case 'set':
      return new Map(tree).set(step.path, { value: step.value, owner: tree.get(step.path)?.owner ?? null });
    case 'delete':
      return new Map([...tree].filter(([path]) => path !== step.path));
    case 'expire':
      return new Map([...tree].filter(([, { owner }]) => owner !== step.client));
    case 'get':
    case 'sync':
      return tree;
    default:
      return unreachable(step);
  }
}
