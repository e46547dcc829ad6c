/** Opens a run for applications, and writes it as a recorded session that others can replay. */

import { hashText } from '../base/hash.ts';
import { VERSION } from '../base/version.ts';
import { applicationsOf } from '../ensemble/applications.ts';
import { toRecordedInput } from '../gateway/recording.ts';
import { checkOptionKeys } from '../library/client/arguments.ts';
import { SIMULATE_OPTION_KEYS, keySet, parseSimulateOptions } from '../library/options.ts';
import type { ProgramRuntime } from '../library/runtime.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { readScenarioYaml } from '../scenario/variables.ts';
import { scenarioServers } from '../simulation/ensemble-spec.ts';
import { formatRecording, createRecordingHeader, type RecordingHeader } from '../simulation/recording-file.ts';
import { runArgumentsFromHeader } from '../simulation/recording-run.ts';
import { describeLaterPatches } from '../simulation/releases.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import { warn, readAppSettings, type AppSettings } from './app-settings.ts';
import { parseConnectString, FIRST_SERVER_ADDRESS } from './connect.ts';
import type { TakeOverSetup } from './take-over-types.d.ts';
import type { SocketAddress } from './virtual-socket.ts';

/**
 * Wall-clock time at which every run begins: 2026-01-01 UTC, in microseconds since 1970. It is fixed, so that equal
 * seeds give equal runs.
 */
const START_US = 1_767_225_600_000_000;

/** The options of `takeOver` that `simulate` doesn't have. */
export const TAKE_OVER_KEYS: readonly string[] = ['connectString', 'properties'];

export interface AppSession {
  readonly head: RecordingHeader;
  readonly run: Run;
  readonly settings: AppSettings;
  /** Addresses of the servers, in the order of the servers. */
  readonly addresses: readonly SocketAddress[];
}

/** Opens a run for applications. Throws the same errors as `simulate` for invalid options. */
export function openAppSession(all: TakeOverSetup): AppSession {
  checkOptionKeys('takeOver', all, { ...SIMULATE_OPTION_KEYS, ...keySet(TAKE_OVER_KEYS) });
  const settings = readAppSettings(all);
  const { connectString, properties: _, ...options } = { ...all, config: settings.config };
  const listed = connectString === undefined ? null : parseConnectString(connectString);
  const observers = Number(options.observers ?? options.ensemble?.observers ?? 0);
  const voters =
    listed === null || options.ensemble?.servers !== undefined ? {} : { servers: listed.length - observers };
  const { scenario: requested, options: overrides } = parseSimulateOptions({ ...voters, ...options });
  const count = scenarioServers(requested.document).length;
  const addresses =
    listed ??
    Array.from({ length: count }, (_, i) => ({ ...FIRST_SERVER_ADDRESS, port: FIRST_SERVER_ADDRESS.port + i }));
  if (addresses.length !== count) {
    throw new TypeError(
      `connectString needs one address for each of the ${count} servers, but it has ${addresses.length}`,
    );
  }

  const { seed = null, preset = null, mutations = null, check } = overrides;
  const head = createRecordingHeader({
    version: VERSION,
    file: 'takeOver',
    scenario: withDefaultLatencies(requested.source),
    seed,
    preset,
    mutations: mutations === null ? null : [...mutations],
    startUs: START_US,
    runsApps: true,
    zoo: settings.zoo,
    server: { ...settings.server, clientPorts: addresses.map(({ port }) => port).join(',') },
  });

  const { scenario, options: serving } = runArgumentsFromHeader(head);
  for (const note of describeLaterPatches(scenario, preset)) warn(note);
  return {
    head,
    settings,
    addresses,
    run: openRun(scenario, { ...serving, ...(check === undefined ? {} : { check }) }),
  };
}

/**
 * Sets disk and network latencies to the defaults of `simulate`. The defaults for real clients are faster than any real
 * ensemble.
 */
function withDefaultLatencies(source: string): string {
  const { mode = 'fine', network, ensemble, ...rest } = plainOf(source);
  return formatScenarioYaml({
    ...rest,
    mode,
    ensemble: { fsync: '0.6ms..2ms', ...(ensemble as object | undefined) },
    network: { latency: '0.2ms..0.5ms', ...(network as object | undefined) },
  });
}

function plainOf(source: string): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(readScenarioYaml(source, 'takeOver').plain ?? {}));
}

/**
 * Returns the recorded session. It replays without the applications, and marks the event at which a property of the
 * test failed.
 */
export function exportRecordedSession(
  start: RecordingHeader,
  { simulation, ensemble, violation }: ProgramRuntime,
): string {
  const { world } = ensemble;
  const head = { ...start, apps: [...applicationsOf(ensemble).keys()] };
  const mark = violation === null ? null : { event: violation.event, says: violation.sentence };
  return formatRecording({
    head: mark === null ? head : { ...head, scenario: formatScenarioYaml({ ...plainOf(head.scenario), mark }) },
    inputs: simulation.log.map((entry) => toRecordedInput(entry, head.startUs)),
    end: { events: world.events, traceHash: hashText(world.hash) },
  });
}
