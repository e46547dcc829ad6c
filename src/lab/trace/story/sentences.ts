/** Says what one event changed, what caused it, and how the server responded. */

import { joinWithAnd, pluralize } from '../../../base/english.ts';
import { escapeControlChars } from '../../../base/text.ts';
import { timeSpanText } from '../../../text/time.ts';
import { compactValue, entryCommand, messageName, messageText } from '../payloads.ts';
import type { TraceAction } from '../schema.ts';
import { isSameEntry } from './copies.ts';
import { changesDisk, type DiskChange } from './disk-change.ts';
import { actionsOf, findSkip, isElection, isInterrupted, isRestart, type History, type Moment } from './history.ts';
import {
  appliedText,
  code,
  diskText,
  entriesText,
  entryText,
  indexesText,
  joinClauses,
  keyChangesText,
} from './phrases.ts';
import type { StoryRow } from './rows.ts';

type Telling = Pick<StoryRow, 'text' | 'remarks'>;

const MESSAGES_MAX = 3;
const HEADLINE_LENGTH_MAX = 90;
const PRINTS_MAX = 5;
const NAMED_ENTRIES_MAX = 2;

/** What the run's violation adds to an event. */
interface Emphasis {
  /** What the program did instead of responding, such as "throws an exception". */
  readonly outcome: string | null;
  readonly ending: string | undefined;
  readonly disputedIndex: number | null;
}

export function tellEvent(history: History, moment: Moment, { outcome, ending, disputedIndex }: Emphasis): Telling {
  const { event, node } = moment;
  if (event.type === 'network') {
    return { text: escapeControlChars(`${event.text.charAt(0).toUpperCase()}${event.text.slice(1)}.`), remarks: [] };
  }

  if (event.type === 'crash') return { text: `${node} crashes.`, remarks: [] };
  if (!history.byServer.has(node)) return { text: `${node} ${clientClause(moment)}.`, remarks: [] };

  const deeds = outcome === null ? mainDeeds(history, moment) : [outcome];
  const saves = moment.change.keys.length === 0 ? [] : [`saves ${keyChangesText(moment.change.keys)}`];
  const sends = sendClauses(moment);
  const aftermath = [...reportRemarks(moment), ...crashRemarks(moment), ...printRemarks(moment)];
  if (event.type === 'start') {
    return {
      text: startText(moment),
      remarks: [...recoveryRemarks(moment), ...sentence([...deeds, ...saves]), ...sentence(sends), ...aftermath],
    };
  }

  const response = [...sentence(saves), ...sentence(sends), ...aftermath];
  if (deeds.length > 0) {
    return {
      text: `${node} ${joinClauses(deeds)}${ending === undefined ? '' : `, ${ending}`}.`,
      remarks: [...causeRemarks(moment), ...entryRemarks(moment, disputedIndex), ...gapRemarks(moment), ...response],
    };
  }

  if (saves.length > 0 && (sends.length === 0 || saves.join().length <= HEADLINE_LENGTH_MAX)) {
    const names = joinWithAnd(moment.change.keys.slice(0, MESSAGES_MAX).map(({ key }) => code(key)));
    const fits = saves.join().length <= HEADLINE_LENGTH_MAX;
    return {
      text: `${node} ${fits ? saves.join() : `saves ${names}`}.`,
      remarks: [...causeRemarks(moment), ...response.slice(fits ? 1 : 0)],
    };
  }

  return {
    text: exchangeText(moment),
    remarks: [...(event.type === 'timer' ? [] : causeRemarks(moment)), ...response],
  };
}

const sentence = (clauses: readonly string[]): string[] =>
  clauses.length === 0 ? [] : [`It ${joinClauses(clauses)}.`];

export const sendRemarks = (moment: Moment): string[] => sentence(sendClauses(moment));

export const reportRemarks = ({ reported }: Moment): string[] =>
  reported.length === 0 ? [] : [`It reports ${keyChangesText(reported)}.`];

function clientClause(moment: Moment): string {
  const { event, arrival } = moment;
  if (arrival?.action.do === 'reply') return `gets ${resultText(arrival.action)} from ${arrival.sender.node}`;
  if (arrival !== null) return `is turned away by ${arrival.sender.node}`;

  const verb = event.type === 'call' && event.retry ? 'resends' : 'sends';
  return joinWithAnd(actionsOf(moment, 'request').map(({ command, to }) => `${verb} ${code(command)} to ${to}`));
}

function resultText({ command, value }: Extract<TraceAction, { do: 'reply' }>): string {
  return code(`${command} → ${command?.startsWith('get') === true ? compactValue(value) : 'ok'}`);
}

