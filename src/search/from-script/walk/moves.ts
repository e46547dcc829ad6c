/** Lists what a walk can do at a moment: one fault, or a delay together with a fault that provokes a write. */

import { allowsFault, asWritten } from '../../../actions/chaos-faults.ts';
import { establishedLeader } from '../../../actions/server-ref.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import type { ClientFaultKind } from '../../../ensemble/spec.ts';
import {
  clientFault,
  connectedServer,
  cutFault,
  expiryMs,
  listProcesses,
  slowLink,
  type ApplicationFault,
  type ApplicationProcess,
} from '../application-faults.ts';
import { touches, touchesFamily, type FinishedWrite, type Moment } from './moments.ts';

export interface Move {
  /** The same at every fork of a moment. */
  readonly name: string;
  readonly weight: number;
  readonly faults: readonly ApplicationFault[];
  /** Replaces the first fault if that has no effect. */
  readonly fallback?: ApplicationFault;
  readonly lastsMs: number;
  /** When the move has its last effect, if that's after its faults have ended. */
  readonly lastEffectMs?: number;
  /** Ends the faults early, after a rival writes one of `znodes` or a sibling, or without any, writes unusually. */
  readonly awaits?: {
    readonly rivalOf: ApplicationProcess;
    readonly znodes: readonly string[];
    /** The least time from that write to the end. */
    readonly afterMs: number;
  };
}

/** A single fault and the unusual writes that followed it, or `NO_FAULT` and the usual writes. */
export interface Provocation {
  readonly move: Move;
  readonly victim: ApplicationProcess | null;
  readonly writes: readonly FinishedWrite[];
}

export const NO_FAULT: Move = { name: 'no fault', weight: 1, faults: [], lastsMs: 0 };

type Weights = Readonly<Record<Moment['kind'], number>>;

const WEIGHTS = {
  pauseAndExpire: { write: 1, call: 4, read: 1 },
  longPause: { write: 2, call: 2, read: 2 },
  replace: { write: 3, call: 3, read: 1 },
  restart: { write: 2, call: 0.5, read: 0.5 },
  loseReply: { write: 4, call: 1, read: 0 },
  /** These three are for a provoked write to the same znode, or to a sibling. */
  heldPair: { write: 4, call: 0, read: 0 },
  blockedPair: { write: 3, call: 0, read: 0 },
  pausedPair: { write: 0, call: 0, read: 1.5 },
} satisfies Record<string, Weights>;
const UNRELATED_PAIR_WEIGHT = 0.2;
/** With more pairs than this that only write a sibling, each gets less weight. */
const SIBLING_PAIRS_MAX = 2;
const LONG_PAIR_SHARE = 0.75;
const ALL_LAGS_WEIGHT = 2;
/** A client drops a connection that's silent for two thirds of its session timeout. */
const UNNOTICED_SHARE = 0.6;
/** Some harm needs the late write at once. Other harm needs the rival to get further, or its work to be seen. */
const AFTER_WRITE_MS = { brief: 5, long: 1500 } as const;
const RESTART_MS = 200;
const TAKEOVER_MS = 1000;

/**
 * Returns the single faults whose effects a batch learns first. Each lasts `lastsMs`, or until a session expires.
 * `pairs` exchange calls, and `requesters` make requests to ZooKeeper.
 */
export function listProbes(
  ensemble: Ensemble,
  pairs: readonly (readonly [string, string])[],
  requesters: ReadonlySet<string>,
  lastsMs: number,
): Omit<Provocation, 'writes'>[] {
  const processes = listProcesses(ensemble);
  const isFirstOfGroup = (process: ApplicationProcess): boolean =>
    process.group === undefined || process === processes.find(({ group }) => group === process.group);
  const onProcesses = processes.flatMap((victim) =>
    [
      { name: `expire ${victim.name}`, weight: 1, ...expiry(ensemble, victim, requesters.has(victim.name)) },
      { name: `replace ${victim.name}`, weight: 1, ...replacement(ensemble, victim, lastsMs) },
      ...(isFirstOfGroup(victim) ? [{ name: `restart ${victim.name}`, weight: 1, ...restart(ensemble, victim) }] : []),
    ].map((move) => ({ move, victim })),
  );
  const onLinks = pairs.map(([a, b]) => ({
    move: { name: `cut ${a} ${b}`, weight: 1, faults: [cutFault('cut-clients', `${a} <> ${b}`)], lastsMs },
    victim: null,
  }));
  return [...onProcesses, ...onLinks].filter(({ move }) => move.faults.length > 0);
}

