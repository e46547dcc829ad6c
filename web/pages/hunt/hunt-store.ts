/** The progress and results of the page's hunt or sweep. They persist while the Hunt page is closed. */
import type { ChangedRun } from '../../../src/explain/changed-run/changed-run.ts';
import type { BugEffect } from '../../../src/search/effect/effect.ts';
import type { ScenarioTrial } from '../../../src/search/effect/suggest-scenario.ts';
import type { AbortedRunGroup } from '../../../src/search/hunt/aborted-runs.ts';
import { compareHarm } from '../../../src/search/hunt/harm-level.ts';
import type { CanaryResult, HuntCounterexample, HuntParameters } from '../../../src/search/hunt/hunt-state.ts';
import { getsLongSearch } from '../../../src/search/hunt/own-change.ts';
import type { ProgramFindings } from '../../../src/search/hunt/program-findings.ts';
import type { RefinementProgress } from '../../../src/search/hunt/refine.ts';
import { createStore } from '../../browser/create-store.ts';
import { EMPTY_RUN_GRID, type RunGridData } from '../../protocol/run-grid.ts';
import type { CodeNote } from '../../worker/jobs/check-change.ts';
import type { ComparisonSummary } from '../../worker/jobs/compare-file.ts';
import type { ExplainedRun } from '../../worker/jobs/explain-file.ts';
import type { SweepProgress } from '../../worker/jobs/jobs.ts';
import type { HuntTarget } from './form-values.ts';

/** Violation found by the hunt, and the progress of its shrinking. */
export interface CounterexampleCard {
  readonly found: HuntCounterexample;
  /** The run with the worst harm so far, and in the end the minimized one. */
  readonly refined: HuntCounterexample;
  /** Counterexamples are refined one at a time. Null when this one is done. */
  readonly progress: RefinementProgress | 'waits' | null;
  /** Missing until the file is minimized and has been run, and null if it couldn't be explained. */
  readonly explained?: ExplainedRun | null;
}

export interface ComparedRun extends ChangedRun {
  /** Null if the runs couldn't be compared. */
  readonly comparison: ComparisonSummary | null;
}

/** What a hunt tests. */
export interface HuntSubject {
  readonly name: string;
  /** A scenario with the code of the hunt's own bugs; empty if it has none. */
  readonly codeText: string;
  /** The rules that a change to Zab replaces. */
  readonly rules: readonly string[];
}

export interface HuntViewState {
  readonly phase: 'idle' | 'running' | 'over';
  /** Whether the user ended the search. */
  readonly isStopped: boolean;
  /** The page shows these results only while this target is chosen. */
  readonly target: HuntTarget | null;
  /** Null until the hunt has been prepared. */
  readonly subject: HuntSubject | null;
  readonly order: HuntParameters | null;
  readonly workers: number;
  readonly ms: number;
  readonly runs: number;
  readonly events: number;
  /** The first seed that no worker has been given. */
  readonly nextSeed: number;
  readonly boxes: RunGridData;
  /** Number of abstract states reached. */
  readonly coverage: number;
  /** Number of times that each fault had an effect, the most frequent first. */
  readonly faults: readonly (readonly [name: string, times: number])[];
  readonly effects: readonly BugEffect[];
  /** A run that the user's own change altered, if the hunt found nothing. Null if there's none to look for. */
  readonly changedRun: ComparedRun | 'sought' | 'no difference' | null;
  /** Built-in scenarios whose runs differ with a bug that showed no effect in the hunt. */
  readonly alteredScenarios: readonly ScenarioTrial[] | 'sought';
  readonly programs: ProgramFindings | undefined;
  /** Result of the canary, a search for a known bug that shows the hunt works. Null if it hasn't run or wasn't needed. */
  readonly canary: CanaryResult | null;
  readonly cards: readonly CounterexampleCard[];
  /** Runs that crashed or hung. */
  readonly aborted: readonly AbortedRunGroup[];
  /** Errors and warnings in a change to Zab. Their lines refer to `source`. */
  readonly codeNotes: { readonly source: string; readonly notes: readonly CodeNote[] };
  /** Set instead of `order` for a sweep. Its progress is null until the first run is over. */
  readonly sweep: { readonly name: string; readonly progress: SweepProgress | null } | null;
  readonly problem: string;
}

export const IDLE_HUNT: HuntViewState = {
  phase: 'idle',
  isStopped: false,
  target: null,
  subject: null,
  order: null,
  workers: 0,
  ms: 0,
  runs: 0,
  events: 0,
  nextSeed: 1,
  boxes: EMPTY_RUN_GRID,
  coverage: 0,
  faults: [],
  effects: [],
  changedRun: null,
  alteredScenarios: [],
  programs: undefined,
  canary: null,
  cards: [],
  aborted: [],
  codeNotes: { source: '', notes: [] },
  sweep: null,
  problem: '',
};

export const huntStore = createStore(IDLE_HUNT);

/** Whether seeds are being tried, for a violation or in the long search for the harm of the user's own change. */
export function isSearching({ phase, cards, order }: HuntViewState): boolean {
  const seeksHarm = ({ found, progress }: CounterexampleCard): boolean =>
    order !== null && progress !== 'waits' && progress?.stage === 'extending' && getsLongSearch(found, order.settings);
  return phase === 'running' || cards.some(seeksHarm);
}

/** Whether anything is still being worked out, which a new hunt would discard. */
export function isWorking({ phase, cards, changedRun, alteredScenarios }: HuntViewState): boolean {
  const isReplaying = changedRun === 'sought' || alteredScenarios === 'sought';
  return phase === 'running' || isReplaying || cards.some(({ progress }) => progress !== null);
}

/** Returns the worst harm first, and each bug once. Workers can find the same one before the hunt has turned it off. */
export function rankCards(cards: readonly CounterexampleCard[]): CounterexampleCard[] {
  const bugsOf = ({ refined }: CounterexampleCard): string => refined.mutations.join();
  return cards
    .toSorted((a, b) => compareHarm(a.refined, b.refined))
    .filter(
      (card, i, all) =>
        bugsOf(card) === '' || card.progress !== null || all.findIndex((each) => bugsOf(each) === bugsOf(card)) === i,
    );
}

/** Records that the user's change failed in a run. */
export function addCodeError(line: number, message: string): void {
  const { source, notes } = huntStore.get().codeNotes;
  huntStore.set({ codeNotes: { source, notes: [...notes, { line, message, isError: true }] } });
}
