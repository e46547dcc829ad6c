/** Limits of an exploration, from the section `explore` of the scenario. Command-line options override them. */

import type { ExplorationSettings } from '../../scenario/document.ts';

/** Kinds of events with a limited number of uses on each path. */
export const BUDGET_KINDS = [
  'crashes',
  'powerLosses',
  'restarts',
  'breaks',
  'partitions',
  'timeouts',
  'waits',
  'transactions',
] as const;
export type BudgetKind = (typeof BUDGET_KINDS)[number];

export interface ExplorationBounds extends Readonly<Record<BudgetKind, number>> {
  readonly order: 'bfs' | 'dfs';
  readonly depth: number;
  readonly states: number;
  readonly elections: number;
}

/** Limits from the command line. Omitted ones are taken from the file. */
export type BoundOverrides = Partial<ExplorationBounds>;

const STATES_MAX = 1_000_000;

export function resolveBounds(explore: ExplorationSettings | undefined, overrides: BoundOverrides): ExplorationBounds {
  const said = { ...explore, ...overrides };
  return {
    order: said.order ?? 'bfs',
    depth: said.depth ?? Infinity,
    states: said.states ?? STATES_MAX,
    crashes: said.crashes ?? 0,
    powerLosses: said.powerLosses ?? 0,
    restarts: said.restarts ?? 0,
    breaks: said.breaks ?? 0,
    partitions: said.partitions ?? 0,
    timeouts: said.timeouts ?? 0,
    waits: said.waits ?? 0,
    transactions: said.transactions ?? Infinity,
    elections: said.elections ?? Infinity,
  };
}

export function allowsFaults({ crashes, powerLosses, breaks, partitions }: ExplorationBounds): boolean {
  return crashes + powerLosses + breaks + partitions > 0;
}

/** Whether virtual time can advance. Deadlines are then part of a state's key. */
export function canTimeAdvance({ waits, timeouts }: ExplorationBounds): boolean {
  return waits > 0 || timeouts > 0;
}
