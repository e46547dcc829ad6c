/** How an experiment's runs ended: which expectations they met, and the state that they were left in. */

import { joinFirstFew, pluralize } from '../base/english.ts';
import { parseThreshold } from '../scenario/workloads/measurement-names.ts';
import { describeOutsiders, isCatchingUp } from '../view/end-state-text.ts';
import type { Outsider } from '../view/end-state.ts';
import { describeRuns, type Sentence } from './describe-runs.ts';
import { settingAt } from './experiment.ts';
import { describeDetail } from './line-answer.ts';
import type { RunOutcome } from './outcome.ts';
import type { Summary } from './summary.ts';

/** More than this many findings of one kind are counted. The lines below the table have them all. */
const NAMED_MAX = 3;

/** The expectations that some run missed. Those that tell the settings apart come first. */
export function listUnmet({ runs }: Summary): string[] {
  const isEverywhere = (text: string): number => Number(runs.every(({ unmet }) => unmet.includes(text)));
  return [...new Set(runs.flatMap(({ unmet }) => unmet))].toSorted((a, b) => isEverywhere(a) - isEverywhere(b));
}

/** Covers the entries under `expect`. `describeFailedLines` has the script's. */
export function describeUnmet(summary: Summary): Sentence[] {
  const ofScript = new Set(summary.runs.flatMap(({ failedLines }) => failedLines));
  const all = listUnmet(summary).filter((text) => !ofScript.has(text));
  const sentences = all.slice(0, NAMED_MAX).map((text) => {
    const runs = summary.runs.filter(({ unmet }) => unmet.includes(text));
    const endings = runs.flatMap((run) =>
      run.lines.flatMap((each) => (each.expected === text ? { ...each, run } : [])),
    );
    // A limit's figures are in the table.
    return [
      `the expectation "${text}" failed ${describeRuns(summary, runs)}${parseThreshold(text) === null ? describeDetail(endings) : ''}`,
    ];
  });
  return all.length > NAMED_MAX
    ? [...sentences, [`${pluralize(all.length - NAMED_MAX, 'other expectation')} failed too`]]
    : sentences;
}

/** False if there are none. */
export function areExpectationsMet({ experiment, runs }: Summary): boolean {
  return (
    runs.some(({ setting }) => settingAt(experiment, setting).hasChecks) &&
    runs.every(({ unmet, crash }) => unmet.length === 0 && crash === null)
  );
}

/**
 * Empty if every run ended with a leader that all running servers follow. A question about a reply is asked under the
 * script's faults, so it's no news that they last.
 */
export function describeEndStates(summary: Summary, isAboutReply: boolean): Sentence[] {
  const listOutsiders = (end: RunOutcome['end']): Outsider[] =>
    (end?.outsiders ?? []).filter((each) => !isAboutReply || isCatchingUp(each));
  const about = (
    isAffected: (end: NonNullable<RunOutcome['end']>) => boolean,
    say: (runs: RunOutcome[]) => string,
  ): Sentence[] => {
    const runs = summary.runs.filter(({ end }) => end !== null && isAffected(end));
    return runs.length === 0 ? [] : [[`${describeRuns(summary, runs)}, ${say(runs)}`]];
  };
  const rules = new Set(summary.runs.flatMap(({ end }) => end?.brokenRules.map(({ text }) => text) ?? []));
  return [
    ...about(
      ({ isQuorumPossible }) => !isQuorumPossible,
      () => 'the ensemble ended without a quorum, because too few voters were running and in contact',
    ),
    ...about(
      ({ leader, isQuorumPossible }) => leader === null && isQuorumPossible,
      () => 'the ensemble ended without a leader, although enough voters were running',
    ),
    ...[...rules].flatMap((rule) =>
      about(
        ({ brokenRules }) => brokenRules.some(({ text }) => text === rule),
        () => `"${rule}" didn't hold at the end`,
      ),
    ),
    ...about(
      (end) => listOutsiders(end).length > 0,
      (runs) => describeOutside(runs.map(({ end }) => listOutsiders(end))),
    ),
  ];
}

function describeOutside(outsiders: readonly (readonly Outsider[])[]): string {
  const [first, ...others] = new Set(outsiders.map((each) => describeOutsiders(each, 'ended').join(' ')));
  if (first !== undefined && others.length === 0) return first.replace(/\.$/, '');
  const names = [...new Set(outsiders.flat().map(({ name }) => name))];
  return `${names.length === 1 ? '' : 'some of '}${joinFirstFew(names)} kept running but ended outside the quorum`;
}
