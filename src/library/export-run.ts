/**
 * Exports a run as a scenario file or a link. Neither contains the user's programs: the log has everything that they
 * did.
 */

import { formatDuration } from '../base/duration.ts';
import { hashText } from '../base/hash.ts';
import { VERSION } from '../base/version.ts';
import { presetMutations } from '../mutations/presets.ts';
import { replaceClicksSection, type ManualAction } from '../scenario/click.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import type { RunLink } from '../scenario/link.ts';
import { writeFragment, writeFragmentSync } from '../scenario/share/fragment.ts';
import { readScenarioYaml } from '../scenario/variables.ts';
import { LOCAL_WEB_UI_URL, type ViolationRecord } from './errors.ts';
import type { ProgramRuntime } from './runtime.ts';
import type { ScenarioClient } from './simulate-types.d.ts';

interface NodeProcess {
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly getBuiltinModule?: (name: 'node:zlib') => { readonly deflateRawSync: (bytes: Uint8Array) => Uint8Array };
}

export function exportScenario(runtime: ProgramRuntime): string {
  return replaceClicksSection(scenarioHeader(runtime), recordedActions(runtime));
}

/** Returns a link that opens at the violation, or at the current event if there is none. */
export function exportLink(runtime: ProgramRuntime): RunLink {
  return createRunLink(runtime, scenarioHeader(runtime), recordedActions(runtime));
}

/** Returns a link for `text`, which is a scenario or a recorded session. */
export function createRunLink(
  { ensemble: { world }, violation }: ProgramRuntime,
  text: string,
  clicks: readonly ManualAction[],
): RunLink {
  const event = violation?.event ?? world.events;
  const hash = event === world.events ? hashText(world.hash) : null;
  return { ...linkFromStart(text), clicks, event, hash };
}

export async function formatLink(link: RunLink, page = pageAddress()): Promise<string> {
  return page + (await writeFragment(link));
}

/** Makes the link open at `event`, which may be an earlier one. */
export function formatLinkSync(link: RunLink, event: number, page = pageAddress()): string {
  const deflate = findProcess()?.getBuiltinModule?.('node:zlib').deflateRawSync;
  return page + writeFragmentSync(event === link.event ? link : { ...link, event, hash: null }, deflate);
}

/** Returns a link that opens a scenario at an event, or plays it from the start. */
export function linkToScenario(text: string, event: number | null = null): Promise<string> {
  return formatLink({ ...linkFromStart(text), event });
}

export function linkFromStart(text: string): RunLink {
  return {
    scenario: { text },
    choices: {},
    clicks: [],
    event: null,
    hash: null,
    marks: [],
    lesson: null,
    engine: VERSION,
  };
}

function pageAddress(): string {
  return findProcess()?.env?.['ZABLAB_PAGE'] ?? LOCAL_WEB_UI_URL;
}

/** Undefined outside Node. */
function findProcess(): NodeProcess | undefined {
  return (globalThis as { readonly process?: NodeProcess }).process;
}

/** Returns the run as a scenario with one additional client, which is not started yet. */
export function exportScenarioWithClient(runtime: ProgramRuntime, client: ScenarioClient): string {
  const {
    until: _,
    mark: __,
    ...head
  } = Object.fromEntries(Object.entries(readScenarioYaml(scenarioHeader(runtime), 'simulate').plain ?? {}));
  const { clients = [] } = runtime.run.scenario.document;
  const names = Array.isArray(head['clients'])
    ? (head['clients'] as readonly unknown[])
    : clients.map(({ name }) => name);
  return replaceClicksSection(
    formatScenarioYaml({ ...head, clients: [...names, { ...client, start: 'none' }] }),
    recordedActions(runtime),
  );
}

/** Scenario without the calls: the options of the run, and the current time as its end. */
function scenarioHeader({ run, ensemble, violation }: ProgramRuntime): string {
  const { scenario, seed, preset, mutations, check } = run;
  const { plain } = readScenarioYaml(scenario.source, scenario.file);
  const ofPreset = presetMutations(preset) ?? [];
  const own = mutations.filter((mutation) => !ofPreset.includes(mutation)).map(({ id }) => id);
  const { script, expect: _, clicks: __, ...head } = Object.fromEntries(Object.entries(plain ?? {}));
  return formatScenarioYaml({
    ...head,
    seed,
    ...(preset === 'fixed' ? {} : { preset }),
    ...(own.length === 0 ? {} : { mutations: own }),
    ...(check.length === 0 ? {} : { check }),
    until: formatDuration(ensemble.world.now),
    ...(violation === null ? {} : { mark: failureMarker(violation) }),
    ...(script === undefined ? {} : { script }),
  });
}

function failureMarker({ event, sentence }: ViolationRecord): { readonly event: number; readonly says: string } {
  return { event, says: sentence };
}

function recordedActions({ simulation }: ProgramRuntime): ManualAction[] {
  return simulation.log.flatMap(({ after, at, written }) =>
    written === undefined ? [] : [{ after, at, line: written }],
  );
}
