/** Says what a fault had done by the time that a line failed. */

import { affectedNodes } from '../../actions/line.ts';
import { joinFirstFew, pluralize } from '../../base/english.ts';
import { isBlocking, type CaughtNote } from '../../kernel/network-note.ts';
import { describePastCatch } from '../../text/narration/caught-packets.ts';
import { describeSides } from '../../text/narration/cut-links.ts';
import type { FaultAction } from '../../view/live/fault-actions.ts';
import { findRuleOnset, lastingOnsetsAt } from '../../view/record/fault-spans.ts';
import type { Suspect } from '../replay/suspects.ts';
import { findCatchOnset } from '../steps/drop-steps.ts';
import { findNotes, type Scene } from './record.ts';

export interface Deed {
  /** The machines that `text` is about, if several faults can share it. */
  readonly subjects: readonly string[];
  /** A clause in the past perfect, or only its predicate if it has `subjects`. */
  readonly text: string;
  readonly isLasting: boolean;
  /** Whether it ended a process in a way that its peers notice at once. */
  readonly isExit: boolean;
}

export type NeededFault = Pick<Suspect, 'isChaos'> & { readonly actions: readonly FaultAction[] };

/** `who` are the machines that a line's actions hit, and `where` are its links. */
type Wording = (fault: FaultAction & { readonly who: readonly string[]; readonly where: string }) => string;

/**
 * A string is a predicate for the fault's targets, and a function returns a whole clause. Null is for what the cause
 * tells already, for repairs, and for faults on packets, since only their hits say what they did.
 */
const WORDINGS: Readonly<Record<FaultAction['verb'], string | Wording | null>> = {
  kill: 'had been killed',
  stop: 'had been stopped',
  restart: 'had been restarted',
  upgrade: 'had been upgraded',
  pause: 'had been paused',
  remove: 'had been destroyed',
  wipe: 'had been wiped',
  isolate: 'had been cut off',
  'cut-off': 'had been cut off',
  close: 'had been disconnected',
  'move-client': 'had been moved to another server',
  'power-loss': 'had lost power',
  expire: ({ who }) => `an \`expire\` fault had ended ${ownedBy(who, 'session')}`,
  partition: () => 'the network had been partitioned',
  cut: ({ where }) => `the network had been cut ${where}`,
  break: ({ where, action }) => {
    const port = action.type === 'break' && action.port !== null ? `${action.port} ` : '';
    return `the ${port}connections ${where} had broken`;
  },
  link: ({ where, setting }) => `the link ${where} had been degraded${inParentheses(setting)}`,
  network: ({ setting }) => `all links had been degraded${inParentheses(setting)}`,
  disk: ({ who, setting }) => `${ownedBy(who, 'disk')} had been degraded${inParentheses(setting)}`,
  'tear-tail': ({ who }) => `a file on ${joinFirstFew(who)} had been torn`,
  clock: ({ who, setting }) => `${ownedBy(who, 'clock')} had been set to ${setting || 'another speed'}`,
  dns: ({ who }) => `${ownedBy(who, 'host name')} had stopped resolving`,
  stall: ({ who, setting }) => `${ownedBy(who, setting || 'thread')} had stalled`,
  lose: () => 'the network had lost a packet, which TCP had to resend',
  'disconnect-client': null,
  'move-session': null,
  reconfig: null,
  reset: null,
  drop: null,
  duplicate: null,
  hold: null,
  delay: null,
  release: null,
  deliver: null,
  start: null,
  resume: null,
  unstall: null,
  'let-back': null,
  mend: null,
  heal: null,
  calm: null,
  recover: null,
  'remove-rule': null,
  add: null,
  'app-process': null,
  chaos: null,
  invoke: null,
  'message-rule': null,
  'name-client': null,
  'open-client': null,
  packet: null,
  packets: null,
  real: null,
  'reset-stats': null,
  'set-counter': null,
  'tcp-close': null,
  'tcp-hold': null,
  'tcp-open': null,
  'tcp-packet': null,
  'tcp-take': null,
  workload: null,
};

/** Returns null if there's nothing to tell, as for a fault on packets that caught none. */
export function describeDeed(scene: Scene, { actions, isChaos }: NeededFault): Deed | null {
  const lastingEvents = listLastingFaults(scene);
  const lasting = actions.filter(({ event }) => lastingEvents.includes(event));
  const isLasting = lasting.length > 0;
  if (isChaos) {
    return { subjects: [], text: `chaos had injected ${pluralize(actions.length, 'fault')}`, isLasting, isExit: false };
  }

  // A line in a `repeat` acts in several turns.
  const told = isLasting ? lasting : actions.filter(({ at }) => at === actions.at(-1)?.at);
  const last = told.at(-1);
  if (last === undefined) return null;

  const traits = { isLasting, isExit: last.verb === 'kill' || last.verb === 'stop' };
  const subjects = nameTargets(scene, told);
  const wording = WORDINGS[last.verb];
  if (typeof wording === 'string') return { subjects, text: wording, ...traits };

  const text =
    wording?.({ ...last, who: subjects, where: nameLinks(scene, told) }) ??
    describeCatches(scene, told) ??
    describeReset(scene, told);
  return text === null ? null : { subjects: [], text, ...traits };
}

