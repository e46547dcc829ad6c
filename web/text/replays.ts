/** Says what a result's faults cost, and what each replay without some of them did. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';
import { findSparedClient, type Cost } from '../../src/explain/replay/cost.ts';
import type { NeededFaults } from '../../src/explain/replay/needed-faults.ts';
import type { Doubt } from '../../src/explain/replay/replayer.ts';
import { reportReplays, type ReplayReport } from '../../src/explain/replay/report.ts';
import type { Suspect } from '../../src/explain/replay/suspects.ts';
import { shortTimeText, timeSpanText } from '../../src/text/time.ts';
import type { FaultAction } from '../../src/view/live/fault-actions.ts';
import { clickText } from './injected-faults.ts';
import { invariantLabel } from '../../src/properties/names.ts';
import { listText } from './lists.ts';

/** `chosen` has the faults under the names that the menus gave them. */
export function reportCosts(
  found: NeededFaults<Cost> | Doubt,
  chosen: readonly FaultAction[],
  until: number,
): ReplayReport {
  const suspects = typeof found === 'string' ? [] : found.suspects;
  const nameOf = (suspect: Suspect): string => nameFault(suspect, suspects, chosen);
  const describeOutcome = (cost: Cost, actual: Cost): string =>
    costText(cost, actual) === costText(actual, actual) ? 'the same' : costText(cost, actual);
  const report = reportReplays(found, { nameOf, describeOutcome });
  if (typeof found === 'string') return report;
  return {
    ...report,
    summary: `By ${shortTimeText(until)}, ${costText(found.actual, found.actual)}. ${report.summary}`,
  };
}

/** Names a fault as Story does, with its time if another has the same name. */
export function nameFault(suspect: Suspect, all: readonly Suspect[], chosen?: readonly FaultAction[]): string {
  const plainName = ({ actions, isChaos }: Suspect): string =>
    isChaos
      ? 'chaos'
      : `“${clickText(chosen?.filter(({ event }) => actions.some((each) => each.event === event)) ?? actions)}”`;

  const name = plainName(suspect);
  const isAmbiguous = all.some((other) => other !== suspect && plainName(other) === name);
  return isAmbiguous ? `${name} at ${shortTimeText(suspect.actions[0].at)}` : name;
}

function costText(cost: Cost, actual: Cost): string {
  const { lost, violated, expired, end } = cost;
  const outside = end.outsiders.map(({ name }) => name);
  const were = (count: number): string => (count === 1 ? 'was' : 'were');
  const clauses = [
    lost > 0 && `${pluralize(lost, 'confirmed write')} ${were(lost)} lost`,
    lost === 0 && actual.lost > 0 && 'no write was lost',
    lost === 0 &&
      violated.length > 0 &&
      `${joinWithAnd(violated.map(invariantLabel))} ${were(violated.length)} violated`,
    violated.length === 0 && actual.lost === 0 && actual.violated.length > 0 && 'nothing was violated',
    end.leader !== null && actual.end.leader === null && 'there was a quorum',
    end.leader === null && 'there was no quorum',
    ...end.brokenRules.map(({ text }) => `“${text}” didn’t hold`),
    outside.length > 0 && `${listText(outside, 'server')} ${were(outside.length)} outside the quorum`,
    outside.length === 0 &&
      end.leader !== null &&
      actual.end.outsiders.length > 0 &&
      'no running server was outside the quorum',
    expired > 0 && `${pluralize(expired, 'session')} ended`,
    expired === 0 && actual.expired > 0 && 'no session had ended by then',
    ...waitClauses(cost, actual),
  ];

  return joinWithAnd(clauses.filter((clause) => clause !== false));
}

/** The longest wait, and that of a client who was spared, if the longest alone would hide the difference. */
function waitClauses(cost: Cost, actual: Cost): string[] {
  const [longest] = cost.waits;
  if (longest === undefined) return ['no client waited'];
  const waitText = (name: string): string => {
    const wait = cost.waits.find(({ client }) => client === name);
    return wait === undefined
      ? `${name} didn’t wait`
      : `${name} waited ${wait.isUnfinished ? 'at least ' : ''}${timeSpanText(wait.durationUs)}`;
  };
  return [...new Set([longest.client, findSparedClient(cost, actual) ?? longest.client])].map(waitText);
}
