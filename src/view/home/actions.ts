/** The actions that a visitor to the home page can take on the servers, and their translation into simulator actions. */

import type { Action } from '../../actions/action.ts';
import type { HomeState } from './state.ts';

export const HOME_ACTIONS = ['kill', 'cut-off', 'unplug', 'wipe', 'wake', 'mend', 'cut', 'join', 'restart'] as const;

/**
 * `of` names the servers; for `cut` and `join`, they're the two ends of one link. `restart` stops the running servers
 * and then starts all of them together.
 */
export interface HomeAction {
  readonly act: (typeof HOME_ACTIONS)[number];
  readonly of: readonly string[];
}

type LinkActionType =
  | Extract<Action, { readonly type: 'cut' }>['type']
  | Extract<Action, { readonly type: 'mend' }>['type'];

/** Returns the simulator actions for a visitor's action; empty if it would change nothing. */
export function toSimulatorActions({ act, of }: HomeAction, { servers, cuts }: HomeState): readonly Action[] {
  const nodes = servers.flatMap(({ name }, node) => (of.includes(name) ? [node] : []));
  const isOn = (node: number): boolean => servers[node]?.power === 'on';
  const isCut = (a: number, b: number): boolean =>
    cuts.some((ends) => [a, b].every((node) => ends.includes(servers[node]?.name ?? '')));
  const cable = (type: LinkActionType, a: number, b: number): readonly Action[] =>
    a === b || isCut(a, b) === (type === 'cut')
      ? []
      : [
          { type, from: a, to: b },
          { type, from: b, to: a },
        ];

  const cables = (type: LinkActionType): readonly Action[] =>
    nodes.flatMap((a) => servers.flatMap((_, b) => cable(type, a, b)));
  switch (act) {
    case 'kill':
      return nodes.filter(isOn).map((node) => ({ type: 'kill', node }));
    case 'unplug':
      return nodes
        .filter((node) => servers[node]?.power !== 'dark')
        .map((node) => ({ type: 'power-loss', node, keep: 'none', torn: false }));
    case 'wake':
      return nodes.filter((node) => !isOn(node)).map((node) => ({ type: 'start', node }));
    case 'restart':
      return [
        ...nodes.filter(isOn).map((node) => ({ type: 'kill' as const, node })),
        ...nodes.map((node) => ({ type: 'start' as const, node })),
      ];
    case 'wipe':
      return nodes.flatMap((node) => wipeActions(node, isOn(node)));
    case 'cut-off':
      return cables('cut');
    case 'mend':
      return cables('mend');
    default:
      return cable(act === 'cut' ? 'cut' : 'mend', nodes[0] ?? 0, nodes[1] ?? 0);
  }
}

/**
 * Applies an action's direct effect on the servers before the simulator has responded. Consequences, such as a new
 * leader, need the simulator. If the action has no immediately visible effect, the state is returned unchanged.
 */
export function applyOptimistically({ act, of }: HomeAction, moment: HomeState): HomeState {
  const { servers, cuts, caller } = moment;
  if (act === 'cut' || act === 'cut-off') {
    const cables = servers.flatMap(({ name: a }, i) => servers.slice(i + 1).map(({ name: b }) => [a, b] as const));
    const isHit = (ends: readonly string[]): boolean =>
      (act === 'cut' ? of.every((name) => ends.includes(name)) : of.some((name) => ends.includes(name))) &&
      !cuts.some((cut) => cut.every((name) => ends.includes(name)));
    return { ...moment, cuts: [...cuts, ...cables.filter(isHit)] };
  }
  if (act !== 'kill' && act !== 'unplug' && act !== 'wipe') return moment;
  return {
    ...moment,
    servers: servers.map((server) =>
      of.includes(server.name)
        ? {
            ...server,
            power: act === 'unplug' ? 'dark' : server.power === 'dark' ? 'dark' : 'off',
            role: 'waits',
            note: act === 'wipe' ? 'none' : server.note,
          }
        : server,
    ),
    caller: caller !== null && of.includes(caller) ? null : caller,
  };
}

/** Returns the actions that wipe a server's disk. A running server is killed first and restarted afterward. */
function wipeActions(node: number, isOn: boolean): readonly Action[] {
  return isOn
    ? [
        { type: 'kill', node },
        { type: 'wipe', node },
        { type: 'start', node },
      ]
    : [{ type: 'wipe', node }];
}

/** Whether an untrusted value is a valid `HomeAction`. */
export function isHomeAction(value: unknown): value is HomeAction {
  if (typeof value !== 'object' || value === null || !('act' in value && 'of' in value)) return false;
  const { act, of } = value;
  if (!HOME_ACTIONS.some((known) => known === act) || !Array.isArray(of)) return false;
  return (
    machinesIn(act).includes(of.length) &&
    new Set(of).size === of.length &&
    of.every((name) => /^s[123]$/.test(String(name)))
  );
}

/** Returns the numbers of servers that an action may name. */
function machinesIn(act: unknown): readonly number[] {
  if (act === 'restart') return [3];
  if (act === 'mend') return [1, 3];
  return act === 'cut' || act === 'join' ? [2] : [1];
}
