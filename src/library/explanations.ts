/**
 * Explains a timeout or a failed experiment in the command's words. It loads on demand, because a passing test needs
 * none of it.
 */

import { joinFirstFew } from '../base/english.ts';
import { asSingleRun } from '../experiment/edit.ts';
import { settingAt } from '../experiment/experiment.ts';
import {
  countFailingRuns,
  introduceOtherFailure,
  introduceRun,
  listOtherFailures,
  pickFailingRun,
} from '../experiment/failing-runs.ts';
import type { Summary } from '../experiment/summary.ts';
import { explainViolation } from '../explain/explain-violation.ts';
import { explanationText } from '../explain/explanation-text.ts';
import { explainLine } from '../explain/line/explain-line.ts';
import { failuresText, lineHistoryText, lineVerdictText } from '../explain/line/line-text.ts';
import { QUICK_EVENTS_MAX } from '../explain/line/replays.ts';
import { explainWait, type FailedWait } from '../explain/line/wait.ts';
import { blameRelease } from '../explain/release-bugs.ts';
import { earliestViolation, runToCompletion, violationToExplain } from '../explain/run-in-slices.ts';
import type { Explanation } from '../explain/steps/explanation.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { describeUnexpected } from '../simulation/failure-text.ts';
import { failsRun } from '../simulation/outcome.ts';
import { releaseBugsText } from '../simulation/release-bugs-text.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun } from '../simulation/run-scenario.ts';
import { groupFailures } from '../text/failures.ts';
import { describeLink } from './errors.ts';
import { formatLinkSync, linkFromStart } from './export-run.ts';
import type { ReplayInput } from './violation-evidence.ts';

const WIDTH = 100;

export function explainTimeout({ scenario, options = {} }: ReplayInput, wait: FailedWait): string {
  return lineHistoryText(runToCompletion(explainWait(scenario, options, wait)), [], WIDTH).trimEnd();
}

/** Explains one failing run, and names the failures that only others have. */
export function explainExperiment(summary: Summary, file: string): string {
  const example = pickFailingRun(summary);
  if (example === undefined) return 'The experiment was aborted before its last run.';

  const { text } = settingAt(summary.experiment, example.setting);
  const { paragraphs, event } = explainRun(parseScenario(text, file), example.seed);
  const count = summary.runs.length === 1 ? '' : `${countFailingRuns(summary)} `;

  return [
    count + introduceRun(summary, example),
    ...paragraphs.flatMap((each) => each.trimEnd() || []),
    describeLink(formatLinkSync(linkFromStart(asSingleRun(text, example.seed)), event)),
    ...listOtherFailures(summary, example).map((other) => `${introduceOtherFailure(summary, other)} ${other.name}`),
  ].join('\n\n');
}

/** `event` is where the run first failed. */
function explainRun(
  scenario: Scenario,
  seed: string,
): { readonly paragraphs: readonly string[]; readonly event: number } {
  const run = openRun(scenario, { seed });
  const result = runToEnd(run);

  const violation = result.unexpected.length === 0 ? null : violationToExplain(scenario, result);
  const violations = describeUnexpected(run, result).map((summary) => `✗ ${summary}`);

  // The bugs' titles are in files that only the command reads.
  const releaseBugs = releaseBugsText(run, runToCompletion(blameRelease(run, { seed }, result, (id) => id)));
  const explanation = violation && runToCompletion(explainViolation(scenario, { seed }, violation));
  const steps = explanation === null ? '' : explanationText(withPaths(explanation, scenario), String, WIDTH);

  // A line that fails after a violation needs no Why? of its own.
  const violatedAt = earliestViolation({ properties: result.unexpected })?.event ?? Infinity;
  const history = runToCompletion(explainLine(scenario, { seed }, result.expectations, QUICK_EVENTS_MAX));
  const lines =
    history === null || violatedAt <= history.event
      ? failuresText(groupFailures(result.expectations.filter(failsRun)), String, WIDTH)
      : lineVerdictText(history, String, WIDTH) + lineHistoryText(history, [], WIDTH);

  return {
    paragraphs: [[...violations, releaseBugs].join('\n'), steps, lines],
    event: Math.min(violatedAt, history?.event ?? result.events),
  };
}

/** Makes the steps name an object's script lines by their paths instead of their numbers. */
function withPaths(explanation: Explanation, { lines }: Scenario): Explanation {
  const pathByLine = new Map(lines.map(({ place }) => [place.line, place.path]));
  const steps = explanation.steps.map((step) => {
    const paths = [...new Set(step.scriptLines.flatMap((line) => pathByLine.get(line) ?? []))];
    return paths.length === 0 ? step : { ...step, title: `${step.title} (${joinFirstFew(paths)})`, scriptLines: [] };
  });
  return { ...explanation, steps };
}