export function listMoves(ensemble: Ensemble, moment: Moment, provocations: readonly Provocation[]): Move[] {
  const { process, kind } = moment;
  const shortMs = Math.floor(UNNOTICED_SHARE * process.sessionTimeoutMs);
  const longMs = expiryMs(ensemble, [process]) + TAKEOVER_MS;
  const awaits = { rivalOf: process, znodes: [], afterMs: AFTER_WRITE_MS.brief };
  const make = (name: keyof typeof WEIGHTS, rest: Omit<Move, 'name' | 'weight'>): Move => ({
    name,
    weight: WEIGHTS[name][kind],
    ...rest,
  });

  const pause = { faults: faultsOf(process, 'pause'), lastsMs: shortMs, awaits };
  const moves = [
    make('pauseAndExpire', { ...pause, faults: faultsOf(process, 'pause', 'expire') }),
    make('longPause', { ...pause, lastsMs: longMs }),
    make('replace', replacement(ensemble, process, shortMs)),
    make('restart', restart(ensemble, process)),
    make('loseReply', { faults: lostReply(moment), lastsMs: shortMs }),
  ];

  if (moment.kind === 'call') {
    const cut = cutFault('cut-clients', `${process.name} <> ${moment.peer}`);
    moves.push({ name: 'cut', weight: 1, faults: [cut], lastsMs: longMs });
  }

  if (moment.kind === 'write') {
    const hold = { ...heldRequest(process, moment.op), lastsMs: shortMs, awaits };
    const block = { faults: [cutFault('block-replies', `all > ${process.name}`)], lastsMs: longMs };
    moves.push(
      { name: 'hold', weight: 1, ...hold },
      { name: 'block', weight: 1, ...block },
      ...listLags(ensemble, process, longMs),
      ...listPairs(make('heldPair', hold), moment, provocations),
      ...listPairs(make('blockedPair', block), moment, provocations),
    );
  } else {
    moves.push(...listPairs(make('pausedPair', pause), moment, provocations));
  }

  return moves.filter(({ weight, faults }) => weight > 0 && faults.length > 0);
}

/** Adds each provoking fault to the delay. A delay that awaits a write needs it from another process. */
function listPairs(delay: Move, moment: Moment, provocations: readonly Provocation[]): Move[] {
  if (delay.faults.length === 0) return [];
  const { awaits } = delay;
  const znodes = moment.kind === 'call' ? [] : moment.znodes;

  const candidates = provocations.flatMap(({ move, victim, writes }) => {
    const rivals = writes.filter(({ process }) => process.node !== awaits?.rivalOf.node);
    if (rivals.length === 0 || victim?.node === moment.process.node) return [];

    const isConflict = rivals.some((write) => touches(write, znodes));
    return { move, isConflict, isRelated: rivals.some((write) => touchesFamily(write, znodes)) };
  });

  // Every process may have a znode in one list, and so many pairs would crowd out the other moves.
  const siblingPairs = candidates.filter(({ isConflict, isRelated }) => isRelated && !isConflict).length;
  const siblingShare = SIBLING_PAIRS_MAX / Math.max(siblingPairs, SIBLING_PAIRS_MAX);

  return candidates.flatMap(({ move, isConflict, isRelated }) => {
    const pair = {
      ...delay,
      name: `${delay.name} + ${move.name}`,
      weight: isConflict ? delay.weight : delay.weight * siblingShare,
      faults: [...delay.faults, ...move.faults],
    };
    if (move === NO_FAULT) return isConflict && awaits !== undefined ? { ...pair, awaits: { ...awaits, znodes } } : [];
    if (!isRelated) return { ...pair, weight: UNRELATED_PAIR_WEIGHT };
    if (awaits === undefined) return pair;

    return [
      { ...pair, awaits: { ...awaits, znodes } },
      {
        ...pair,
        name: `${pair.name}, for long`,
        weight: pair.weight * LONG_PAIR_SHARE,
        awaits: { ...awaits, znodes, afterMs: AFTER_WRITE_MS.long },
      },
    ];
  });
}

