/** Answers an experiment's question: any harm first, and then one measurement, or else one of the script's lines. */

import { joinFirstFew } from '../base/english.ts';
import { durationNames } from '../scenario/readings.ts';
import { describeClientRules } from './client-rules.ts';
import { describeSpreads, hasTooFewSeeds, rankSettings } from './compare-settings.ts';
import { describeRuns, emphasize, type AnswerPart, type Sentence } from './describe-runs.ts';
import { areExpectationsMet } from './endings.ts';
import { listCommandMeasurements } from './experiment.ts';
import { describeHarm } from './harm.ts';
import { describeReplies, findQuestion, measureWait } from './line-answer.ts';
import { compareLines, haveRepliesDiffered, haveWaitsDiffered, type ComparedLine } from './line-table.ts';
import { countLostWrites, type RunOutcome } from './outcome.ts';
import { answerPlainly } from './plain-answer.ts';
import {
  computeSpread,
  dependsOnSetting,
  hasNoJudgedRun,
  listAsked,
  type Figure,
  type Spread,
  type Summary,
} from './summary.ts';

/** Returns each sentence in pieces; empty if there's nothing to say yet. */
function composeAnswer(summary: Summary, name: string, tellsExcused: boolean): AnswerPart[][] {
  const { runs, isComplete } = summary;
  if (hasNoJudgedRun(summary)) {
    return [[{ text: 'Inconclusive: every run ended before anything could be checked.', isFigure: false }]];
  }

  const isMeasured = listAsked(summary).length > 0;
  const kind = computeSpread(runs, name)?.median.measured.kind ?? 'count';
  const plainHarm = describeHarm(summary, kind, null, tellsExcused);
  const harm = isMeasured || plainHarm.length === 0 ? plainHarm : describeHarm(summary, kind, findQuestion(summary));
  const stated = isMeasured ? listStated(summary, name) : [];
  const plain = isMeasured && summary.experiment.isInWords === true ? answerPlainly(summary, name) : [];
  const sentences = [
    ...(runs.some(hasFailed) ? [...harm, plain] : [plain, ...harm]),
    ...stated.flatMap((each) => describeMeasurement(summary, each)),
    ...(isMeasured || harm.length > 0 ? [] : describeScript(summary)),
    ...describeClients(summary, stated),
  ];

  return sentences
    .filter((sentence) => sentence.length > 0)
    .map((sentence, i) => {
      const [first = '', ...rest] = i === 0 && !isComplete ? ['so far, ', ...sentence] : sentence;
      return [
        i === 0 ? '' : ' ',
        typeof first === 'string' ? first.charAt(0).toUpperCase() + first.slice(1) : first,
        ...rest,
        '.',
      ];
    })
    .map((pieces) => pieces.map((piece) => (typeof piece === 'string' ? { text: piece, isFigure: false } : piece)));
}

/** Such a run matters more than the answer to the question. */
function hasFailed(run: RunOutcome): boolean {
  return (
    run.crash !== null || run.violated.length > 0 || run.unmet.length > run.excused.length || countLostWrites(run) > 0
  );
}

/**
 * Returns the answer's first sentence and the rest, for a page. A miss that the experiment allows doesn't displace a
 * measurement, since the findings list it.
 */
export function splitAnswer(
  summary: Summary,
  name: string,
): { readonly headline: AnswerPart[]; readonly details: AnswerPart[] } {
  const inWords = { ...summary, experiment: { ...summary.experiment, isInWords: true } };
  const [headline = [], ...details] = composeAnswer(inWords, name, listAsked(summary).length === 0);
  return { headline, details: details.flat() };
}

export function formatAnswer(summary: Summary, name: string): string {
  return composeAnswer(summary, name, true)
    .flat()
    .map(({ text }) => text)
    .join('');
}

export function needsMoreSeeds(summary: Summary, name: string): boolean {
  return listAsked(summary).length > 0 && hasTooFewSeeds(summary.experiment, rankSettings(summary, name));
}

/** If the main measurement is the same in every setting, the answer adds the first under `show` that isn't. */
function listStated(summary: Summary, name: string): string[] {
  const { hasShow, shown } = summary.experiment;
  if (!hasShow || dependsOnSetting(summary, name)) return [name];
  return [
    name,
    ...shown.filter((each) => dependsOnSetting(summary, each) && !durationNames(name).includes(each)).slice(0, 1),
  ];
}

/**
 * Answers an experiment in which nothing was measured and nothing went wrong. Its question is usually its last line
 * that has a result.
 */
