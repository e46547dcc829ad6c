/** Words a changed run, for the commands and the Hunt page. */

import { pluralize } from '../../base/english.ts';
import { countedStepsText } from '../../search/shrink/document.ts';
import { shortTimeText } from '../../text/time.ts';
import type { ChangedRun } from './changed-run.ts';
import type { RunDifference, RunMoment } from './difference.ts';

/** One of the two runs. */
export interface DifferenceRow {
  readonly label: string;
  /** Empty if nothing more happens in this run. */
  readonly time: string;
  readonly text: string;
}

type RunLabels = readonly [changed: string, unchanged: string];

export const CHANGE_LABELS: RunLabels = ['With your change', 'Without it'];

export const NOT_REPRODUCED_TEXT =
  "The hunt replayed some of the affected runs with and without your change, and found no difference in their events or in clients' results.";

export const FIRST_EVENT_HEADLINE = 'The first event that differs';

/** Returns a sentence without its period, which may begin with a client's name. */
export function differenceHeadline({ kind, client }: RunDifference): string {
  if (client === null) return 'The runs diverge, but clients get the same results, apart from timing and details';
  return kind === 'detail' ? `A detail of what ${client} sees differs` : `Client ${client} sees something else`;
}

export function differenceRows({ client, changed, unchanged }: RunDifference, labels: RunLabels): DifferenceRow[] {
  const nothing = client === null ? 'the run has ended' : 'sees nothing more before the run ends';
  const isSameTime = changed?.atUs === unchanged?.atUs;
  const needsMicroseconds = !isSameTime && changed !== null && unchanged !== null && changed.text === unchanged.text;
  const timeText = (us: number): string => (needsMicroseconds ? `${(us / 1_000_000).toFixed(6)} s` : shortTimeText(us));
  const toRow = (moment: RunMoment | null, label: string): DifferenceRow =>
    moment === null ? { label, time: '', text: nothing } : { label, time: timeText(moment.atUs), text: moment.text };

  const [first, second] = [toRow(changed, labels[0]), toRow(unchanged, labels[1])];
  return [
    first,
    isSameTime && first.text === second.text ? { ...second, text: 'the same step, but with other details' } : second,
  ];
}

/** Says where the run comes from, and what it doesn't prove. */
export function describeChangedRun({
  seed,
  difference,
  candidates,
  deviations,
  deviationsBefore,
}: Omit<ChangedRun, 'repro'>): string {
  const size =
    deviations < deviationsBefore
      ? `was shortened from ${countedStepsText(deviationsBefore, false)} to ${deviations}`
      : `has ${countedStepsText(deviations, false)}`;
  const others = `Clients also got the same results in the ${pluralize(candidates - 1, 'other changed run')} that the hunt replayed.`;
  return [
    `This run comes from seed ${seed}, and ${size}.`,
    ...(difference.kind === 'event' && candidates > 1 ? [others] : []),
    ...(difference.isAfterShift ? ['The timing already differs before that, which alone may explain it.'] : []),
    "The hunt can't tell whether you intended the difference.",
  ].join(' ');
}
