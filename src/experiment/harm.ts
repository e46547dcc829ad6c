/**
 * What an answer says before its measurement, whatever `show` lists: lost data, how the runs ended, and requests that
 * weren't served.
 */

import { formatCount, joinFirstFew, joinWithAnd, pluralize } from '../base/english.ts';
import { listWorkloads } from '../measurements/measure.ts';
import { STUCK_US } from '../measurements/outages.ts';
import { isRejection } from '../measurements/requests.ts';
import { presetMutations } from '../mutations/presets.ts';
import { invariantLabel } from '../properties/names.ts';
import { markBugId } from '../text/bugs/model-only.ts';
import {
  describeStop,
  formatAmount,
  formatShare,
  listErrors,
  withNotes,
  type MeasurementKind,
  type RequestBasis,
} from '../text/measurements.ts';
import { describeRuns, emphasize, type Sentence } from './describe-runs.ts';
import { areExpectationsMet, describeEndStates, describeUnmet } from './endings.ts';
import { describeRun, settingAt } from './experiment.ts';
import { describeFailedLines, describeReplies } from './line-answer.ts';
import type { ComparedLine } from './line-table.ts';
import { countLostWrites, listKnownCauses, type RunOutcome } from './outcome.ts';
import { pickRunToBlame, type Summary } from './summary.ts';

/** One workload in one run. */
interface Service extends RequestBasis {
  readonly run: RunOutcome;
  readonly workload: string;
  readonly outageUs: number;
  readonly isUnfinished: boolean;
}

/**
 * `kind` is that of the measurement that the rest of the answer is about. The replies to a `question` follow any lost
 * data.
 */
export function describeHarm(
  summary: Summary,
  kind: MeasurementKind,
  question: ComparedLine | null = null,
  tellsExcused = true,
): Sentence[] {
  const services = listServices(summary);
  const about = (
    isAffected: (each: Service) => boolean,
    say: (who: string, where: string, own: Service[]) => Sentence,
  ): Sentence[] => {
    const affected = services.filter(isAffected);
    // Workloads share a sentence only if it's about the same runs.
    const byRuns = new Map<string, Service[]>();
    for (const name of workloadsOf(affected)) {
      const own = affected.filter(({ workload }) => workload === name);
      const where = describeRuns(
        summary,
        own.map(({ run }) => run),
      );
      byRuns.set(where, [...(byRuns.get(where) ?? []), ...own]);
    }
    return [...byRuns].map(([where, own]) =>
      say(joinFirstFew(workloadsOf(own).map((name) => `"${name}"`)), where, own),
    );
  };

  const areMissesExcused = summary.runs.every(({ unmet, excused }) => unmet.length === excused.length);
  const isAboutSpeed = kind === 'latency' || kind === 'throughput';
  return [
    ...describeLoss(summary),
    ...describeBlame(summary),
    ...(question === null ? [] : [describeReplies(summary, question)]),
    ...describeFailedLines(summary, question),
    ...(tellsExcused || !areMissesExcused ? describeUnmet(summary) : []),
    ...describeEndStates(summary, question !== null),
    ...describeKnownCauses(summary),
    ...about(
      ({ succeeded }) => succeeded === 0,
      (who, where, own) => [
        withNotes(`no request succeeded for ${who} ${where.replace(/^in every/, 'in any')}`, listErrors(own)),
      ],
    ),
    ...[...new Set(services.flatMap(({ stop }) => stop ?? []))].flatMap((stop) =>
      about(
        (each) => each.succeeded > 0 && each.stop === stop,
        (who, where, own) => [withNotes(`${where}, ${describeStop(stop, who)}`, [describeFailures(own)])],
      ),
    ),
    ...about(
      (each) => isAboutSpeed && each.succeeded > 0 && each.stop === null && wasInterrupted(each),
      (who, where, own) => {
        const longest = formatAmount(
          'us',
          own.reduce((most, { outageUs }) => Math.max(most, outageUs), 0),
        );
        return [
          `${where}, ${who} had an outage of up to `,
          emphasize(longest),
          own.some((each) => each.isUnfinished) ? ' before measuring ended' : '',
        ];
      },
    ),
    ...about(
      ({ succeeded, rejected }) => succeeded > 0 && rejected > 0,
      (who, where, own) => [
        withNotes(
          `${where}, ${shareOf(own, 'rejected')} of the requests from ${who} were rejected`,
          listErrors(own).filter(isRejection),
        ),
      ],
    ),
  ];
}