function describeScript(summary: Summary): Sentence[] {
  const finished = summary.runs.filter(({ crash }) => crash === null);
  if (finished.length === 0) return [];

  const describeLine = (line: ComparedLine): Sentence[] => {
    const waits = measureWait(summary, line);
    if (waits === null) return [describeReplies(summary, line)].filter((sentence) => sentence.length > 0);
    return describeSpreads(summary.experiment, rankSettings(waits, line.text), `wait for "${line.text}"`);
  };

  const lines = compareLines(summary).filter(({ section }) => section !== 'expect');
  const describeLast = (some: readonly ComparedLine[]): Sentence[] | undefined =>
    some.map(describeLine).findLast((own) => own.length > 0);
  const differing = describeLast(lines.filter(haveRepliesDiffered));
  if (areExpectationsMet(summary)) {
    return [[`every expectation was met ${describeRuns(summary, finished)}`], ...(differing ?? [])];
  }

  const noFailure = `no line failed ${describeRuns(summary, finished).replace(/^in every/, 'in any')}`;
  return (
    differing ??
    describeLast(lines.slice(1).filter(haveWaitsDiffered)) ??
    describeLast(lines.slice(-1)) ?? [[noFailure]]
  );
}

/** Only an answer about expired sessions says when its clients give up. */
function describeClients({ experiment, runs }: Summary, stated: readonly string[]): Sentence[] {
  const names = [...stated, ...experiment.settings.flatMap(({ thresholds }) => thresholds.map((each) => each.name))];
  const isAboutExpiry =
    names.some((each) => each.endsWith(' expired')) ||
    runs.some(({ lines }) => lines.some(({ text }) => text === 'SESSIONEXPIRED'));
  const rules = runs.flatMap(({ clientRules }) => clientRules);
  if (!isAboutExpiry || rules.length === 0) return [];

  // These needn't be the clients whose sessions expired.
  const clients = joinFirstFew([...new Set(rules.map(({ client }) => client))]);
  const lead = `another client library could change the outcome for ${clients}`;
  return [lead, ...describeClientRules(rules)].map((text) => [text]);
}

function describeMeasurement(summary: Summary, name: string): Sentence[] {
  const { experiment, runs } = summary;
  const spread = computeSpread(runs, name);
  if (spread?.median.measured.kind === 'condition') return describeCondition(summary, name, spread);

  const ranked = rankSettings(summary, name);
  const commands = ranked.length === 0 ? [] : listCommandMeasurements(experiment, name);
  const unwaited = ranked
    .flatMap(({ figures }) => figures)
    .flatMap(({ value, measured, run }) => (measured.kind === 'wait' && value === 0 ? run : []));
  return [
    ...describeSpreads(experiment, ranked, nounFor(name, ranked[0]?.median.measured)),
    unwaited.length === 0 ? [] : [`its condition already held when the line began, ${describeRuns(summary, unwaited)}`],
    commands.length === 0 ? [] : [`this pools ${joinFirstFew(commands.map((each) => `"${each}"`))}`],
  ];
}

/** A script's names aren't English, so they're quoted. */
function nounFor(name: string, measured: Figure['measured'] | undefined): string {
  if (measured?.kind === 'latency') return `"${name}" latency`;
  if (measured?.kind === 'wait') return `"${name}" time`;
  return measured?.unit === 'count' && measured.kind !== 'metric' ? `"${name}" count` : `"${name}"`;
}

/**
 * Says whether the condition holds at the end. If that doesn't tell the runs apart, it adds for how long it was
 * otherwise.
 */
function describeCondition(summary: Summary, name: string, { figures, highest }: Spread): Sentence[] {
  const verdicts = [1, 0].flatMap((wanted) => {
    const runs = figures.flatMap(({ value, run }) => (value === wanted ? run : []));
    return runs.length === 0 ? [] : [[emphasize(wanted === 1 ? 'true' : 'false'), ` ${describeRuns(summary, runs)}`]];
  });

  const verdict = [
    `at the end, "${name}" is `,
    ...verdicts.flatMap((each, i) => (i === 0 ? each : [', and ', ...each])),
  ];
  if (verdicts.length > 1) return [verdict];

  const [whileTrue, whileFalse] = durationNames(name);
  const [duration, opposite] = highest.value === 1 ? [whileFalse, 'false'] : [whileTrue, 'true'];
  const ranked = rankSettings(summary, duration);
  if (ranked.every((each) => each.highest.value === 0)) return [verdict, [`it was never ${opposite} after startup`]];
  return [verdict, ...describeSpreads(summary.experiment, ranked, `time that it was ${opposite}`)];
}
