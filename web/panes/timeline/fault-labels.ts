/**
 * Places the labels of the fault lane. A label on another fault's bar would seem to name it, so such a label is left
 * out.
 */
import { faultEventsText, faultLabels } from '../../text/timeline.ts';
import { placeLabel, textWidth, type Interval, type LaneLayout } from './lane-layout.ts';

type Labels = readonly ReturnType<typeof placeLabel>[];

/** Half the width of a mark, in pixels. */
const MARK = 6;

/** Returns a label or null for each bar, and for each group of marks. */
export function placeFaultLabels(
  { viewModel, width, x }: LaneLayout,
  nameOf: (node: number) => string,
): { readonly ofBars: Labels; readonly ofMarks: Labels } {
  const marks = viewModel.faultEvents.map((group) => ({
    at: x(group[0]?.at ?? 0),
    text: faultEventsText(group, nameOf),
  }));

  const taken = marks.map(({ at }): Interval => [at - MARK, at + MARK]);
  const ofBars = viewModel.network.map(({ from, to, faults }) =>
    placeLabel(faultLabels(faults), x(from) + MARK, x(to), taken),
  );

  const bars = viewModel.network.map(({ from, to }): Interval => [x(from), x(to)]);
  taken.push(...bars);
  const ofMarks = marks.map(({ at, text }) => {
    const beginsLabeledBar = bars.some(([from], i) => from === at && ofBars[i] !== null);
    if (beginsLabeledBar) return null;

    const room = textWidth(text) + 1;
    const [before, after] = [at - MARK, at + MARK + 2];
    return (
      placeLabel([text], after, Math.min(width, after + room), taken) ??
      placeLabel([text], Math.max(0, before - room), before, taken)
    );
  });

  return { ofBars, ofMarks };
}
