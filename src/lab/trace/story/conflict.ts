/** Explains how two different entries came to be applied at one index. */

import { isRecord } from '../../../scenario/yaml-text.ts';
import { entryEpoch, formatJsonValue } from '../payloads.ts';
import { differingEntries, isSameEntry, trackEntry } from './copies.ts';
import { changesDisk, changesLog, isEqual } from './disk-change.ts';
import { electionSteps, kindOf, senderOf } from './elections.ts';
import { entrySteps } from './entry-steps.ts';
import { stepAt, stepsAt, type Findings, type Step } from './findings.ts';
import { actionsOf, isElection, isReceipt, pastOf, type History, type Moment } from './history.ts';
import { code, diskNote, entryText } from './phrases.ts';

const CHAIN_MAX = 4;

export function explainConflict(history: History, end: Moment): Findings | null {
  if (history.firstApplied.size === 0) {
    const reply = history.moments.findLast((moment) => actionsOf(moment, 'reply').length > 0) ?? end;
    return { steps: [], end: reply, verdict: { headline: 'The servers reply without applying any entry' } };
  }

  // The run stops when the second entry is applied.
  const second = actionsOf(end, 'apply').at(-1);
  const first = second && history.firstApplied.get(second.index);
  if (second === undefined || first === undefined || isEqual(first.value, second.entry)) return null;

  const { index } = second;
  const [firstName, secondName] = distinctNames(first.value, second.entry);
  const sides = [
    { ...first, name: firstName },
    { moment: end, value: second.entry, name: secondName },
  ].map((side) => ({
    ...side,
    entry: trackEntry(history, side.name, index, side.value),
  }));

  const [firstSteps = [], secondSteps = []] = sides.map(({ moment, name, value, entry }) => [
    appliedStep(moment, index, name, value),
    ...entrySteps(history, entry, moment, end, 'apply'),
  ]);

  const steps = [...firstSteps, ...withoutConsequences(firstSteps, secondSteps, end)];

  const mismatches = sides.flatMap(({ moment }) => mismatchSteps(history, moment, index));
  const isExplained =
    steps.some(({ isDanger }) => isDanger === true) && history.moments.some(isElection) && end.disk.log !== null;
  const origins = isExplained
    ? []
    : sides
        .toReversed()
        .flatMap(({ entry, moment }) =>
          originSteps(history, history.moments.find(({ disk }) => entry.isOn(disk)) ?? moment),
        );

  const isSameServer = first.moment.node === end.node;
  const verdict = {
    headline: isSameServer
      ? `${end.node} applied a different entry after a restart`
      : 'Two servers applied different entries',
    text: `Entry ${index} is ${firstName} on ${first.moment.node}, but ${secondName} ${isSameServer ? 'after its restart' : `on ${end.node}`}.`,
    index,
  };

  return { steps: [...steps, ...mismatches, ...origins], end, verdict };
}

/** Entries with the same request are told apart by the fields that differ. */
function distinctNames(a: unknown, b: unknown): [string, string] {
  if (entryText(a) !== entryText(b)) return [entryText(a), entryText(b)];
  const name = (own: unknown, other: unknown): string =>
    `${entryText(own)} with ${code(formatJsonValue(differingPart(own, other)))}`;
  return [name(a, b), name(b, a)];
}

function differingPart(own: unknown, other: unknown): unknown {
  if (!isRecord(own) || !isRecord(other)) return own;
  const fields = Object.entries(own).filter(([key, value]) => !isEqual(value, other[key]));
  return Object.fromEntries(fields.map(([key, value]) => [key, differingPart(value, other[key])]));
}

/**
 * Once the first entry is in danger, how the second one spreads is no cause. It's enough to see it reach the server
 * that applies it.
 */
function withoutConsequences(first: readonly Step[], second: readonly Step[], end: Moment): readonly Step[] {
  const dangers = first.filter(({ isDanger }) => isDanger === true);
  if (dangers.length === 0) return second;

  const isEarlier = (moment: Moment): boolean => dangers.every((danger) => moment.number < danger.moment.number);
  const setsScene = ({ moment, isRoutine }: Step): boolean =>
    isRoutine === true && (isEarlier(moment) || moment.node === end.node);
  return second.filter((step) => step.moment === end || step.cites !== undefined || setsScene(step));
}

/**
 * A list of steps needs the entry only if the disk has another, or if it's from an epoch other than the one that the
 * server won.
 */
function appliedStep(moment: Moment, index: number, name: string, value: unknown): Step {
  const { disk, epoch } = moment;
  const stored = disk.log?.get(index);
  const led = epoch === null ? '' : ` The last epoch that it won is ${epoch}.`;
  if (stored !== undefined && !isSameEntry(stored.value, value)) {
    return {
      moment,
      notes: [`It applies ${name} as entry ${index}, but its disk has ${entryText(stored.value)} there.${led}`],
    };
  }

  const note = `Its entry ${index} is ${stored === undefined ? name : entryText(stored.value)}.${led}`;
  const isInherited = epoch !== null && (entryEpoch(stored?.value ?? value) ?? epoch) !== epoch;
  return { moment, notes: isInherited ? [note] : [], details: [note], isRoutine: true };
}

/** Finds where a server heard from the one that made it apply, and kept an entry that differs from the sender's. */
function mismatchSteps(history: History, apply: Moment, index: number): Step[] {
  if (!isReceipt(apply)) return [];
  const receipts = pastOf(history, apply.node, apply)
    .filter(isReceipt)
    .filter(
      (receipt) =>
        senderOf(receipt) === senderOf(apply) && (kindOf(receipt) === kindOf(apply) || changesLog(receipt.change)),
    );

  const steps = receipts.flatMap((receipt) => {
    const differences = differingEntries(receipt.disk, receipt.arrival.sender.disk);
    const disputed = differences.find((each) => each.index === index);
    if (disputed === undefined) return [];

    // The message's entries follow the last difference, so that's the one that the server should have noticed.
    const notes = [...new Set([differences.at(-1) ?? disputed, disputed])].map(
      (each) =>
        `Its log now has ${entryText(each.own)} as entry ${each.index}, where ${senderOf(receipt)} had ${entryText(each.theirs)}.`,
    );

    return stepAt(receipt, ...notes);
  });
  if (steps.at(-1)?.moment !== apply) return [];
  return [
    ...steps.slice(0, 1),
    ...steps.filter(({ moment }) => changesLog(moment.change)).slice(0, 2),
    ...steps.slice(-1),
  ];
}

/**
 * Finds how an entry came to be proposed: by its leader's election, or else by the exchange before it, such as Paxos's
 * promises.
 */
function originSteps(history: History, origin: Moment): Step[] {
  const chain = [origin];
  for (let at = origin; isReceipt(at) && chain.length < CHAIN_MAX; at = at.arrival.sender) {
    chain.push(at.arrival.sender);
  }

  const win = chain.flatMap((moment) => pastOf(history, moment.node, moment).findLast(isElection) ?? [])[0];
  if (win !== undefined) return electionSteps(history, win);

  const heard = pastOf(history, origin.node, origin)
    .filter(isReceipt)
    .slice(-history.trace.servers.length + 1);
  const answers = heard.map(({ arrival }) => arrival.sender).filter(({ change }) => changesDisk(change));
  return [...stepsAt(chain), ...answers.flatMap((answer) => stepAt(answer, diskNote(answer)))];
}