function listServices(summary: Summary): Service[] {
  return summary.runs.flatMap((run) =>
    listWorkloads(run.measurements).map(({ workload, outage, requests }): Service => ({
      ...requests,
      run,
      workload,
      outageUs: outage.value ?? 0,
      isUnfinished: outage.atLeast !== undefined,
    })),
  );
}

function describeKnownCauses(summary: Summary): Sentence[] {
  return [...new Set(summary.runs.flatMap(listKnownCauses))].map((text) => {
    const runs = summary.runs.filter((run) => listKnownCauses(run).includes(text));
    return [`${describeRuns(summary, runs)}, ${text}`];
  });
}

function describeLoss(summary: Summary): Sentence[] {
  const losing = summary.runs.filter((run) => countLostWrites(run) > 0);
  const counts = losing.map(countLostWrites).sort((a, b) => a - b);
  const [least = 0, most = 0] = [counts[0], counts.at(-1)];
  const amount = `${least === most ? '' : `${formatCount(least)} to `}${pluralize(most, 'confirmed write')}`;
  const violating = summary.runs.filter((run) => run.violated.length > 0 && countLostWrites(run) === 0);
  const undecided = summary.runs.filter((run) =>
    run.measurements.some(({ kind, atLeast }) => kind === 'lost' && atLeast === 0),
  );
  const ids = [...new Set(violating.flatMap(({ violated }) => violated))];
  const isLoss = violating.every(({ hasLostData }) => hasLostData);
  const harm = isLoss ? 'data was lost' : 'an invariant was violated';
  const which = isLoss ? ` (${joinFirstFew(ids)})` : `: ${joinFirstFew(ids.map(invariantLabel))}`;
  const concession = losing.length === 0 && areExpectationsMet(summary) ? 'every expectation was met, but ' : '';
  return [
    ...(losing.length === 0
      ? []
      : [[emphasize(amount), ` ${most === 1 ? 'was' : 'were'} lost ${describeRuns(summary, losing)}`]]),
    ...(violating.length === 0 ? [] : [[`${concession}${harm} ${describeRuns(summary, violating)}${which}`]]),
    ...(undecided.length === 0
      ? []
      : [
          [
            `confirmed writes may have been lost ${describeRuns(summary, undecided)}, but no leader was left to show it`,
          ],
        ]),
  ];
}

function describeBlame(summary: Summary): Sentence[] {
  const { experiment, blamedBugs = [] } = summary;
  const run = pickRunToBlame(summary);
  if (run === null || blamedBugs.length === 0) return [];

  const hasAll = (preset: string): boolean =>
    blamedBugs.every((bug) => presetMutations(preset)?.some(({ id }) => id === bug) === true);
  const release = settingAt(experiment, run.setting).presets.find(hasAll);
  const owner = release === undefined ? '' : `, ${blamedBugs.length === 1 ? 'a bug' : 'bugs'} of ${release}`;
  return [
    [`the run with ${describeRun(experiment, run)} hit `, emphasize(joinWithAnd(blamedBugs.map(markBugId))), owner],
  ];
}

/** A wait of a second or two without any failure is only a slow request. */
function wasInterrupted({ outageUs, failed, rejected }: Service): boolean {
  return outageUs >= (failed > rejected ? STUCK_US : 3 * STUCK_US);
}

function workloadsOf(services: readonly Service[]): string[] {
  return [...new Set(services.map(({ workload }) => workload))];
}

function describeFailures(services: readonly Service[]): string {
  const errors = listErrors(services);
  return errors.length === 0 ? '' : `${shareOf(services, 'failed')} failed: ${errors.join(', ')}`;
}

function shareOf(services: readonly Service[], part: 'failed' | 'rejected'): string {
  const sum = (key: typeof part | 'succeeded'): number => services.reduce((total, each) => total + each[key], 0);
  return formatShare(sum(part), sum('failed') + sum('succeeded'));
}