function mainDeeds(history: History, moment: Moment): string[] {
  const applied = actionsOf(moment, 'apply');
  return [
    ...(isElection(moment) ? [`becomes the leader of epoch ${moment.epoch}`] : []),
    ...actionsOf(moment, 'snapshot').map(({ index }) => `loads a snapshot through entry ${index}`),
    ...deletionClauses(history, moment),
    ...storageClauses(moment.change),
    ...(applied.length === 0 ? [] : [`applies ${indexesText(applied)}`]),
    ...actionsOf(moment, 'reply').flatMap((reply) =>
      reply.command === null ? [] : [`tells ${escapeControlChars(reply.to)} ${resultText(reply)}`],
    ),
    ...(moment.change.compacted.length === 0 ? [] : [`compacts ${indexesText(moment.change.compacted)}`]),
  ];
}

function deletionClauses({ firstApplied }: History, { change: { deleted }, number, node }: Moment): string[] {
  if (deleted.length === 0) return [];
  const applied = deleted.flatMap(({ index, value }) => {
    const first = firstApplied.get(index);
    // No-ops may be applied without their terms, so only the disk tells them apart.
    const stored = entryCommand(value) === null ? (first?.moment.disk.log?.get(index)?.value ?? value) : value;
    const isApplied =
      first !== undefined &&
      first.moment.number < number &&
      isSameEntry(first.value, value) &&
      isSameEntry(stored, value);
    return isApplied ? [{ index, by: first.moment.node }] : [];
  });

  const clause = `deletes ${indexesText(deleted)}`;
  const by = applied[0]?.by;
  if (by === undefined) return [clause];

  const own = applied.filter((entry) => entry.by === by);
  const subject = by === node ? 'it' : by;
  return [
    own.length === deleted.length
      ? `${clause}, which ${subject} has applied`
      : `${clause}, of which ${subject} has applied ${indexesText(own)}`,
  ];
}

function storageClauses({ stored, rewritten }: DiskChange): string[] {
  const names = stored.length > NAMED_ENTRIES_MAX ? '' : `${entriesText(stored)} as `;
  return [
    ...(stored.length === 0 ? [] : [`stores ${names}${indexesText(stored)}`]),
    ...(rewritten.length === 0 ? [] : [`rewrites ${indexesText(rewritten)}`]),
  ];
}

function entryRemarks({ change: { deleted, rewritten }, diskBefore }: Moment, disputedIndex: number | null): string[] {
  const disputed = rewritten.filter(({ index }) => index === disputedIndex);
  const rewrites = (disputed.length > 0 ? disputed : rewritten.slice(-NAMED_ENTRIES_MAX)).map(({ index, value }) => {
    const versions = [diskBefore.log?.get(index)?.value, value];
    const isNamedAlike = new Set(versions.map(entryText)).size === 1;
    const [before, after] = versions.map((each) => (isNamedAlike ? code(compactValue(each)) : entryText(each)));
    return `Entry ${index} was ${before}, and is now ${after}.`;
  });
  return [
    ...(deleted.length === 0
      ? []
      : [`The deleted ${deleted.length === 1 ? 'entry was' : 'entries were'} ${entriesText(deleted)}.`]),
    ...rewrites,
  ];
}

/** Says what a deletion leaves behind it, and which indexes the server doesn't apply. */
export function gapRemarks(moment: Moment): string[] {
  const { deleted, stored, rewritten } = moment.change;
  const changed = Math.max(...[deleted, stored, rewritten].map((entries) => entries.at(-1)?.index ?? 0));
  const later =
    deleted.length === 0
      ? []
      : [...(moment.disk.log ?? [])].flatMap(([index, { value }]) => (index > changed ? [{ index, value }] : []));

  const skip = findSkip(moment);
  return [
    ...(later.length === 0 ? [] : [`Its disk still has ${indexesText(later)}: ${entriesText(later)}.`]),
    ...(skip === null
      ? []
      : [`It applies entry ${skip.to} ${skip.from === 0 ? 'as its first' : `right after entry ${skip.from}`}.`]),
  ];
}

function startText(moment: Moment): string {
  const { node, lost } = moment;
  if (!isRestart(moment)) return `${node} starts.`;
  return lost.deleted.length === 0 ? `${node} restarts.` : `${node} restarts without ${indexesText(lost.deleted)}.`;
}

function recoveryRemarks(moment: Moment): string[] {
  if (!isRestart(moment)) return [];
  const { lost, diskBefore, previous } = moment;
  const last = previous?.previous ?? null;
  const applied = last?.applied ?? 0;
  const isOnDisk = applied <= (diskBefore.snapshotIndex ?? 0) || diskBefore.log?.has(applied) === true;
  const wasWriting = changesDisk(lost) && last?.event.actions.at(-1)?.do === 'persist';
  return [
    `On its disk, it finds ${diskText(diskBefore)}.`,
    ...(wasWriting ? ['The crash came before its last write was durable.'] : []),
    ...(isOnDisk ? [] : [`Before the crash, it had ${appliedText(applied)}.`]),
  ];
}

