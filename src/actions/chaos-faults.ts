/**
 * Chaos injects one random fault per interval and ends it before the next. The faults depend only on the seed and the
 * settings. The script's driver imports this file, so it must not import the parser, which the home page doesn't load.
 */

import { assert } from '../base/assert.ts';
import { drawBelow, streamOf, subStream } from '../base/random.ts';
import { applicationsOf } from '../ensemble/applications.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { EXTERNAL_CLIENTS_NODE_NAME } from '../ensemble/external-clients.ts';
import type { ClientFaultKind, ClientOptions } from '../ensemble/spec.ts';
import { currentServers } from '../ensemble/views.ts';
import type { DriverPart } from '../kernel/driver.ts';
import { nodesToStart } from '../kernel/node-index.ts';
import { stallThreads } from '../kernel/stall.ts';
import { QUORUM_PEER } from '../zookeeper/zab/thread-kinds.ts';
import { applyAction } from './action.ts';
import type { VerbLine } from './catalog.ts';
import { actionsForLine } from './line.ts';
import { formatPacketLoss } from './link-quality.ts';
import { ALL_CHAOS_KINDS, CHAOS_KINDS, chaosStateOf, type ChaosState, type FaultLine } from './verbs/chaos.ts';

export type ChaosKind = (typeof CHAOS_KINDS)[number];

export interface ChaosSettings {
  readonly kinds: readonly ChaosKind[];
  /** Virtual microseconds from one fault to the next. */
  readonly everyUs: number;
}

type RandomInt = (below: number) => number;

export const asWritten = (parsed: VerbLine): FaultLine => ({ written: { [parsed.verb]: parsed.value }, parsed });
const onProcess = (verb: 'kill' | 'start' | 'pause' | 'resume', name: string): FaultLine => ({
  written: { [verb]: name },
  parsed: { verb, value: [name] },
});
const powerLoss = (server: string): FaultLine => ({
  written: { 'power-loss': server },
  parsed: { verb: 'power-loss', value: { server } },
});
const lossyLink = (from: string, to: string, loss: number): FaultLine => ({
  written: { link: { from, to, loss: formatPacketLoss(loss) } },
  parsed: { verb: 'link', value: { from, to, loss } },
});
const slowDisk = (server: string, slow: number): FaultLine => ({
  written: { disk: { server, slow: String(slow) } },
  parsed: { verb: 'disk', value: { server, slow } },
});

/** The line that begins each kind of fault and the line that ends it. `servers` is shuffled. */
export const SERVER_FAULTS: Readonly<
  Record<ChaosKind, (servers: readonly string[], draw: RandomInt) => readonly [FaultLine, FaultLine]>
> = {
  crash: ([server = '']) => [onProcess('kill', server), onProcess('start', server)],
  power: ([server = '']) => [powerLoss(server), onProcess('start', server)],
  pause: ([server = '']) => [onProcess('pause', server), onProcess('resume', server)],
  partition: (servers, draw) => [
    asWritten({ verb: 'partition', value: [servers.slice(0, 1 + draw(servers.length >> 1))] }),
    asWritten({ verb: 'heal', value: 'all' }),
  ],
  loss: ([from = '', to = ''], draw) => [
    lossyLink(from, to, 100_000 * (2 + draw(5))),
    asWritten({ verb: 'link', value: { from, to } }),
  ],
  disk: ([server = '']) => [slowDisk(server, 100), slowDisk(server, 1)],
};

type ClientChaosKind = Exclude<ChaosState['kinds'][number], ChaosKind>;

/** The lines for a client with a name. A fault that lasts has a second line, which ends it. */
export const CLIENT_FAULTS: Readonly<Record<ClientFaultKind, (client: string) => readonly FaultLine[]>> = {
  crash: (client) => [onProcess('kill', client), onProcess('start', client)],
  pause: (client) => [onProcess('pause', client), onProcess('resume', client)],
  'lose-request': (client) => [asWritten({ verb: 'lose-request', value: { client } })],
  disconnect: (client) => [asWritten({ verb: 'close', value: client })],
  'cut-off': (client) => [
    asWritten({ verb: 'cut-off', value: client }),
    asWritten({ verb: 'let-back', value: client }),
  ],
  expire: (client) => [asWritten({ verb: 'expire', value: client })],
  'lose-reply': (client) => [asWritten({ verb: 'lose-reply', value: { client } })],
};

/** The lines for real clients without names, which a script can only address together. */
const OUTSIDE_FAULTS: Readonly<Partial<Record<ClientChaosKind, readonly FaultLine[]>>> = {
  disconnect: [asWritten({ verb: 'break', value: { between: [EXTERNAL_CLIENTS_NODE_NAME, 'all'] } })],
  'cut-off': [
    asWritten({ verb: 'isolate', value: [EXTERNAL_CLIENTS_NODE_NAME] }),
    asWritten({ verb: 'heal', value: 'all' }),
  ],
  'lose-reply': [asWritten({ verb: 'lose-reply', value: {} })],
  'lose-request': [asWritten({ verb: 'lose-request', value: {} })],
};