/** Returns nothing unless the process allows every one of these faults. */
function faultsOf(process: ApplicationProcess, ...kinds: readonly ClientFaultKind[]): ApplicationFault[] {
  return kinds.every((kind) => allowsFault(process, kind)) ? kinds.map((kind) => clientFault(kind, process)) : [];
}

/** The network can end the session of a process that allows no such fault, which matters only if it uses ZooKeeper. */
function expiry(
  ensemble: Ensemble,
  process: ApplicationProcess,
  isRequester: boolean,
): Pick<Move, 'faults' | 'lastsMs'> {
  if (allowsFault(process, 'expire') || !isRequester) return { faults: faultsOf(process, 'expire'), lastsMs: 0 };
  return { faults: [cutFault('cut-from-servers', `${process.name} <> all`)], lastsMs: expiryMs(ensemble, [process]) };
}

/** Kills the process and ends its session, so that another can take over. */
function replacement(ensemble: Ensemble, process: ApplicationProcess, ms: number): Pick<Move, 'faults' | 'lastsMs'> {
  return allowsFault(process, 'expire')
    ? { faults: faultsOf(process, 'expire', 'crash'), lastsMs: ms }
    : { faults: faultsOf(process, 'crash'), lastsMs: expiryMs(ensemble, [process]) + ms };
}

/** The process meets its previous session's znodes, which last until that session expires. */
function restart(ensemble: Ensemble, process: ApplicationProcess): Pick<Move, 'faults' | 'lastsMs' | 'lastEffectMs'> {
  return { faults: faultsOf(process, 'crash'), lastsMs: RESTART_MS, lastEffectMs: expiryMs(ensemble, [process]) };
}

function lostReply(moment: Moment): ApplicationFault[] {
  const { process } = moment;
  if (moment.kind === 'call') return [cutFault('lose-answer', `${moment.peer} > ${process.name}`)];

  const line = asWritten({ verb: 'lose-reply', value: { client: process.name, op: moment.op } });
  return faultsOf(process, 'lose-reply').map(({ name }) => ({ name, lines: [line] }));
}

/** A client that's still connecting hasn't sent its request, so then a rule has to catch it. */
function heldRequest({ name: client }: ApplicationProcess, op: string): Pick<Move, 'faults' | 'fallback'> {
  const request = { type: 'OP', client, op };
  const hold = (value: typeof request & { readonly inFlight?: true }): ApplicationFault => ({
    name: 'hold-request',
    lines: [asWritten({ verb: 'hold', value }), asWritten({ verb: 'release', value: request })],
  });
  return { faults: [hold({ ...request, inFlight: true })], fallback: hold(request) };
}

/** Keeps the write from the servers of the other processes, one at a time. */
function listLags(ensemble: Ensemble, writer: ApplicationProcess, lastsMs: number): Move[] {
  const leader = establishedLeader(ensemble)?.name;
  if (leader === undefined) return [];

  const others = listProcesses(ensemble).filter(({ node }) => node !== writer.node);
  const servers = [...new Set(others.flatMap((each) => connectedServer(ensemble, each) ?? []))];
  const followers = servers.filter((server) => server !== leader);
  return followers.map((server) => ({
    name: `lag ${server}`,
    weight: ALL_LAGS_WEIGHT / followers.length,
    faults: [{ name: 'lag', lines: slowLink(leader, server, 1000 * lastsMs) }],
    lastsMs,
  }));
}