export function causeRemarks({ event, arrival }: Moment): string[] {
  if (event.type === 'timer') return [`Its timer ${code(event.name)} fired.`];
  if (arrival === null) return [];

  const { action, sender, isDuplicate, isLate } = arrival;
  const age = isDuplicate || isLate ? `, sent ${timeSpanText(event.at - sender.event.at)} earlier` : '';
  if (action.do === 'request') {
    const isRetry = sender.event.type === 'call' && sender.event.retry;
    return [
      `It received ${isRetry ? 'a retry of ' : ''}${sender.node}'s request ${action.n}${age}: ${code(action.command)}.`,
    ];
  }

  if (action.do !== 'send') return [];
  const message = code(messageText(action.message));
  if (age === '') return [`It received ${message} from ${sender.node}.`];
  return [`It received ${isDuplicate ? 'a duplicate' : 'a late message'} from ${sender.node}${age}: ${message}.`];
}

/** Sums up an event by the names of its messages. */
function exchangeText(moment: Moment): string {
  const { node, event, arrival } = moment;
  const names = [...new Set(actionsOf(moment, 'send').map(({ message }) => code(messageName(message))))];
  const isSilent =
    [...event.actions, ...event.dropped].every((action) => action.do === 'log') && moment.reported.length === 0;
  const isRejected = actionsOf(moment, 'reject').length > 0;
  const quiet = isSilent ? 'shows no reaction' : 'sends no message';
  const response = names.length > 0 ? `sends ${joinWithAnd(names)}` : isRejected ? 'turns a client away' : quiet;
  if (event.type === 'timer') return `${node}'s timer ${code(event.name)} fires, and it ${response}.`;

  const action = arrival?.action;
  const name = action?.do === 'request' ? action.command : messageName(action?.do === 'send' ? action.message : null);
  return `${node} receives ${code(name)} from ${arrival?.sender.node} and ${response}.`;
}

export function tellsEveryMessage(moment: Moment): boolean {
  return new Set(actionsOf(moment, 'send').map(({ message }) => messageText(message))).size <= MESSAGES_MAX;
}

function sendClauses(moment: Moment): string[] {
  const receivers = new Map<string, Set<string>>();
  for (const { to, message } of actionsOf(moment, 'send')) {
    const text = messageText(message);
    receivers.set(text, (receivers.get(text) ?? new Set<string>()).add(to));
  }

  const messages = [...receivers]
    .slice(0, MESSAGES_MAX)
    .map(([text, to]) => `${code(text)} to ${joinWithAnd([...to])}`);
  if (receivers.size > MESSAGES_MAX) messages.push(pluralize(receivers.size - MESSAGES_MAX, 'more message'));
  const toClients = [
    ...actionsOf(moment, 'reject').map(({ to, try: other }) =>
      other === null ? `rejects ${to}'s request` : `redirects ${to} to ${other}`,
    ),
    ...actionsOf(moment, 'reply').flatMap(({ to, n, command }) =>
      command === null ? [`answers request ${n}, for which ${to} isn't waiting`] : [],
    ),
  ];

  return [
    ...(messages.length === 0 ? [] : [`sends ${joinClauses(messages)}`]),
    ...toClients.slice(0, MESSAGES_MAX).map((text) => escapeControlChars(text)),
  ];
}

export function crashRemarks(moment: Moment): string[] {
  const { prevented, event, next } = moment;
  const isWriteLost =
    event.actions.at(-1)?.do === 'persist' &&
    next?.event.type === 'crash' &&
    next.next !== null &&
    changesDisk(next.next.lost);

  if (isWriteLost) {
    const hasSpoken = event.actions.some((action) => 'to' in action);
    return [
      hasSpoken
        ? 'Its last write comes after sending, and it crashes before that write is durable.'
        : 'It crashes before its last write is durable.',
    ];
  }

  if (!isInterrupted(moment)) return [];

  const clauses = [
    ...(prevented.deleted.length === 0 ? [] : [`deletes ${indexesText(prevented.deleted)}`]),
    ...storageClauses(prevented),
    ...(prevented.compacted.length === 0 ? [] : [`compacts ${indexesText(prevented.compacted)}`]),
    ...(prevented.keys.length === 0 ? [] : [`saves ${keyChangesText(prevented.keys)}`]),
    ...new Set(
      event.dropped.flatMap((action) => (action.do === 'send' ? [`sends ${code(messageName(action.message))}`] : [])),
    ),
    ...(event.dropped.some((action) => action.do === 'reply') ? ['replies'] : []),
  ];

  return clauses.length === 0
    ? []
    : [`A crash prevents the rest of its response, in which it ${joinClauses(clauses)}.`];
}

export function printRemarks(moment: Moment): string[] {
  const lines = actionsOf(moment, 'log');
  const rest = lines.length > PRINTS_MAX ? [`It prints ${pluralize(lines.length - PRINTS_MAX, 'more line')}.`] : [];
  return [...lines.slice(0, PRINTS_MAX).map(({ text }) => `It prints ${code(text)}.`), ...rest];
}