export function allowsFault({ faults }: Pick<ClientOptions, 'faults'>, kind: ClientFaultKind): boolean {
  return faults?.includes(kind) ?? true;
}

const isServerKind = (kind: string): kind is ChaosKind => CHAOS_KINDS.some((each) => each === kind);

const STREAM = streamOf('chaos');
/** Fraction of the interval that a fault lasts. */
export const FAULT_DURATION_FRACTION = 0.75;

/** Returns the script lines that begin and end the nth fault; empty if no selected kind of fault applies. */
export function faultLines(
  ensemble: Ensemble,
  { kinds }: Pick<ChaosState, 'kinds' | 'everyUs'>,
  nth: number,
): readonly FaultLine[] {
  let draws = 0;
  const draw: RandomInt = (below) => drawBelow(ensemble.world.key, subStream(STREAM, nth), draws++, below);
  const left = currentServers(ensemble).map(({ name }) => name);
  const clientsFor = (kind: ClientFaultKind): string[] => [
    ...ensemble.spec.clients.filter((client) => allowsFault(client, kind)).map(({ name }) => name),
    ...applicationsOf(ensemble).keys(),
  ];

  const isPossible = (kind: ChaosState['kinds'][number]): boolean =>
    isServerKind(kind)
      ? left.length > (kind === 'partition' || kind === 'loss' ? 1 : 0)
      : clientsFor(kind).length > 0 || (ensemble.outside !== null && kind in OUTSIDE_FAULTS);

  const possible = ALL_CHAOS_KINDS.filter((kind) => kinds.includes(kind) && isPossible(kind));
  const kind = possible.length === 0 ? undefined : possible[draw(possible.length)];
  if (kind === undefined) return [];

  if (!isServerKind(kind)) {
    const clients = clientsFor(kind);
    return clients.length === 0
      ? (OUTSIDE_FAULTS[kind] ?? [])
      : CLIENT_FAULTS[kind](clients[draw(clients.length)] ?? '');
  }

  if (kind === 'crash' || kind === 'pause') {
    const programs = startedPrograms(ensemble, kind);
    if (programs.length > 0 && draw(2) === 0) return CLIENT_FAULTS[kind](programs[draw(programs.length)] ?? '');
  }

  const servers = left.slice().flatMap(() => left.splice(draw(left.length), 1));
  return SERVER_FAULTS[kind](servers, draw);
}

/** Returns the clients that run programs and allow the fault. A repair mustn't start one before the script does. */
function startedPrograms({ spec, world }: Ensemble, kind: ClientFaultKind): string[] {
  const started = nodesToStart(world).map(({ name }) => name);
  return spec.clients.flatMap((client) =>
    client.program !== undefined && allowsFault(client, kind) && started.includes(client.name) ? client.name : [],
  );
}

/** Ends the current fault of the verb `chaos`, or else begins the next one. */
export function ringChaosTimer(ensemble: Ensemble, part: DriverPart): void {
  const chaos = chaosStateOf(part.timer);
  assert(chaos !== null, 'only chaos sets the timer of a script');
  const { everyUs, nextFaultAt, nth } = chaos;
  if (chaos.repair !== null) {
    const state: ChaosState = { ...chaos, repair: null, performed: performLine(ensemble, chaos.repair, chaos) };
    part.timer = { at: nextFaultAt, state };
    return;
  }

  // Numbering the faults by their time gives each `chaos` line of a script different ones.
  const [fault, repair = null] = faultLines(ensemble, chaos, nth ?? nextFaultAt);
  const performed = fault === undefined ? null : performLine(ensemble, fault, chaos);
  const state: ChaosState = {
    ...chaos,
    repair,
    nextFaultAt: nextFaultAt + everyUs,
    nth: nth === null ? null : nth + 1,
    performed,
  };

  part.timer = { at: nextFaultAt + Math.floor(everyUs * (repair === null ? 1 : FAULT_DURATION_FRACTION)), state };
}

/** Returns the line as written; null if it had no target. */
function performLine(
  ensemble: Ensemble,
  { parsed, written }: FaultLine,
  { warmUpUs }: ChaosState,
): ChaosState['performed'] {
  const { world } = ensemble;
  const actions = actionsForLine(ensemble, parsed, [], 0);
  for (const action of actions) {
    if (applyAction(world, action).applied && action.type === 'start' && warmUpUs > 0) {
      stallThreads(world, action.node, {
        kind: QUORUM_PEER,
        key: null,
        untilUs: world.now + warmUpUs,
        onlyLiving: false,
      });
    }
  }
  return actions.length === 0 ? null : written;
}
