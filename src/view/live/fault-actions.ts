/** Describes the actions that begin and end faults, for the captions and the result cards. */
import { faultEffectOf } from '../../actions/action-effect.ts';
import type { Action } from '../../actions/action.ts';
import type { ActionNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isQuorumPossible } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { isServer } from '../../ensemble/views.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import type { EventLog } from '../record/event-log.ts';
import type { FaultSnapshot } from '../record/fault-spans.ts';

/** An action that began or ended a fault. */
export interface FaultAction {
  readonly event: number;
  readonly at: number;
  readonly isRepair: boolean;
  readonly isClick: boolean;
  /** False for a click that's replayed, because a link doesn't say whether a person, Chaos, or a hunt chose it. */
  readonly isByUser: boolean;
  readonly action: Action;
  /** `isolate` is a partition that separates one group from all others, or a client that's cut off. */
  readonly verb: Action['type'] | 'isolate';
  readonly targets: readonly string[];
  readonly isOnClients: boolean;
  /** The directions that it cuts or changes. */
  readonly links: readonly (readonly [from: string, to: string])[];
  /** What it sets a link, a disk, or a clock to, such as `30% loss`. */
  readonly setting: string;
  /** The action's narration, for the verbs that have no wording of their own. */
  readonly text: string;
  /** Whether enough servers could still reach each other afterward. */
  readonly isQuorumPossible: boolean;
  /** Whether it's too slight to hold up the servers, or affects only clients, or servers that were already out of reach. */
  readonly sparesServers: boolean;
}

/** The menus offer these as faults, although clients reconnect in normal operation. */
const RECONNECTING_VERBS: readonly Action['type'][] = ['disconnect-client', 'move-client'];
/** The lines of one menu item enter a playing run within this time. */
const ONE_CLICK_US = 250_000;

export function isFaultOrRepair({ world }: Ensemble, { applied, action }: ActionNote): boolean {
  return applied && (faultEffectOf(action) !== null || (world.record.actor === 'input' && RECONNECTING_VERBS.includes(action.type)));
}

/** Leaves out the repairs. The menus restart or wipe a server by killing it first, so such a kill takes the name of what was chosen. */
export function chosenFaults(actions: readonly FaultAction[]): FaultAction[] {
  return actions.flatMap((each, i): FaultAction[] => {
    if (each.isRepair) return [];
    const next = actions[i + 1];
    if (each.verb !== 'kill' || next?.targets.join() !== each.targets.join() || next.at - each.at > ONE_CLICK_US) return [each];
    if (next.verb === 'wipe') return [{ ...each, verb: 'wipe' }];
    return [next.verb === 'start' ? { ...each, verb: 'restart' } : each];
  });
}

export function describeAction({ faultSnapshots, live }: EventLog, ensemble: Ensemble, note: ActionNote): FaultAction {
  const { id: event, at, node, actor } = ensemble.world.record;
  const { action } = note;
  const names = makeNameLookup(ensemble);
  // Setting a link, a disk, or a clock back to normal uses the same verb as breaking it.
  const isRestored = countEndable(faultSnapshots.at(-1), action) < countEndable(faultSnapshots.at(-2), action);
  const isRepair = faultEffectOf(action) === 'heal' || isRestored;
  const [group, ...others] = action.type === 'partition' ? action.groups : [];
  const isolated = others.length === 0 ? group : undefined;
  const targets = isolated ?? (node === -1 ? [] : [node]);
  const links = action.type === 'cut' || action.type === 'link' ? [[names.node(action.from), names.node(action.to)] as const] : [];
  const detail = faultSnapshots.at(-1)?.active.find((fault) => fault.event === event)?.detail ?? '';
  return {
    event,
    at,
    isRepair,
    isClick: actor === 'input',
    isByUser: live.isUserActing,
    action,
    verb: isolated !== undefined || (action.type === 'cut-off' && node !== -1) ? 'isolate' : action.type,
    targets: targets.map(names.node),
    isOnClients: targets.length > 0 && !targets.some((each) => isServer(ensemble, each)),
    links,
    setting: action.type === 'network' ? detail : detail.split(', ').slice(1).join(', '),
    text: describeNote(note, names),
    isQuorumPossible: isQuorumPossible(ensemble),
    sparesServers: RECONNECTING_VERBS.includes(action.type) || sparesServers(faultSnapshots.at(-1), ensemble),
  };
}

/** A momentary fault, such as a reset, may well affect the servers. */
function sparesServers(snapshot: FaultSnapshot | undefined, ensemble: Ensemble): boolean {
  if (snapshot === undefined || !snapshot.active.some(({ event }) => event === snapshot.event)) return false;
  const blocks = snapshot.obstacles.filter(({ event, severity }) => event < snapshot.event && severity === 'total');
  const isMoot = (link: readonly number[]): boolean =>
    link.length === 2 && blocks.some(({ nodes }) => (nodes.length === 1 ? link.includes(nodes[0] ?? -1) : nodes.join() === link.join()));
  return !snapshot.obstacles.some(
    ({ event, nodes }) => event === snapshot.event && nodes.every((node) => isServer(ensemble, node)) && !isMoot(nodes),
  );
}

/** Counts the faults that the action could end. A link that's degraded both ways is one fault, but it takes two actions to end. */
function countEndable(snapshot: FaultSnapshot | undefined, action: Action): number {
  return (snapshot?.active ?? [])
    .filter(({ kind, server }) => (kind === 'lossy' ? 'link' : kind) === action.type && (action.type !== 'disk' || server === action.node))
    .reduce((sum, { detail }) => sum + (detail.includes('↔') ? 2 : 1), 0);
}
