/** Sentences for several servers or clients that take the same step together. */

import type { EventNote } from '../../actions/note.ts';
import { joinWithAnd, pluralize } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { describeSilence } from '../connection-loss.ts';
import { timeoutText } from '../time.ts';
import { lastingText } from './ensemble.ts';
import { describeSync } from './zab.ts';

/** A narrated note, with the subject and text of its own line. */
export interface NarratedNote {
  readonly note: EventNote;
  readonly subject: string;
  readonly text: string;
}

/** How one line reads as part of a group. Lines whose `describe` gives the same result belong together. */
export interface SharedStep {
  /** Who takes the step. For a synchronization, that's the learner. */
  readonly actor: string;
  /** The group's line leaves something out, such as each client's server, so a smaller group keeps its own lines. */
  readonly sizeMin: number;
  /** `who` lists the actors. */
  readonly describe: (who: string) => Pick<NarratedNote, 'subject' | 'text'>;
}

export const NAMES_MAX = 5;
const RANGES_MAX = 3;

/** Lists up to five names. More become ranges, such as `s1 to s7 and s9`, or else a count. */
export function listNames(names: readonly string[], { isClient }: NameLookup): string {
  const sorted = names.toSorted((a, b) => a.length - b.length || compareText(a, b));
  if (sorted.length <= NAMES_MAX) return joinWithAnd(sorted);

  const runs: string[][] = [];
  for (const name of sorted) {
    const run = runs.at(-1);
    if (run?.at(-1)?.replace(/\d+$/, (digits) => String(Number(digits) + 1)) === name) run.push(name);
    else runs.push([name]);
  }

  const ranges = runs.flatMap((run) => (run.length < 3 ? run : `${run[0]} to ${run.at(-1)}`));
  if (ranges.length <= RANGES_MAX) return joinWithAnd(ranges);

  const clients = names.filter((name) => isClient?.(name) === true).length;
  if (clients === 0) return pluralize(names.length, 'server');
  return clients === names.length ? pluralize(clients, 'client') : pluralize(names.length, 'process', 'processes');
}

/** Returns null for a line that always stands alone. */
export function findSharedStep({ note, subject, text }: NarratedNote, names: NameLookup): SharedStep | null {
  if (note.type === 'sync-plan') {
    // Without the learner's zxid, an empty DIFF reads the same for all.
    const plan = { ...note, peerLastZxid: NaN };
    const describe: SharedStep['describe'] = (who) => ({
      subject,
      text: describeSync(plan, { ...names, server: () => who }),
    });
    return { actor: names.server(note.sid), sizeMin: 2, describe };
  }

  if (note.type === 'session-expired') {
    const actor = names.owner?.(note.session) ?? null;
    if (actor === null || note.isForced === true) return null;
    return { actor, sizeMin: 2, describe: (who) => ({ subject, text: expiriesText(note, who) }) };
  }

  if (note.type === 'acted') {
    const { action } = note;
    if (action.type !== 'stop' || !note.applied) return null;
    const verb = `begin a clean shutdown${action.lastsUs === undefined ? '' : `, and are stopped${lastingText(action)}`}`;
    return { actor: names.node(action.node), sizeMin: 2, describe: (who) => ({ subject: '', text: `${who} ${verb}` }) };
  }

  if (subject === '') return null;
  const isWinner = note.type === 'elected' && names.server(note.leader) === subject;

  // A reply's line has no verb.
  const isReply = note.type === 'client-returned' || note.type === 'client-sequence-done';
  const plural = isWinner ? null : isReply ? text : pluralText(note, names);
  if (plural === null) {
    return { actor: subject, sizeMin: 3, describe: (who) => ({ subject: '', text: `each of ${who} ${text}` }) };
  }

  const sizeMin = names.isClient?.(subject) === true && note.type !== 'client-state' ? 3 : 2;
  return { actor: subject, sizeMin, describe: (who) => ({ subject: who, text: plural }) };
}

function expiriesText({ isByLearner }: Extract<EventNote, { type: 'session-expired' }>, who: string): string {
  return `${isByLearner === true ? 'expires' : 'proposes to expire'} the sessions of ${who} because they timed out`;
}

function pluralText(note: EventNote, names: NameLookup): string | null {
  switch (note.type) {
    case 'left-role':
      if (note.role === 'LEADING') return null;
      if (note.why === 'leader-lost') {
        return `lose their connections to the leader and ${note.role === 'OBSERVING' ? 'look for a new one' : 'start an election'}`;
      }
      if (note.why !== 'leader-silent' || note.limit === undefined) return null;
      return `time out waiting for the leader (${note.limit.name} is ${timeoutText(note.limit.ms)})`;
    case 'elected':
      return note.how === 'quorum'
        ? `follow ${names.server(note.leader)}`
        : `find that ${names.server(note.leader)} is already the leader and follow it`;
    case 'recovered':
      return note.snapshot < 0 && note.replayed === 0 && note.bytes === undefined
        ? 'start with empty data directories'
        : null;
    case 'node-down':
      return note.how === 'kill'
        ? `are killed${lastingText(note)}`
        : note.how === 'power-loss'
          ? `lose power${lastingText(note)}`
          : null;
    case 'node-up':
      return 'start';
    case 'node-paused':
      return `are paused${lastingText(note)}`;
    case 'node-resumed':
      return 'resume';
    case 'client-session':
      return note.how === 'created'
        ? `connect with new sessions (timeout ${timeoutText(note.timeoutMs)})`
        : 'reconnect and resume their sessions';
    case 'client-state':
      if (note.why === 'read-timeout') return `are disconnected because ${describeSilence('they', 'their servers')}`;
      return note.why === 'eof' && note.server !== null
        ? `are disconnected because ${names.node(note.server)} closed their connections`
        : null;
    case 'client-expired':
      return note.by === 'client'
        ? 'give up after too long without a server'
        : 'learn that their sessions have expired';
    default:
      return null;
  }
}
