/**
 * `zablab explain --against`: compares a run with the same run in another build of Zablab, such as the commit before a
 * change to the server code. Both have the same seed, so their first difference is the direct effect of the change.
 * It's often in a server's memory, long before an event shows it.
 */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findDifferingField, type DifferingField } from '../../../base/differing-field.ts';
import { findClientDifference } from '../../../explain/changed-run/difference.ts';
import type { RunObservation } from '../../../explain/changed-run/observation.ts';
import type { Scenario } from '../../../scenario/parse-scenario.ts';
import { runToEnd } from '../../../simulation/result.ts';
import { openRun, type RunOptions } from '../../../simulation/run-scenario.ts';
import type { Terminal } from '../../io/terminal.ts';
import { packageFolder } from '../../package-root.ts';
import type { BuildComparisonJson, DifferingFieldJson } from '../explain-json.ts';
import { findExecutedEdits, readSourceLines, type SourceEdit } from './changed-code.ts';
import { nullOnInternalError } from './crash.ts';
import { describeEvent, findDifferingEvent } from './differing-event.ts';
import { againstError, type OtherBuildRun, type OtherBuildInput } from './other-build.ts';
import type { observeInput, openObserver, Probe, ProbeFlags, probesOf, Target, Watched } from './probe.ts';

interface Build {
  readonly folder: string;
  /** Starts a new run to inspect. */
  readonly start: () => Probe;
  /** What its clients saw. */
  readonly observation: RunObservation;
}

/** The exports of probe.ts. */
interface ProbeModule {
  readonly probesOf: typeof probesOf;
  readonly observeInput: typeof observeInput;
  readonly openObserver: typeof openObserver;
}

/** Throws InputError if the build's bundle is incomplete. */
export async function loadProbe(folder: string): Promise<ProbeModule> {
  const path = join(resolve(folder), 'dist', 'cli', 'probe.js');
  if (!existsSync(path)) throw againstError(`"${folder}" has no dist/cli/probe.js. Run \`npm run build\` there.`);
  return (await import(pathToFileURL(path).href)) as ProbeModule;
}

export type BuildPair = readonly [here: Build, there: Build];

export async function loadBuilds(
  other: string,
  { named, stdin, choices: { bug, ...choices } }: OtherBuildInput,
  terminal: Terminal,
): Promise<BuildPair> {
  // The scenario's warnings have been printed already.
  const quiet: Terminal = { ...terminal, err: () => undefined, readStdin: () => Promise.resolve(Buffer.from(stdin)) };
  const flags: ProbeFlags = { ...choices, ...(bug !== undefined && { mutate: bug }) };
  const load = async (folder: string): Promise<Build> => {
    const probe = await loadProbe(folder);
    const start = await probe.probesOf(named, flags, quiet);
    return { folder, start, observation: await probe.observeInput(named, flags, quiet) };
  };
  return [await load(packageFolder), await load(other)];
}

export function compareBuilds(
  other: OtherBuildRun,
  builds: BuildPair,
  scenario: Scenario,
  options: RunOptions,
): BuildComparisonJson {
  const run = openRun(scenario, options);
  const result = nullOnInternalError(() => runToEnd(run));
  const found = findDifferingEvent(other.events, scenario, options);
  const state = findDifferingState(builds, (found?.event ?? Infinity) - 1);
  const inState = state === null ? null : traceEvent(builds, state.event, { slot: state.slot, keys: state.field.keys });
  const isEffect = found?.field?.keys[0] === 'effect';
  const inEvent =
    found === null ? null : traceEvent(builds, found.step, isEffect ? { effectAfter: found.event - found.step } : null);
  const edits = [...(inState?.edits ?? []), ...(inEvent?.edits ?? [])];
  const [{ observation: mine }, { observation: theirs }] = builds;
  return {
    folder: other.folder,
    event: found?.event ?? null,
    atUs: found?.atUs ?? null,
    here: found?.here ?? null,
    there: found?.there ?? null,
    field: found === null || found.field === null || inEvent === null ? null : fieldJson(found.field, inEvent),
    comparesState: true,
    state:
      state === null || inState === null
        ? null
        : {
            event: state.event,
            ...describeEvent(other.events[state.event - 1] ?? '', run.ensemble),
            part: state.part,
            field: fieldJson(state.field, inState),
          },
    changedCode: [...new Map(edits.map((edit) => [JSON.stringify(edit), edit])).values()],
    client: findClientDifference(mine, theirs),
    violatedHere: result?.properties.flatMap(({ id, status }) => (status === 'violated' ? [id] : [])) ?? [],
    violatedThere: other.violated,
    crashedHere: result === null,
    crashedThere: other.crashed,
  };
}

interface DifferingState {
  readonly event: number;
  readonly slot: number;
  readonly part: string;
  readonly field: DifferingField;
}

/** Runs both builds in lockstep through event `last`, and compares the parts that each event touches. */
function findDifferingState([here, there]: BuildPair, last: number): DifferingState | null {
  const mine = here.start();
  const theirs = there.start();
  for (let event = 1; event <= last && mine.advance(1) && theirs.advance(1); event++) {
    const slots = [...new Set([...mine.changed(), ...theirs.changed()])].toSorted((a, b) => a - b);
    const differing = slots.flatMap((slot) => {
      const field = findDifferingField(...sharedFields(mine.part(slot), theirs.part(slot)));
      return field === null ? [] : [{ event, slot, part: (field.here === null ? theirs : mine).nameOf(slot), field }];
    });
    // Prefer a field other than a digest, because a differing digest only shows that some other field differs.
    const first = differing.find(({ field }) => !/digest$/i.test(field.path)) ?? differing[0];
    if (first !== undefined) return first;
  }

  return null;
}

/** A field that only one build's part has was added or renamed, which says nothing about behavior. */
function sharedFields(mine: unknown, theirs: unknown): [unknown, unknown] {
  if (!isRecord(mine) || !isRecord(theirs)) return [mine, theirs];
  const keys = Object.keys(mine).filter((key) => key in theirs);
  const pick = (part: Record<string, unknown>): unknown => Object.fromEntries(keys.map((key) => [key, part[key]]));
  return [pick(mine), pick(theirs)];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

interface EventTrace extends Pick<DifferingFieldJson, 'writtenHere' | 'writtenThere'> {
  readonly edits: readonly SourceEdit[];
}

/**
 * Repeats an event in both builds, to see which line writes the target and which edited code runs. `target` is null if
 * no step writes the field.
 */
function traceEvent(builds: BuildPair, event: number, target: Target | null): EventTrace {
  const watch = ({ folder, start }: Build): Watched & { readonly folder: string } => {
    const probe = start();
    if (!probe.advance(event - 1)) return { folder, stack: [], functions: [] };
    const { stack, functions } = probe.watch(target ?? { effectAfter: 0 });
    return { folder, stack: target === null ? [] : stack, functions };
  };

  const mine = watch(builds[0]);
  const theirs = watch(builds[1]);
  const withText = ({ folder, stack }: typeof mine): DifferingFieldJson['writtenHere'] =>
    stack.map((each) => ({ ...each, text: readSourceLines(folder, each.file)?.[each.line - 1] ?? null }));
  return { writtenHere: withText(mine), writtenThere: withText(theirs), edits: findExecutedEdits(mine, theirs) };
}

function fieldJson(
  { path, here, there }: DifferingField,
  { writtenHere, writtenThere }: EventTrace,
): DifferingFieldJson {
  return { path, here, there, writtenHere, writtenThere };
}
