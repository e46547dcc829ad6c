/**
 * Writes a randomly generated run as a scenario file. Every action becomes a timed script line, so the file alone
 * reproduces the run.
 */

import { actionToScriptLine } from '../../actions/line.ts';
import type { RawScriptLine } from '../../actions/verb.ts';
import { formatDuration } from '../../base/duration.ts';
import { VERSION } from '../../base/version.ts';
import { embeddedMutationCode } from '../../mutations/custom-mutations.ts';
import type { PropertyReport } from '../../properties/checker.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { huntedTiming, type HuntPlan } from '../strategies/plan.ts';
import type { HuntRunResult } from './hunt-run.ts';
import { selectedMutations, type BugSelection } from './required-mutations.ts';

/**
 * Returns the scenario file of a run that violated the property. Null if the file does not reproduce the violation,
 * which is a bug in Zablab.
 */
export function writeCounterexample(
  hunted: HuntRunResult,
  selection: BugSelection,
  { id, violation }: PropertyReport,
): string | null {
  const mutations = selectedMutations(selection).map((mutation) => mutation.id);
  const head = {
    ...scenarioHeader(hunted.plan, selection, mutations),
    name: `${id} violation (${selection.preset === 'fixed' ? mutations.join(', ') || 'fixed' : selection.preset}, seed ${hunted.plan.seed})`,
    until: formatDuration(counterexampleEndUs(id, violation?.at ?? hunted.virtualUs)),
    script: actionsToScriptLines(hunted),
    expect: [{ violates: id }],
  };

  const { script, properties, traceHash } = runWithoutFailedLines(head);
  const violated = properties.flatMap((property) => (property.status === 'violated' ? [property.id] : []));
  if (!violated.includes(id)) return null;

  const others = violated.filter((other) => other !== id);
  return formatScenarioYaml({
    ...head,
    script,
    expect: [id, ...others].map((each) => ({ violates: each })),
    traceHash,
    traceVersion: VERSION,
  });
}

/** Drops calls of ended sessions. They had no effect in the hunt, but a script reports them as failures. */
export function runWithoutFailedLines(head: { readonly script: readonly RawScriptLine[] }) {
  const whole = runDocument(head);
  const dropped = whole.expectations.flatMap(({ ok, line }) => (ok || line === null ? [] : [line]));
  const script = head.script.filter((_, i) => !dropped.includes(i));
  return { ...(dropped.length === 0 ? whole : runDocument({ ...head, script })), script };
}

function runDocument(document: Readonly<Record<string, unknown>>) {
  const scenario = parseScenario(formatScenarioYaml(document), 'found');
  const { properties, traceHash, expectations } = runToEnd(openRun(scenario, { excusesLapses: true }));
  const lineAt = new Map(scenario.lines.map(({ place }, i) => [place.line, i]));
  return {
    properties,
    traceHash,
    expectations: expectations.map(({ ok, place }) => ({ ok, line: lineAt.get(place.line) ?? null })),
  };
}

/**
 * Extra virtual time after a liveness violation, in microseconds. A missed deadline is detected only at the next event,
 * and in the original run that event may have been one of the generated actions.
 */
const LIVENESS_SLACK_US = 1_000_000;

export function counterexampleEndUs(id: PropertyReport['id'], violatedAt: number): number {
  return violatedAt + (id === 'I-LIVE' || id === 'I-WORK' || id === 'I-STUCK' ? LIVENESS_SLACK_US : 1000);
}

/**
 * Returns the file's header. If some of a preset's bugs are left out, the header lists the remaining mutations instead
 * of the preset.
 */
export function scenarioHeader({ head, seed }: HuntPlan, selection: BugSelection, mutations: readonly string[]) {
  const { mode, ensemble, network, clients } = head;
  const listed = selection.without.length > 0 ? mutations : selection.mutations;
  return {
    name: '',
    seed,
    ...(selection.preset === 'fixed' || selection.without.length > 0 ? {} : { preset: selection.preset }),
    ...(listed.length === 0 ? {} : { mutations: listed }),
    mode,
    timing: huntedTiming(head),
    ensemble,
    network,
    clients,
    ...embeddedMutationCode(mutations),
  };
}

/** Returns one script line with its time for each action. The initial server starts are not among `acts`. */
export function actionsToScriptLines({ acts, names }: Pick<HuntRunResult, 'acts' | 'names'>): RawScriptLine[] {
  return acts.flatMap(({ at, action }) => {
    const line = actionToScriptLine(action, names);
    return line === null ? [] : [{ ...line, at: formatDuration(at) }];
  });
}
