/** Plays a challenge's `wrong` and `right` answers the way that a reader would enter them. */

import { parseDuration } from '../../base/duration.ts';
import { toScriptLineList } from '../../scenario/lesson/beats.ts';
import { listSampleAnswers } from '../../scenario/lesson/challenge.ts';
import type { ScriptLines } from '../../scenario/script-lines-schema.ts';
import { performLine, type StepHost, type StepLimits } from './play-step.ts';
import { awaitReplies } from './reader-actions.ts';
import { afterLines, branchRun, hostStep, untilDecided } from './simulation-host.ts';
import { stepConditionHolds } from './step-history.ts';
import { challengeVerdict, playCheckedStep } from './verdict.ts';

export interface SampleResult {
  readonly key: 'wrong' | 'right';
  readonly name: string;
  /** An answer that can't be played proves nothing, so it doesn't count as rejected. */
  readonly outcome: 'accepted' | 'rejected' | 'unplayable';
  /** What the reader would be told; '' for an accepted answer. */
  readonly why: string;
}

/** `start` is at the beginning of the challenge, and stays there. */
export function playSampleAnswers(start: StepHost): SampleResult[] {
  return listSampleAnswers(start.history.beat).map(({ key, name, lines }) => ({
    key,
    name,
    ...playAnswer(start, lines),
  }));
}

export function findSampleProblem(results: readonly SampleResult[]): string | null {
  const odd = results.find(({ key, outcome }) => outcome !== (key === 'right' ? 'accepted' : 'rejected'));
  return odd === undefined ? null : `its ${odd.key} answer ${describeSample(odd)}`;
}

export function describeSample({ name, outcome, why }: SampleResult): string {
  return `"${name}" is ${outcome}${why === '' ? '' : `: ${why}`}`;
}

function playAnswer(start: StepHost, lines: ScriptLines): Pick<SampleResult, 'outcome' | 'why'> {
  const host = hostStep(branchRun(start), { ...start.history.beat, do: lines });
  const limits = untilDecided(host);
  let isSolved = false;
  const play = (own: Partial<StepLimits>): void => {
    isSolved = playCheckedStep(host, afterLines(host), { ...limits, ...own }).isOver;
  };
  const isDecided = (): boolean => isSolved || host.history.loss !== null;
  for (const line of toScriptLineList(lines)) {
    if (isDecided()) break;
    const { wait, until } = line;
    if (typeof wait === 'string') play({ until: host.now() + (parseDuration(wait) ?? 0) });
    else if (typeof until === 'string') {
      const holds = (): boolean => stepConditionHolds(host.history, host.context(), until);
      if (!holds()) play({ stops: () => holds() || limits.stops() });
      if (!holds() && !isDecided()) return { outcome: 'unplayable', why: `"${until}" never holds` };
    } else {
      const [problem] = performLine(host, line);
      if (problem !== undefined) return { outcome: 'unplayable', why: problem };
      awaitReplies(host, Object.keys(line)[0] ?? '');
    }
  }

  if (!isDecided()) play({});
  return isSolved ? { outcome: 'accepted', why: '' } : { outcome: 'rejected', why: describeRejection(host) };
}

function describeRejection(host: StepHost): string {
  const { checklist, loss } = challengeVerdict(host, false);
  const { text = '', found = '' } = checklist.find(({ state }) => state === 'open') ?? {};
  return loss?.why ?? `Still missing: ${text}${found === '' ? '' : ` (${found})`}`;
}
