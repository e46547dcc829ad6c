/** Decides whether a failed line is about a client's own code, whose calls then make up its history. */

import { findFunctionTracer } from '../../mutations/mutation.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { ExpectationResult } from '../../simulation/outcome.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { describeUnmetExpectation } from '../../text/unmet-expectation.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import type { Symptom } from '../program-failure.ts';
import { isSamePlace } from '../replay/suspects.ts';
import type { ExplanationStep } from '../steps/explanation.ts';
import { listConditionTexts } from './failure.ts';

/** Returns null for a line about anything else, such as the servers. `event` is where it failed. */
export function findProgramSymptom(
  { scenario, mutations, ensemble }: Run,
  failed: ExpectationResult,
  event: number,
): Symptom | null {
  const line = scenario.lines.find((each) => isSamePlace(each.place, failed.place));
  const hasFunctions = findFunctionTracer(mutations) !== undefined;
  const hasPrograms = ensemble.spec.clients.some(({ program }) => Boolean(program));
  const title = describeUnmetExpectation(failed.text, failed.found);

  const client = line?.verb === 'operation' && !isSequence(line.operation) ? null : awaitedClient(line);
  if (hasFunctions && client !== null) return { event, title, client };

  const [condition = '', other] = listConditionTexts(scenario, failed.place);
  const parsed = other === undefined ? parseCondition(condition) : null;
  const isAboutCode = parsed !== null && (parsed.is === 'reports' || 'path' in parsed);
  return isAboutCode && (hasFunctions || hasPrograms) ? { event, title, condition } : null;
}

/**
 * Whether the steps have a call that bears on the symptom. A line keeps its own history if only the script touches its
 * znode, or if that history proves a cause and the programs only read.
 */
export function hasRelevantCall(
  { condition = '', client }: Symptom,
  steps: readonly ExplanationStep[],
  hasCause: boolean,
): boolean {
  const hasWrite = steps.some(({ place, zxids }) => place !== null && zxids.length > 0);
  if (hasCause && client === undefined && !hasWrite) return false;

  const parsed = parseCondition(condition);
  const subject = parsed !== null && 'path' in parsed ? parsed.path?.split('*')[0] : undefined;
  return steps.some(
    ({ place, paths }) => place !== null && (subject === undefined || paths.some((path) => path.startsWith(subject))),
  );
}

export function awaitedClient(line: ScriptLine | undefined): string | null {
  if (line?.verb === 'operation') return line.client;
  const condition = line?.verb === 'until' ? parseCondition(line.value) : null;
  return condition?.is === 'client' && condition.state === 'idle' ? condition.client : null;
}
