/** Explains a reply that no order of the requests allows. */

import { joinWithAnd } from '../../../base/english.ts';
import { firstNonLinearizableCall } from '../../../properties/history/linearizability.ts';
import { diagnoseRead } from '../../replicated-log/diagnosis.ts';
import { entryCommand, writesIn } from '../payloads.ts';
import { trackEntry } from './copies.ts';
import { senderOf } from './elections.ts';
import { endangeredEntrySteps } from './endangered.ts';
import { entrySteps } from './entry-steps.ts';
import { stepAt, stepsAt, type Findings, type Step } from './findings.ts';
import { actionsOf, findSkip, isElection, isReceipt, pastOf, serversAt, type History, type Moment } from './history.ts';
import { appliedText, code, diskNote, timeOf } from './phrases.ts';
import { acceptedAttempts, traceRequests, type TracedRequest } from './requests.ts';

const HEADLINES = {
  repeated: 'A write took effect more than once',
  lost: 'A read missed a completed write',
  unexplained: 'A client got an impossible reply',
} as const;

export function explainWrongReply(history: History, end: Moment): Findings | null {
  const requests = traceRequests(history);
  const answered = requests.filter(({ reply }) => reply === end);
  const odd = answered.length > 1 ? firstNonLinearizableCall(requests) : null;
  const read = answered.find((each) => each === odd) ?? answered[0];
  if (read === undefined) return null;

  const { write, symptom = 'unexplained' } = read.answer === null ? {} : diagnoseRead(read, read.answer, requests);
  const earlier = requests.filter(({ key, from }) => key === read.key && from <= read.to);
  const writes =
    write === undefined ? suspectWrites(history, read, earlier, end) : requests.filter((each) => each === write);
  const completed = earlier.filter(({ to }) => to < read.to).sort((a, b) => a.to - b.to);
  const sameAnswer = requests.findLast(
    ({ client, to, answer }) => client === read.client && to < read.to && answer === read.answer,
  );

  const steps: Step[] = [
    { moment: end, notes: symptom === 'repeated' ? [] : readerNotes(history, read, end), cites: 'reply' },
    ...writes.flatMap((each) => writeSteps(history, each, end, symptom === 'lost')),
    ...(symptom === 'repeated' ? [] : stepsAt([...acceptedAttempts(read, end).slice(-2), sameAnswer?.reply])),
    ...snapshotSteps(history, end),
    ...stepsAt(
      pastOf(history, end.node, end)
        .filter((moment) => findSkip(moment) !== null)
        .slice(-2),
    ),
    ...(write === undefined ? stepsAt(completed.slice(-3).map(({ reply }) => reply)) : []),
  ];

  if (!steps.some(({ isDanger }) => isDanger === true)) steps.push(...endangeredEntrySteps(history, end));
  return { steps, end, verdict: { headline: HEADLINES[symptom] } };
}

/** The last completed write, and the last one that the reply shows or that another read has shown. */
function suspectWrites(
  history: History,
  read: TracedRequest,
  earlier: readonly TracedRequest[],
  end: Moment,
): TracedRequest[] {
  const seen = writesIn(read.answer);
  const writes = earlier.filter(({ op }) => op !== 'get');
  const seenBefore = writesIn(earlier.findLast(({ op, to }) => op === 'get' && to < read.from)?.answer);
  const shown = writes.filter(({ value }) => seen.includes(value.trim()));
  const hidden = writes.filter((write) => !shown.includes(write));
  const isRepeated = (write: TracedRequest): boolean =>
    new Set(findApplies(history, write, end).map(({ index }) => index)).size > 1;
  return [
    hidden.findLast(({ to, value }) => to < read.from || seenBefore.includes(value.trim())),
    shown.findLast(isRepeated) ?? shown.at(-1),
  ].filter((write) => write !== undefined);
}

/** Finds where the server of the event `end` applied a write. */
function findApplies(history: History, { value }: TracedRequest, end: Moment): { moment: Moment; index: number }[] {
  return pastOf(history, end.node, end).flatMap((moment) =>
    actionsOf(moment, 'apply').flatMap(({ index, entry }) =>
      writesIn(entry).includes(value.trim()) ? [{ moment, index }] : [],
    ),
  );
}

