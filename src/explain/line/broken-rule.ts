/**
 * Explains a broken `always` or `eventually` in a scenario without programs. There's no application to blame, so it's
 * told like a failed line.
 */

import { notesOf } from '../../actions/note.ts';
import { escapeControlChars } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isServer } from '../../ensemble/views.ts';
import type { Violation, ViolationFor } from '../../properties/catalog.ts';
import { parseCondition } from '../../scenario/condition.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { parseLimit } from '../../scenario/workloads/measurement-names.ts';
import { conditionHolds, isAboutBeliefs } from '../../simulation/conditions/evaluate-condition.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { capitalizeSentence } from '../../text/capitalization.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import { faultActionAt } from '../../view/record/fault-spans.ts';
import type { Explanation, ExplanationStep } from '../steps/explanation.ts';
import { decisive, faultsAmong, type Account } from './account.ts';
import { chainOf, describeCause } from './cause.ts';
import { accountForCondition } from './condition.ts';
import { accountForDisconnect } from './connection.ts';
import { findOutlook } from './outlook.ts';
import { makeScene, type LineRecord, type Scene } from './record.ts';
import { shortenHistory } from './shorten.ts';

type BrokenRule = Extract<ViolationFor<'I-APP'>, { readonly operands: { readonly condition: string } }>;

/** A traced run at its violation. */
interface RunAtViolation {
  readonly scenario: Scenario;
  readonly ensemble: Ensemble;
  readonly record: LineRecord;
  /** The script's line for each event that one performed. */
  readonly scriptLines: ReadonlyMap<number, number>;
  /** The events of the faults that replays found to be needed. */
  readonly needed: readonly number[];
}

export const SCRIPT_RULE_HEADLINES: Readonly<Record<BrokenRule['kind'], string>> = {
  always: 'A condition under "always" stopped holding',
  'never-held': 'A condition under "always" never held',
  eventually: 'A condition under "eventually" didn\'t hold in the end',
};

export function breaksScriptRule({ document }: Scenario, violation: Violation): violation is Violation & BrokenRule {
  return violation.property === 'I-APP' && 'condition' in violation.operands && !runsPrograms(document);
}

/** Returns the parts of the explanation that differ from an application's. `last` is the violation's own step. */
export function* explainScriptRule(
  run: RunAtViolation,
  rule: BrokenRule,
  last: ExplanationStep,
): Generator<void, Pick<Explanation, 'headline' | 'invariant' | 'steps' | 'blame'>> {
  const scene = makeScene(run.record, run.ensemble);
  const account = accountForRule(run.scenario, scene, rule);
  const cause = describeCause(account.cause, yield* findOutlook(account.cause, null));

  const mentioned = [...run.needed, ...chainOf(account.cause).flatMap(({ blames }) => blames)];
  const everyone = run.ensemble.world.nodes.map(({ index }) => index);
  const faults = faultsAmong(scene, everyone).filter(({ event }) => mentioned.includes(event));
  const history = shortenHistory([...account.steps, ...faults.map(decisive)]).steps;
  const steps = [...history.map((step) => toExplanationStep(run, scene, step)), last];

  return {
    headline: SCRIPT_RULE_HEADLINES[rule.kind],
    invariant: { id: 'I-APP', statement: "The scenario's always and eventually conditions hold." },
    steps: steps.map((step, i) => ({ ...step, number: i + 1 })),
    blame: cause === null ? '' : escapeControlChars(`${capitalizeSentence(cause, scene)}.`),
  };
}

function accountForRule(scenario: Scenario, scene: Scene, { kind, operands }: BrokenRule): Account {
  const { world } = scene.ensemble;

  // An `always` breaks in the very event that ends it. By then a client can already reconnect, so its state doesn't
  // show why it had to.
  const isDisconnect = notesOf(world.record).some(
    (note) => note.type === 'client-state' && note.state === 'CONNECTING',
  );
  if (kind === 'always' && isDisconnect) {
    return accountForDisconnect(scene, { node: world.record.node, event: world.record.id });
  }

  // A limit on a measurement could also parse as a condition on a server's metric.
  const condition = parseLimit(operands.condition, scenario) === null ? parseCondition(operands.condition) : null;
  if (condition === null) return { cause: null, steps: [] };

  // A paused process still believes in the condition, so its state explains nothing.
  const scope = scriptStateOf(world);
  const isBelieved = kind === 'always' && isAboutBeliefs(condition) && conditionHolds(scene.ensemble, condition, scope);
  return isBelieved ? { cause: null, steps: [] } : accountForCondition(scene, condition, scope);
}

function toExplanationStep(
  run: RunAtViolation,
  scene: Scene,
  { event, at, subject, text }: CausalStep,
): Omit<ExplanationStep, 'number'> {
  const node = scene.evidence.entries.find((entry) => entry.event === event)?.node ?? -1;
  const isOnServer = isServer(run.ensemble, node);
  const isFault = faultActionAt(scene.evidence.faultSnapshots, event) !== null;
  const line = run.scriptLines.get(event);

  return {
    kind: isFault ? 'fault' : isOnServer ? 'election' : 'request',
    event,
    at,
    title: subject === '' ? capitalizeSentence(text, scene) : `${subject} ${text}`,
    text: '',
    sequel: '',
    node,
    servers: isOnServer ? [node] : [],
    clients: isOnServer || node === -1 ? [] : [node],
    zxids: [],
    paths: [],
    callouts: [],
    contrast: null,
    place: null,
    scriptLines: line === undefined ? [] : [line],
  };
}
