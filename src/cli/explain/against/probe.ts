/**
 * Steps through a run, exposes its state, and reports which source lines wrote it. `--against` loads this module from
 * both builds' bundles, so its exports must stay compatible with those of earlier versions.
 */

import { valueAtPath, type FieldKey } from '../../../base/differing-field.ts';
import { disown, ownedSlots } from '../../../base/parts.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { observeScenario, type RunObservation } from '../../../explain/changed-run/observation.ts';
import { contextOf } from '../../../kernel/context.ts';
import { THREAD, type ThreadPart } from '../../../kernel/thread-state.ts';
import type { World } from '../../../kernel/world.ts';
import { loadPrograms } from '../../../library/sandbox/load-programs.ts';
import type { LinkOverrides } from '../../../scenario/link.ts';
import { scenarioFromPlainData } from '../../../scenario/parse-scenario.ts';
import { openRun } from '../../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../../simulation/simulation.ts';
import { nameStateParts } from '../../../view/inspector/part-names.ts';
import { readRunInput, type RunInput } from '../../io/run-input.ts';
import type { RunFlags } from '../../io/run-options.ts';
import type { Terminal } from '../../io/terminal.ts';
import { loadCustomMutations } from '../../workers/custom-mutations.ts';
import { nullOnInternalError } from './crash.ts';
import { callStack, functionsRunBy, type SourceLine, type SourceRange } from './source-lines.ts';
import { withWatchpoint } from './watchpoint.ts';

/** A field of the state, or `effect` for the effect that a later event performs, this many events after the watched one. */
export type Target = { readonly slot: number; readonly keys: readonly FieldKey[] } | { readonly effectAfter: number };

export interface Watched {
  /** The line that wrote the target, followed by its callers. Empty if the event didn't write it. */
  readonly stack: readonly SourceLine[];
  readonly functions: readonly SourceRange[];
}

export interface Probe {
  /** Runs this many events. Returns false if the run ends or crashes first. */
  readonly advance: (events: number) => boolean;
  /** Slots of the parts that the latest `advance` may have changed. */
  readonly changed: () => readonly number[];
  readonly part: (slot: number) => unknown;
  /** For example `s1 thread QuorumPeer`. */
  readonly nameOf: (slot: number) => string;
  /** Runs the next event and watches the target. The probe can't be used afterward. */
  readonly watch: (target: Target) => Watched;
}

/** Every build takes the bugs as `mutate`, which is also their field in a link. */
export type ProbeFlags = Omit<RunFlags, 'bug'> & Pick<LinkOverrides, 'mutate'>;

function readProbedInput(named: string, { mutate, ...flags }: ProbeFlags, terminal: Terminal): Promise<RunInput> {
  return readRunInput(named, { ...flags, ...(mutate !== undefined && { bug: mutate }) }, terminal);
}

/** Reads the scenario, and returns a function that starts a new run of it. */
export async function probesOf(named: string, flags: ProbeFlags, terminal: Terminal): Promise<() => Probe> {
  const { scenario, options } = await readProbedInput(named, flags, terminal);
  return () => {
    const run = openRun(scenario, options);
    const simulation = openSimulation(run);
    const { world } = run.ensemble;
    const step = (events: number): boolean => {
      disown(world.parts);
      return events === 0 || nullOnInternalError(() => advanceSimulation(simulation, { events })) === 'events';
    };

    return {
      advance: step,
      changed: () => ownedSlots(world.parts),
      part: (slot) => partOf(world, slot),
      nameOf: (slot) => nameOf(run.ensemble, slot),
      watch: (target) => watch(world, target, step),
    };
  };
}

/** Reads the scenario, and plays it to its end. */
export async function observeInput(named: string, flags: ProbeFlags, terminal: Terminal): Promise<RunObservation> {
  const { scenario, options } = await readProbedInput(named, flags, terminal);
  return observeScenario(scenario, options);
}

/**
 * Loads the user's code as a hunt's thread does, and returns a function that plays that hunt's scenarios, given as
 * plain values.
 */
export async function openObserver(
  bugFiles: readonly string[],
  code: string | null,
  script: string,
): Promise<(document: unknown) => RunObservation> {
  for (const file of bugFiles) await loadCustomMutations(file);
  if (code !== null) await (await import('../../../lab/sandbox/embedded-code.ts')).loadEmbeddedCode(code, 'scenario');
  await loadPrograms(script);
  return (document) => observeScenario(scenarioFromPlainData(document, 'scenario'));
}

function partOf({ parts }: World, slot: number): unknown {
  if (parts.kinds[slot] !== THREAD) return parts.values[slot];
  // The kernel stores pending effects in reverse, which would make their last difference look like the first.
  const { todo, ...rest } = parts.values[slot] as ThreadPart;
  return { pendingEffects: todo.toReversed(), ...rest };
}

function nameOf(ensemble: Ensemble, slot: number): string {
  const { nodes, parts, record } = ensemble.world;
  const { node, name } = nameStateParts(ensemble).get(slot) ?? {
    node: record.node,
    name: parts.kinds[slot]?.name ?? 'part',
  };
  return node === -1 ? name : `${nodes[node]?.name} ${name}`;
}

function watch(world: World, target: Target, step: (events: number) => boolean): Watched {
  const requests = watchEffects(world);
  if ('effectAfter' in target) {
    const functions = functionsRunBy(() => step(1));
    step(target.effectAfter);
    return { stack: requests.get(world.record.effect) ?? [], functions };
  }

  const { slot, keys } = target;
  const { values } = world.parts;
  let stack: readonly SourceLine[] = [];
  world.parts.values = withWatchpoint(values, [slot, ...keys], () => (stack = callStack()));
  const functions = functionsRunBy(() => step(1));
  world.parts.values = values;

  // The kernel stores a pending effect, but the line of interest is the one that requested it.
  return { stack: requests.get(valueAtPath(partOf(world, slot), keys.slice(0, 2))) ?? stack, functions };
}

/** Records the call stack of each effect that a step requests from now on. */
function watchEffects(world: World): ReadonlyMap<unknown, readonly SourceLine[]> {
  const requests = new Map<unknown, readonly SourceLine[]>();
  for (const node of world.nodes) {
    const { effects } = contextOf(world, node);
    effects.push = (...added) => {
      for (const effect of added) requests.set(effect, callStack());
      return Array.prototype.push.apply(effects, added);
    };
  }
  return requests;
}
