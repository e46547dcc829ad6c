/** Warnings about a client's settings and its program. */

import type { Action } from '../../actions/action.ts';
import type { EventNote } from '../../actions/note.ts';
import { isUp } from '../../actions/server-ref.ts';
import { OTHER_SERVERS } from '../../actions/verbs/partition.ts';
import { assert } from '../../base/assert.ts';
import { formatDuration } from '../../base/duration.ts';
import { joinFirstFew } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { strandedClients } from '../../ensemble/names.ts';
import { hasEditedSettings } from '../../ensemble/server-program.ts';
import { unknownPeerFailure } from '../../programs/calls.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { atLine } from '../../text/narration/programs.ts';
import { scenarioClients } from '../ensemble-spec.ts';
import type { RunWarning } from './warning.ts';

function clientOfEvent({ document }: Scenario, { clients, world }: Ensemble) {
  return document.clients?.[clients.findIndex(({ node }) => node === world.record.node)];
}

export function groupOfEvent(scenario: Scenario, ensemble: Ensemble): string {
  const client = clientOfEvent(scenario, ensemble);
  assert(client !== undefined, "the event is a client's");
  return client.group ?? client.name;
}

export function waitForClients(names: readonly string[]): string {
  return `until: ${names.join(', ')} ${names.length > 1 ? 'are' : 'is'} connected`;
}

/** Only a timeout that the scenario asks for counts. */
export function changedTimeoutWarning(scenario: Scenario, ensemble: Ensemble, grantedMs: number): RunWarning | null {
  const client = clientOfEvent(scenario, ensemble);
  if (client?.timeout === undefined || Math.floor(client.timeout / 1000) === grantedMs) return null;

  const { name, group = name, timeout, entry } = client;
  const advice =
    grantedMs * 1000 < timeout
      ? 'Raise maxSessionTimeout (default: 20 ticks)'
      : 'Lower minSessionTimeout (default: 2 ticks)';

  const where = hasEditedSettings(ensemble.world) ? 'on every server' : 'under "ensemble"';
  return {
    kind: 'timeout-changed',
    text: `${group} asked for a session timeout of ${formatDuration(timeout)}, but the server granted ${formatDuration(grantedMs * 1000)}. ${advice} ${where}`,
    place: scenario.placeOf(['clients', entry, 'timeout']),
  };
}

/**
 * Drops the warning about a client's earlier timeout when it gets a new one, since a restart may have changed the
 * limits.
 */
export function withoutOldTimeout(
  warnings: readonly RunWarning[],
  scenario: Scenario,
  ensemble: Ensemble,
): readonly RunWarning[] {
  const client =
    warnings.length > 0 && hasEditedSettings(ensemble.world) ? clientOfEvent(scenario, ensemble) : undefined;
  if (client?.timeout === undefined) return warnings;

  const { line, column } = scenario.placeOf(['clients', client.entry, 'timeout']);
  return warnings.filter(
    ({ kind, place }) => kind !== 'timeout-changed' || place.line !== line || place.column !== column,
  );
}

/** A partition with a single group means to cut off everything else. */
export function strandedWarning(ensemble: Ensemble, line: ScriptLine, action: Action): RunWarning | null {
  if (line.verb !== 'partition' || action.type !== 'partition' || line.value.length < 2) return null;
  const names = strandedClients(ensemble, action.groups)
    .filter(({ node, client }) => isUp(ensemble, node) && peek(ensemble.world.parts, client).state !== 'CLOSED')
    .map(({ name }) => name);
  if (names.length === 0) return null;

  // It keeps them out on purpose.
  if (line.value.flat().includes(OTHER_SERVERS)) return null;

  const text = `the partition leaves out ${joinFirstFew(names)}, who can't reach any server. List every client in a group, or add "rest" to one`;
  return { kind: 'left-out', text, place: line.place };
}

/** A group that has `servers` doesn't spread over them. Setting `shuffle` either way turns this off. */
export function crowdedServerWarnings({ document, placeOf }: Scenario): RunWarning[] {
  if (document.clients?.some(({ servers }) => servers !== undefined) !== true) return [];

  return scenarioClients(document).flatMap(({ group, servers: [first, second] }, i, all): RunWarning[] => {
    const client = document.clients?.[i];
    const isCrowd = group !== undefined && all[i + 1]?.group === group;
    if (client === undefined || client.shuffle !== undefined || second === undefined || !isCrowd) return [];

    const text = `every client of ${group} tries ${first} first. To pick at random as the Java client does, add "shuffle: true"`;
    return [{ kind: 'misread', text, place: placeOf(['clients', client.entry, 'servers']) }];
  });
}

/** An empty name is usual while nobody has registered. */
export function unknownPeerWarning(
  scenario: Scenario,
  ensemble: Ensemble,
  { peer, place }: Extract<EventNote, { readonly type: 'call-sent' }>,
): RunWarning | null {
  if (peer === '' || ensemble.spec.clients.some(({ name }) => name === peer)) return null;
  const client = clientOfEvent(scenario, ensemble);
  if (client === undefined) return null;

  const { message } = unknownPeerFailure(
    peer,
    ensemble.spec.clients.map(({ name }) => name),
  );

  const text = `a call from ${client.group ?? client.name} failed${atLine(place)}, because ${message}`;
  return { kind: 'unchecked-failure', text, place: scenario.placeOf(['clients', client.entry, 'run']) };
}

/** A client that's declared as down may be meant to stay so. */
export function unstartedPrograms(
  { document, placeOf }: Scenario,
  { clients, spec }: Ensemble,
  started: readonly number[],
): RunWarning[] {
  return clients.flatMap(({ node, name }, i): RunWarning[] => {
    const client = document.clients?.[i];
    if (client?.run === undefined || spec.clients[i]?.comesLater === true || started.includes(node)) return [];
    return [
      {
        kind: 'no-effect',
        text: `${name}'s program never started, because it never got a session`,
        place: placeOf(['clients', client.entry, 'run']),
      },
    ];
  });
}