/** Returns one clause for all of them, in which those with the same predicate share it. */
export function joinDeeds(deeds: readonly Deed[]): string {
  const clauses = [...new Set(deeds.map(({ text }) => text))].map((text) => {
    const subjects = new Set(deeds.flatMap((deed) => (deed.text === text ? deed.subjects : [])));
    return subjects.size === 0 ? text : `${joinFirstFew([...subjects])} ${text}`;
  });

  // Without the comma, "to s1 and s3 had been killed" could be read as one list.
  const mayEndWithName = clauses.length === 2 && deeds[0]?.subjects.length === 0;
  return mayEndWithName ? clauses.join(', and ') : joinFirstFew(clauses);
}

/** Returns the events of the faults that are still in effect, or whose packet is still late or will never arrive. */
export function listLastingFaults(scene: Scene): number[] {
  const { faultSnapshots } = scene.evidence;
  const missing = scene.evidence.catches.filter(({ note }) => isMissing(scene, note));
  return [
    ...lastingOnsetsAt(faultSnapshots, Infinity),
    ...new Set(missing.flatMap((each) => findCatchOnset(faultSnapshots, each) ?? [])),
  ];
}

function isMissing({ ensemble }: Scene, note: CaughtNote): boolean {
  return note.action === 'drop' || isBlocking(ensemble.world, note);
}

/** Returns a clause on the actions' first catch, preferably one that's still missing; null if they caught nothing. */
function describeCatches(scene: Scene, actions: readonly FaultAction[]): string | null {
  const catches = scene.evidence.catches.filter((each) => {
    const onset = findCatchOnset(scene.evidence.faultSnapshots, each);
    return actions.some(({ event }) => event === onset);
  });
  const told = catches.find(({ note }) => isMissing(scene, note)) ?? catches[0];
  if (told === undefined) return null;

  const others = catches.length === 1 ? '' : ` and ${pluralize(catches.length - 1, 'other packet')}`;
  return describePastCatch(told.note, scene.names, others);
}

/** Returns a clause on the first request or reply that the actions lost; null if they lost none. */
function describeReset(scene: Scene, actions: readonly FaultAction[]): string | null {
  const loss = findNotes(scene, 'packet-dropped').find(({ note }) => {
    const onset = note.rule === undefined ? undefined : findRuleOnset(scene.evidence.faultSnapshots, note.rule);
    return actions.some(({ event }) => event === onset);
  });
  if (loss === undefined) return null;

  const { packet, sender, receiver } = loss.note;
  const ends = `from ${scene.names.node(sender)} to ${scene.names.node(receiver)}`;
  return `the network had lost a ${packet === 'OP' ? 'request' : 'reply'} ${ends}`;
}

function nameTargets({ ensemble, names }: Scene, faults: readonly FaultAction[]): string[] {
  const actions = faults.map(({ action }) => action);
  const nodes = new Set(affectedNodes(ensemble, actions));
  return nodes.size === 0 ? ['a client'] : [...nodes].map(names.node);
}

/** Returns a phrase such as `from s1 to s2`, or `between s1 and s2` for both directions. */
function nameLinks({ names }: Scene, faults: readonly FaultAction[]): string {
  const broken = faults.flatMap(({ action }) =>
    action.type === 'break' ? `between ${names.node(action.a)} and ${names.node(action.b)}` : [],
  );

  const links = faults.flatMap((fault) => fault.links);
  const directions = links.flatMap(([from, to], i) => {
    const back = links.findIndex(([a, b]) => a === to && b === from);
    if (back === -1) return `from ${from} to ${to}`;

    return back > i ? `between ${from} and ${to}` : [];
  });
  return describeSides(links) ?? joinFirstFew([...broken, ...directions]);
}

/** Returns a phrase such as `s1's disk`, or `the disks of s1 and s2`. */
function ownedBy(owners: readonly string[], noun: string): string {
  return owners.length === 1 ? `${owners[0]}'s ${noun}` : `the ${noun}s of ${joinFirstFew(owners)}`;
}

function inParentheses(text: string): string {
  return text === '' ? '' : ` (${text})`;
}
