/** Sums up a hunt. A hunt can show harm, but never that there's none. */
import { describeEffects, describeMissingEffect } from '../../../src/search/effect/effect-text.ts';
import { listUntestedBugs, type UntestedBug } from '../../../src/search/effect/suggest-scenario.ts';
import { harmLevelOf } from '../../../src/search/hunt/harm-level.ts';
import { getsLongSearch, majorityNotes } from '../../../src/search/hunt/own-change.ts';
import { describeFindings } from '../../../src/search/hunt/program-findings.ts';
import { describeBrokenRule } from '../../../src/search/hunt/refinement-text.ts';
import { couldWalksHelp, suggestOtherSizes } from '../../../src/search/hunt/miss-advice.ts';
import { VERDICT_TEXT } from '../../text/hunt.ts';
import { isSearching, rankCards, type HuntViewState } from './hunt-store.ts';

export interface HuntVerdict {
  readonly title: string;
  readonly sentences: readonly string[];
  /** Whether the hunt ended without showing harm to a client, so later seeds are worth a try. */
  readonly isOpen: boolean;
}

export function verdictOf(hunt: HuntViewState): HuntVerdict {
  const { subject, order, programs, cards, aborted } = hunt;
  const { title, isOpen } = outcomeOf(hunt);
  if (subject === null || (hunt.phase === 'over' && hunt.runs === 0)) return { title, sentences: [], isOpen };

  const counts = hunt.phase === 'over' && cards.length === 0 ? describeEffects(hunt, hunt.runs) : [];
  const isMiss = isOpen && cards.length + aborted.length === 0;
  const findings = describeFindings(programs, isMiss);
  const missed = isMiss && order !== null && couldWalksHelp(order.settings) ? order.settings : null;
  const sizes = missed && suggestOtherSizes(missed, missed.ensemble?.head.ensemble);
  const searches = missed === null ? [] : [...(sizes === null ? [] : [sizes]), VERDICT_TEXT.tryWalks];
  const withoutSuggestion =
    hunt.alteredScenarios === 'sought' ? VERDICT_TEXT.tryingScenarios : VERDICT_TEXT.writeScenario;
  const advice = untestedBugsOf(hunt).map(({ suggestion }) =>
    suggestion === null ? withoutSuggestion : VERDICT_TEXT.tryScenario(suggestion.scenario, suggestion.rule),
  );
  const stopped = hunt.isStopped ? [VERDICT_TEXT.stopped(!isOpen && order?.goesOn === true)] : [];
  if (advice.length > 0) {
    return { title, sentences: [...stopped, ...counts, ...new Set(advice), ...searches, ...findings], isOpen };
  }

  const tested = isSearching(hunt)
    ? VERDICT_TEXT.testing(subject.name, order?.first)
    : VERDICT_TEXT.tested(subject.name, order?.first);
  const isHarmless = cards.every(({ refined }) => harmLevelOf(refined) === 'rule');
  const sentences = [
    isOpen
      ? `${tested} ${hunt.target === 'change' && isHarmless ? VERDICT_TEXT.notSafe : VERDICT_TEXT.otherSeeds}`
      : tested,
    ...stopped,
    ...(isOpen && isHarmless && cards.length > 0 ? majorityNotes(subject.rules) : []),
    ...counts,
    ...searches,
    ...findings,
  ];

  return { title, sentences, isOpen };
}

/** Returns the bugs that leave a finished hunt inconclusive. */
export function untestedBugsOf(hunt: HuntViewState): UntestedBug[] {
  const { cards, effects, order, alteredScenarios } = hunt;
  if (cards.length > 0 || !outcomeOf(hunt).isOpen) return [];

  const altered = alteredScenarios === 'sought' ? [] : alteredScenarios;
  return listUntestedBugs(effects, order?.settings.script, ({ bug, scenario }) =>
    altered.some((each) => each.bug === bug && each.scenario === scenario),
  );
}

function outcomeOf(hunt: HuntViewState): Omit<HuntVerdict, 'sentences'> {
  const { phase, target, order, runs, aborted, codeNotes, problem } = hunt;
  const closed = (title: string): Omit<HuntVerdict, 'sentences'> => ({ title, isOpen: false });
  const cards = rankCards(hunt.cards);
  const [worst] = cards;
  if (worst === undefined || order === null) {
    if (phase === 'running') return closed(VERDICT_TEXT.searching);
    if (codeNotes.notes.some(({ isError }) => isError)) return closed(VERDICT_TEXT.codeFailed);
    if (problem !== '') return closed(VERDICT_TEXT.failed);
    if (aborted.length > 0) return closed(VERDICT_TEXT.aborted);
    return runs === 0
      ? closed(VERDICT_TEXT.noRun)
      : { title: describeMissingEffect(hunt) ?? VERDICT_TEXT.nothing(runs), isOpen: true };
  }

  const { refined, progress } = worst;
  if (cards.length > 1 || !getsLongSearch(refined, order.settings)) {
    return closed(VERDICT_TEXT.found(cards.length, phase === 'running'));
  }

  if (progress === 'waits' || progress?.stage === 'extending') return closed(VERDICT_TEXT.seekingHarm);
  if (progress !== null) return closed(VERDICT_TEXT.minimizing);

  const level = harmLevelOf(refined);
  if (level === 'rule') return { title: describeBrokenRule(refined), isOpen: true };

  const isBlamed = target === 'change' && refined.mutations.length > 0;
  return {
    title: isBlamed ? VERDICT_TEXT.harms[level] : VERDICT_TEXT.found(1, phase === 'running'),
    isOpen: level === 'state',
  };
}
