/** Chooses the line of the student's program that a row cites. */

import type { SourceLine } from '../../../programs/program.ts';
import type { LabTrace, TraceAction } from '../schema.ts';
import { changesLog } from './disk-change.ts';
import { actionsOf, type Moment } from './history.ts';
import type { Citation } from './rows.ts';

export const placeText = ({ file, line }: SourceLine): string => `${file}:${line}`;

/** Returns the lines that act for several callers. Such a helper decides nothing, so its caller is the line to read. */
export function findHelpers({ events }: LabTrace): ReadonlySet<string> {
  const firstCallers = new Map<string, string>();
  const helpers = new Set<string>();
  for (const { actions } of events) {
    for (const { do: kind, lines: [line, caller] = [] } of actions) {
      if (line === undefined || caller === undefined || kind === 'timer') continue;
      const place = placeText(line);
      if (!firstCallers.has(place)) firstCallers.set(place, placeText(caller));
      else if (firstCallers.get(place) !== placeText(caller)) helpers.add(place);
    }
  }
  return helpers;
}

/** Cites the event's most important action, or the one of the kind `preferred`. */
export function citeEvent(
  moment: Moment,
  helpers: ReadonlySet<string>,
  preferred?: TraceAction['do'],
): Citation | null {
  const { change, write } = moment;
  const candidates: [TraceAction | null | undefined, string][] = [
    [
      change.deleted.length > 0 ? write : null,
      change.stored.length === 0 ? 'saved the shorter log' : 'saved the changed log',
    ],
    [actionsOf(moment, 'lead').find(({ epoch }) => epoch !== null), 'made it the leader'],
    [changesLog(change) ? write : null, 'saved the log'],
    [actionsOf(moment, 'snapshot')[0], 'loaded the snapshot'],
    [actionsOf(moment, 'apply').at(-1), 'applied the entry'],
    [actionsOf(moment, 'reply')[0], 'replied'],
    [write, 'saved the change'],
    [actionsOf(moment, 'send')[0], 'sent the message'],
    [actionsOf(moment, 'reject')[0], 'rejected the request'],
    [actionsOf(moment, 'timer').at(-1), 'changed the timer'],
  ];

  const located = candidates.filter(([action]) => action?.lines?.[0] !== undefined);
  const [action, deed] = located.find(([each]) => each?.do === preferred) ?? located[0] ?? [];
  const [line, caller = null, outer = null] = action?.lines ?? [];
  if (line === undefined || deed === undefined) return null;

  return caller !== null && helpers.has(placeText(line))
    ? { deed, line: caller, helper: line, caller: outer }
    : { deed, line, helper: null, caller };
}
