/** Turns the steps that a line's subjects offer into a history that fits on a screen. */

import { joinFirstFew } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { foldLinkChanges } from '../../text/narration/cut-links.ts';
import { shortTimeText } from '../../text/time.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';

type Group = [CausalStep, ...CausalStep[]];

const STEPS_MAX = 8;
const REPEATS_MIN = 3;

/** Sorts the steps, drops duplicates, and keeps the decisive and the latest ones. */
export function shortenHistory(all: readonly CausalStep[]): { readonly steps: CausalStep[]; readonly omitted: number } {
  const distinct = new Map<string, CausalStep>();
  for (const step of all.toSorted(compareWeight)) {
    const key = `${step.event} ${step.subject} ${step.text}`;
    if (!distinct.has(key)) distinct.set(key, step);
  }

  const ordered = [...distinct.values()].sort((a, b) => a.event - b.event);
  const merged = foldRepeats(mergeSubjects(foldLinkChanges(ordered, ({ link }) => link ?? null)));
  const kept = new Set(merged.toSorted(compareWeight).slice(0, STEPS_MAX));
  const steps = merged.filter((step) => kept.has(step));
  return {
    steps: steps.map(({ event, at, subject, text }) => ({
      event,
      at,
      subject: escapeControlChars(subject),
      text: escapeControlChars(text),
    })),
    omitted: merged.length - steps.length,
  };
}

function compareWeight(a: CausalStep, b: CausalStep): number {
  return Number(b.isDecisive ?? false) - Number(a.isDecisive ?? false) || b.event - a.event;
}

/** A line such as `kill: all` gets one step. */
function mergeSubjects(steps: readonly CausalStep[]): CausalStep[] {
  return groupNeighbors(
    steps,
    (first, step) => first.at === step.at && first.text === step.text && step.subject !== '',
  ).map((group) => {
    const others = group.slice(1).map(({ subject }) => subject);
    return mergeGroup(group, others.length === 0 ? '' : `; likewise ${joinFirstFew(others)}`);
  });
}

function foldRepeats(steps: readonly CausalStep[]): CausalStep[] {
  return groupNeighbors(steps, (first, step) => first.subject === step.subject && first.text === step.text).flatMap(
    (group) => {
      const last = group.at(-1) ?? group[0];
      return group.length < REPEATS_MIN
        ? group
        : mergeGroup(group, `; ${group.length - 1} more times until ${shortTimeText(last.at)}`);
    },
  );
}

function groupNeighbors(
  steps: readonly CausalStep[],
  belongs: (first: CausalStep, step: CausalStep) => boolean,
): Group[] {
  const groups: Group[] = [];
  for (const step of steps) {
    const group = groups.at(-1);
    if (group !== undefined && belongs(group[0], step)) group.push(step);
    else groups.push([step]);
  }
  return groups;
}

function mergeGroup(group: Group, suffix: string): CausalStep {
  const [first] = group;
  return { ...first, text: first.text + suffix, isDecisive: group.some(({ isDecisive }) => isDecisive) };
}
