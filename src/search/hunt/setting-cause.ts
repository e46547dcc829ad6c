/** Finds the setting that causes a violation, by repeating its run without it. */

import { notesOf } from '../../actions/note.ts';
import { pluralize } from '../../base/english.ts';
import { ZOO_DEFAULTS } from '../../ensemble/spec.ts';
import type { Violation } from '../../properties/catalog.ts';
import { InputError } from '../../scenario/input-error.ts';
import { scenarioFromPlainData, type Scenario } from '../../scenario/parse-scenario.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import { CONNECT_ATTEMPTS } from '../../zookeeper/zab/learner.ts';
import { isPlainMapping, withKey, type PlainMapping } from '../shrink/document.ts';
import { repeatsViolation } from './responsible-bugs.ts';

export interface SettingCause {
  /** The setting with its value, as the scenario has it. */
  readonly setting: string;
  /** Full sentences that say how it causes the violation. */
  readonly text: string;
}

interface Setting {
  readonly name: string;
  readonly text: string;
  /** The scenario's file without this setting. */
  readonly without: PlainMapping;
}

/** These say which servers there are, which the story shows anyway. */
const MEMBER_KEYS: readonly string[] = ['servers', 'observers'];

/**
 * Returns the setting that kept the ensemble from electing a leader, if it's known to stop real servers too. The run
 * must show how, and must be free of the violation without it.
 */
export function* findSettingCause(
  document: PlainMapping,
  options: RunOptions,
  violation: Violation,
): Generator<void, SettingCause | null> {
  const setting = listSettings(document).find(({ name }) => name.endsWith('leaderConnectDelayDuringRetryMs'));
  if (setting === undefined || violation.kind !== 'no-leader') return null;

  const giveUps = yield* countEarlyGiveUps(scenarioFromPlainData(document, 'counterexample'), options, violation);
  if (giveUps === 0 || !(yield* isSettingNeeded(setting, options, violation))) return null;

  const text =
    `The cause is the setting "${setting.text}". A follower uses up its attempts to connect before the new leader listens ` +
    `(${pluralize(giveUps, 'time')} in this run), as ZooKeeper's would. With the default of ${ZOO_DEFAULTS.leaderConnectDelayMs}, there's no such violation.`;
  return { setting: setting.text, text };
}

export function listSettings(plain: PlainMapping): Setting[] {
  return ['ensemble', 'network'].flatMap((part) => {
    const section = plain[part];
    if (!isPlainMapping(section)) return [];
    return Object.entries(section).flatMap(([name, value]) =>
      typeof value !== 'string' || MEMBER_KEYS.includes(name)
        ? []
        : [{ name, text: `${name}: ${value}`, without: withKey(plain, part, withKey(section, name, null)) }],
    );
  });
}

/** A setting also counts as needed if the scenario is invalid without it. */
export function* isSettingNeeded(
  { without }: Setting,
  options: RunOptions,
  violation: Violation,
): Generator<void, boolean> {
  try {
    return !(yield* repeatsViolation(scenarioFromPlainData(without, 'counterexample'), options, violation));
  } catch (error) {
    if (error instanceof InputError) return true;
    throw error;
  }
}

/**
 * Counts how often, since the last leader was established, a learner gave up on connecting to a server that won the
 * election before the attempts would have ended with the default delay.
 */
function* countEarlyGiveUps(scenario: Scenario, options: RunOptions, violation: Violation): Generator<void, number> {
  const defaultPatienceUs = 1000 * ZOO_DEFAULTS.leaderConnectDelayMs * (CONNECT_ATTEMPTS - 1);
  const run = openRun(scenario, options);
  const abandonedAt = new Map<number, number>();
  let count = 0;

  const simulation = openSimulation(run, ({ world, servers }) => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'established') count = 0;
      if (note.type === 'left-role' && note.why === 'no-connection') {
        for (const sid of note.operands) abandonedAt.set(sid, world.now);
      }

      const wins =
        note.type === 'elected' && servers.some(({ sid, node }) => sid === note.leader && node === world.record.node);
      if (wins && world.now - (abandonedAt.get(note.leader) ?? -Infinity) <= defaultPatienceUs) count += 1;
    }
  });

  advanceSimulation(simulation, { until: Infinity, events: violation.event });
  yield;
  return count;
}
