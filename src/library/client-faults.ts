/** Draws the faults that a hunt injects into programs. `forSeeds` uses them only on request. */

import type { Action } from '../actions/action.ts';
import { allowsFault, CLIENT_FAULTS } from '../actions/chaos-faults.ts';
import { actionsForLine } from '../actions/line.ts';
import { isUp } from '../actions/server-ref.ts';
import type { FaultLine } from '../actions/verbs/chaos.ts';
import { drawBelow, makeKey, streamOf } from '../base/random.ts';
import { applicationsOf } from '../ensemble/applications.ts';
import type { ClientFaultKind as HuntedKind } from '../ensemble/spec.ts';
import { pickFrom, type RandomInt } from '../search/strategies/plan.ts';
import type { FaultSource } from './faults.ts';
import type { ProgramRuntime } from './runtime.ts';
import type { ClientFaultKind } from './simulate-types.d.ts';

/** The hunt's other two, `pause` and `disconnect`, are among the default kinds. There, `crash` means a server's. */
const HUNTED_KINDS: Readonly<Record<ClientFaultKind, HuntedKind>> = {
  'crash-client': 'crash',
  'cut-off': 'cut-off',
  expire: 'expire',
  'lose-reply': 'lose-reply',
  'lose-request': 'lose-request',
};
export const OPTIONAL_FAULT_KINDS = Object.keys(HUNTED_KINDS) as readonly ClientFaultKind[];

const STREAM = streamOf('client-faults');
/** Upper limits for the time between faults. The short ones hit a test that makes only a few calls. */
const GAPS_US = [2000, 20_000, 300_000, 3_000_000, 10_000_000, 20_000_000] as const;
/** The longest exceeds a session timeout. */
const DURATIONS_US = [100_000, 1_000_000, 3_000_000, 15_000_000] as const;

/** Injects one fault at a time. */
export function clientFaultSource(runtime: ProgramRuntime, kinds: readonly ClientFaultKind[]): FaultSource {
  const key = makeKey(`client faults ${runtime.run.seed}`);
  let draws = 0;
  const below: RandomInt = (limit) => drawBelow(key, STREAM, draws++, limit);
  const drawGap = (): number => below(pickFrom(below, GAPS_US));
  const drawLines = (): readonly FaultLine[] => {
    const kind = HUNTED_KINDS[pickFrom(below, kinds)];
    const victims = listVictims(runtime, kind);
    return victims.length === 0 ? [] : CLIENT_FAULTS[kind](pickFrom(below, victims));
  };

  let dueAt = runtime.now + drawGap();
  let repair: readonly FaultLine[] = [];
  let actions: Action[] = [];

  return {
    nextAt: () => (actions.length > 0 ? runtime.now : dueAt),
    next: (ensemble) => {
      if (actions.length === 0) {
        const [line, ...rest] = repair.length > 0 ? repair : drawLines();
        repair = rest;
        actions = line === undefined ? [] : [...actionsForLine(ensemble, line.parsed, [], 0)];
        dueAt = runtime.now + (repair.length > 0 ? pickFrom(below, DURATIONS_US) : drawGap());
      }
      return actions.shift() ?? null;
    },
  };
}

/**
 * Returns the clients whose code runs again after a crash. If any other crashed, the test would wait for its calls
 * forever.
 */
export function listRestartable({ ensemble, clientsWithPrograms }: ProgramRuntime): string[] {
  const scripted = ensemble.spec.clients.flatMap(({ name, program }) => (program === undefined ? [] : name));
  return [...scripted, ...clientsWithPrograms, ...applicationsOf(ensemble).keys()];
}

/** Leaves out clients that are down, because the repair would start them. */
function listVictims(runtime: ProgramRuntime, kind: HuntedKind): string[] {
  const { ensemble } = runtime;
  const spared = ensemble.spec.clients.flatMap((client) => (allowsFault(client, kind) ? [] : client.name));
  const running = [
    ...ensemble.clients.flatMap(({ name, node }) => (isUp(ensemble, node) ? name : [])),
    ...[...applicationsOf(ensemble)].flatMap(([name, app]) => (app.process === 'down' ? [] : name)),
  ];

  const eligible = kind === 'crash' ? listRestartable(runtime) : running;
  return running.filter((name) => eligible.includes(name) && !spared.includes(name));
}
