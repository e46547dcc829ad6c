/** Writes the runs that a hunt gives a seed as scenarios, so that they can be replayed with and without a change. */

import { affectsRun, notesOf } from '../../actions/note.ts';
import { formatDuration } from '../../base/duration.ts';
import type { World } from '../../kernel/world.ts';
import { embeddedMutationCode } from '../../mutations/custom-mutations.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { continueAtRandom } from '../from-script/random-continuation.ts';
import { scriptRunOptions } from '../from-script/script-seeds.ts';
import { playScript } from '../from-script/starting-point.ts';
import { checkedProperties, listWalkKinds, type HuntSettings } from '../hunt/campaign.ts';
import { actionsToScriptLines, runWithoutFailedLines, scenarioHeader } from '../hunt/counterexample.ts';
import { runHuntPlan, type HuntRunResult } from '../hunt/hunt-run.ts';
import { decisionsForBugs, selectedMutations } from '../hunt/required-mutations.ts';
import { clicksOf, readRunKeys, withKey, withoutEmptyLists, type PlainMapping } from '../shrink/document.ts';
import { withMutations } from '../shrink/mutations.ts';
import type { HuntPlan, TimedAction } from '../strategies/plan.ts';
import { listHuntPlans, strategyForScript } from '../strategies/strategy.ts';
import { runWalkBatch } from '../walk/batch.ts';
import type { WalkKind } from '../walk/vocabulary.ts';

/** Each scenario is written on demand, because that takes a run. */
export interface SeedScenarios {
  readonly runs: readonly (() => PlainMapping)[];
  /** The seed's many short runs: its crash probes (crash-probe.ts), and its walks. */
  readonly forks: readonly (() => PlainMapping)[];
}

interface Probe {
  readonly world: World;
  readonly firstEvent: number;
  readonly acts: TimedAction[];
}

export function listSeedScenarios(settings: HuntSettings, seed: number): SeedScenarios {
  const { script } = settings;
  if (script !== undefined) return { runs: [() => continuedScenario(script, settings, seed)], forks: [] };

  const plans = listHuntPlans(settings.strategy, seed, settings.ensemble);
  const all = plans.map((plan) => listPlanScenarios(plan, settings));
  const walks = listWalkKinds(settings, seed).flatMap((kind) => listWalkScenarios(settings, seed, kind));
  return { runs: all.flatMap(({ runs }) => runs), forks: [...all.flatMap(({ forks }) => forks), ...walks] };
}

function listWalkScenarios(settings: HuntSettings, seed: number, kind: WalkKind): SeedScenarios['forks'] {
  const { walks } = runWalkBatch(seed, decisionsForBugs(settings), {
    kind,
    ensemble: settings.ensemble,
    properties: checkedProperties(settings),
  });
  return walks.map((walk) => () => writeScenario(walk, settings));
}

function listPlanScenarios(plan: HuntPlan, settings: HuntSettings): SeedScenarios {
  const probes: Probe[] = [];
  const onProbeEvent = (world: World): void => {
    if (probes.at(-1)?.world !== world) probes.push({ world, firstEvent: world.events, acts: [] });
    for (const note of notesOf(world.record)) {
      if (note.type === 'acted' && affectsRun(note)) {
        probes.at(-1)?.acts.push({ event: world.events, at: world.now, action: note.action });
      }
    }
  };

  const hunted = runHuntPlan(plan, decisionsForBugs(settings), {
    stops: true,
    properties: checkedProperties(settings),
    onProbeEvent,
  });

  const writeProbe = ({ world, firstEvent, acts }: Probe): PlainMapping => {
    const before = hunted.acts.filter(({ event }) => event < firstEvent);
    return writeScenario({ ...hunted, acts: [...before, ...acts], virtualUs: world.now }, settings);
  };

  return { runs: [() => writeScenario(hunted, settings)], forks: probes.map((probe) => () => writeProbe(probe)) };
}

function writeScenario(run: HuntRunResult, settings: HuntSettings): PlainMapping {
  const bugs = selectedMutations(settings).map(({ id }) => id);
  const head = {
    ...scenarioHeader(run.plan, settings, bugs),
    name: `seed ${run.plan.seed}`,
    until: formatDuration(run.virtualUs),
    script: actionsToScriptLines(run),
  };
  return toPlainValues({ ...head, script: runWithoutFailedLines(head).script });
}

function continuedScenario(script: string, settings: HuntSettings, seed: number): PlainMapping {
  const scenario = parseScenario(script, 'scenario');
  const options = scriptRunOptions(scenario, settings);
  const start = playScript(scenario, options);
  let endUs = start.simulation.ensemble.world.now;
  const { clicks } = continueAtRandom(start, seed, {
    strategy: strategyForScript(settings.strategy),
    properties: settings.properties,
    onEvent: ({ now }) => (endUs = now),
  });

  const own = withMutations(readRunKeys(scenario), options.mutations);
  return toPlainValues({
    ...withKey(own, 'preset', options.preset === 'fixed' ? null : options.preset),
    ...embeddedMutationCode(options.mutations),
    until: formatDuration(endUs),
    clicks: [...clicksOf(own), ...clicks],
  });
}

function toPlainValues(document: PlainMapping): PlainMapping {
  return readRunKeys(parseScenario(formatScenarioYaml(withoutEmptyLists(document)), 'changed run'));
}