function writeSteps(history: History, write: TracedRequest, end: Moment, isLost: boolean): Step[] {
  const name = code(write.command);
  const attempts = acceptedAttempts(write, end);
  const applies = findApplies(history, write, end);
  const applySteps = applies.map(({ moment, index }): Step => {
    const other = applies.find((each) => each.index < index);
    const note =
      other === undefined
        ? `Entry ${index} is ${name}.`
        : `Entry ${index} is ${name}, the same request as entry ${other.index}.`;
    return { moment, notes: [note], cites: 'apply', isDanger: other !== undefined && !isLost };
  });

  const { reply } = write;
  const isConfirmed = reply !== null && reply.number <= end.number;
  const path =
    isConfirmed && isLost ? entrySteps(history, trackEntry(history, name, null, write.value), reply, end, 'reply') : [];
  const hasApplied = isConfirmed && findApplies(history, write, reply).length > 0;
  const hasSnapshot = isConfirmed && snapshotSteps(history, reply).length > 0;
  const reportsWrites = [...history.firstApplied.values()].some(({ value }) => entryCommand(value) !== null);
  const unapplied = reportsWrites && !hasApplied && !hasSnapshot ? [`It hasn't applied an entry with ${name}.`] : [];
  const retry = attempts.length > 1 ? attempts.at(-1) : undefined;
  return [
    ...stepsAt([attempts[0], ...attempts.filter(({ write: saved }) => saved !== null).slice(-2)]),
    ...(retry === undefined ? [] : stepAt(retry, ...newerRequestNotes(history, retry))),
    ...(isConfirmed ? stepAt(reply, ...unapplied) : []),
    ...applySteps.slice(0, 1),
    ...applySteps.slice(-3),
    ...path,
  ];
}

function newerRequestNotes({ moments }: History, { arrival, number }: Moment): string[] {
  if (arrival?.action.do !== 'request') return [];
  const replies = moments.slice(0, number - 1).flatMap((moment) => actionsOf(moment, 'reply'));
  const last = replies.findLast(({ to, command }) => to === arrival.sender.node && command !== null);
  return last === undefined || last.n < arrival.action.n
    ? []
    : [`${last.to} already has the reply to its request ${last.n}.`];
}

/** Says how much the replying server knew. */
function readerNotes(history: History, read: TracedRequest, end: Moment): string[] {
  const notes: string[] = [];
  const asked = acceptedAttempts(read, end).findLast(({ node }) => node === end.node);
  const past = pastOf(history, end.node, end);
  if (asked !== undefined && history.trace.servers.length > 1) {
    const heard = [
      ...new Set(
        past
          .filter(isReceipt)
          .filter(({ number }) => number > asked.number)
          .map(senderOf),
      ),
    ];
    notes.push(
      `Between this request and its reply, it heard from ${heard.length === 0 ? 'no other server' : joinWithAnd(heard)}.`,
    );
  }

  const ahead = serversAt(history, end).find(({ applied }) => applied > end.applied);
  if (history.firstApplied.size > 0) {
    notes.push(
      `It has ${appliedText(end.applied)}${ahead === undefined ? '' : `, but ${ahead.node} has ${appliedText(ahead.applied)}`}.`,
    );
  }

  const latest = history.moments.slice(0, end.number).findLast(isElection);
  if (latest !== undefined && latest.epoch !== end.epoch) {
    const own = end.epoch === null ? "It hasn't led since it started" : `It last won epoch ${end.epoch}`;
    notes.push(`${own}, and ${latest.node} won epoch ${latest.epoch} at ${timeOf(latest)}.`);
  }

  return [...notes, diskNote(end)];
}

/** The last snapshot that the replying server loaded, and where it was made. */
function snapshotSteps(history: History, end: Moment): Step[] {
  const load = pastOf(history, end.node, end).findLast((moment) => actionsOf(moment, 'snapshot').length > 0);
  if (load === undefined) return [];
  const maker = isReceipt(load) ? load.arrival.sender : load;
  return stepsAt([load, pastOf(history, maker.node, maker).findLast(({ change }) => change.compacted.length > 0)]);
}
