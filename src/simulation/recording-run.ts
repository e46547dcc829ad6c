/** Opens a recorded session like any other run, from its scenario and its recorded inputs. */

import type { Action } from '../actions/action.ts';
import { hashText } from '../base/hash.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { isServer } from '../ensemble/views.ts';
import { guestAt } from '../kernel/node-index.ts';
import { InputError, type SourceLocation } from '../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { isRecordingFile } from '../scenario/recording-format.ts';
import { hashNamed } from '../zookeeper/server/tree/digest-hashes.ts';
import { nodesInAction } from './recording-actions.ts';
import { parseRecording, type RecordedRun, type RecordingHeader } from './recording-file.ts';
import type { RunOptions } from './run-scenario.ts';
import type { RunMonitor, Simulation } from './simulation.ts';

/** Arguments for `openRun`. */
export interface RunArguments {
  readonly scenario: Scenario;
  readonly options: RunOptions;
}

/** Reads a file that is either a scenario or a recorded session. Throws InputError. */
export function parseScenarioOrRecording(
  text: string,
  file: string,
): RunArguments & { readonly session: RecordedRun | null } {
  if (!isRecordingFile(text)) return { scenario: parseScenario(text, file), options: {}, session: null };
  const session = parseRecording(text, file);
  return { ...runArgumentsFromRecording(session, file), session };
}

/** Returns the served ensemble in its initial state, without inputs. Throws InputError. */
export function runArgumentsFromHeader(head: RecordingHeader): RunArguments {
  const { formatVersion, scenario, file, seed, preset, mutations, startUs, zoo, server, real } = head;
  // A run with a real server repeats a scenario, which may use any operation.
  const matchesRelease = formatVersion > 1 && real === undefined;
  const options = {
    ...(seed === null ? {} : { seed }),
    ...(preset === null ? {} : { preset }),
    ...(mutations === null ? {} : { mutations }),
    serving: {
      startUs,
      zoo,
      server: { ...withHash(server), matchesRelease },
      apps: head.apps ?? [],
      runsApps: head.runsApps === true,
      hasSimulatedTiming: head.hasSimulatedTiming === true,
      ...(real === undefined ? {} : { real }),
    },
  };

  return { scenario: parseScenario(scenario, file), options };
}

/** Returns the run of a session with its inputs. `file` is the name used in error messages. Throws InputError. */
export function runArgumentsFromRecording({ head, inputs, end }: RecordedRun, file: string): RunArguments {
  const { scenario, options } = runArgumentsFromHeader(head);
  // Times in the file are those of the servers' clocks, so the start is subtracted.
  const entries: RunOptions['entries'] = (ensemble) => {
    let added = 0;
    return inputs.map(({ after, at, action }, i) => {
      checkNodes(ensemble, action, added, { file, line: i + 2, column: 1 });
      if (action.type === 'add') added += 1;
      return { after, at: at - head.startUs, what: action };
    });
  };
  return { scenario, options: { ...options, entries, recorded: { version: head.version, end } } };
}

/** Returns the event by which the replay has diverged from the recording; null if no difference is known. */
export function findReplayDivergence(
  { end }: RecordedRun,
  { ensemble, log }: Pick<Simulation<RunMonitor>, 'ensemble' | 'log'>,
): number | null {
  const moved = log.find(({ after, behind }) => after !== behind);
  if (moved !== undefined) return moved.after + 1;
  return end === null || end.traceHash === hashText(ensemble.world.hash) ? null : end.events;
}

/**
 * Checks that all nodes in the action exist and have the right kind, which the world takes for granted. `added` is the
 * number of servers that earlier inputs add.
 */
function checkNodes(ensemble: Ensemble, action: Action, added: number, place: SourceLocation): void {
  const { world, clients, outside } = ensemble;
  const isOne = (node: number): boolean =>
    isServer(ensemble, node) || (node >= world.nodes.length && node < world.nodes.length + added);
  const check = (node: number, isRight: boolean, expected: string): void => {
    if (!isRight) throw new InputError(place, `this input refers to node ${node}, but it must be ${expected}`);
  };
  const isApp = (node: number): boolean => !('node' in action) && guestAt(world, node) !== null;
  for (const node of nodesInAction(action)) {
    check(
      node,
      node < world.nodes.length + added || isApp(node),
      `one of the ${world.nodes.length} nodes in the recording`,
    );
  }

  if ('server' in action) check(action.server, isOne(action.server), 'a server');
  if (action.type === 'reset-stats') check(action.node, isOne(action.node), 'a server');
  if ('client' in action && 'node' in action.client) {
    const { node } = action.client;
    check(
      node,
      clients.some((client) => client.node === node),
      'a client',
    );
  }

  if ('connection' in action) check(action.node, action.node === outside?.node, 'the node for real clients');
}

/** Replaces the name of the digest algorithm in the file with its hash function. Throws InputError. */
function withHash({ digestAlg, ...server }: RecordingHeader['server']): NonNullable<RunOptions['serving']>['server'] {
  if (digestAlg === undefined) return server;
  const digestHash = hashNamed(String(digestAlg));
  if (digestHash === null) {
    throw new InputError(
      { file: 'server.digestAlg', line: 0, column: 0 },
      `must be SHA1, SHA-256, or SHA-512, but got "${String(digestAlg)}"`,
    );
  }
  return { ...server, digestHash };
}
