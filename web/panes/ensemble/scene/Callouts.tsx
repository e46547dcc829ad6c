/** The numbered steps of a violation, each beside the server or client that it's about. */
import type { ReactElement } from 'react';
import type { ExplanationStep } from '../../../../src/explain/steps/explanation.ts';
import { StepBadge } from '../../../browser/ui/StepBadge.tsx';
import { expandBox, hiddenArea, boxStyle, type Box } from '../../../robots/geometry.ts';
import { crossesAny } from '../layout/routes.ts';
import { classNames, type SceneView } from './context.tsx';
import type { Wire } from './wires.ts';

const LINE_HEIGHT = 16;
const BADGE_SIZE = 18;

interface Callout {
  readonly key: number;
  readonly step: ExplanationStep;
  readonly text: string;
  /** Without room, only its number is shown. */
  readonly hasRoom: boolean;
  readonly box: Box;
  readonly isLeft: boolean;
}

export function placeCallouts(
  { layout, culprit }: SceneView,
  steps: readonly ExplanationStep[],
  obstacles: readonly Box[],
  wires: readonly Wire[],
): Callout[] {
  const taken = [...obstacles];
  const isOffLinks = (box: Box): boolean => wires.every(({ route, look }) => look === 'idle' || !crossesAny(route.points, [box]));
  const latest = steps.toReversed().flatMap((step) => step.callouts.map((callout) => ({ ...callout, step })));
  return latest.flatMap(({ node, text, step }, i) => {
    const box = layout.boxes.get(node);
    // A node shows its latest step. The one with the violation also shows the step before.
    const later = latest.slice(0, i).filter((other) => other.node === node).length;
    if (box === undefined || later > (node === culprit ? 1 : 0)) return [];
    const spots = spotsAround(expandBox(box, 10), 30 + 6.6 * text.length).filter((each) => hiddenArea(each, taken, layout) === 0);
    const spot = spots.find(isOffLinks) ?? spots[0];
    const corner = { x: box.x + (later === 0 ? 0.5 : -0.5) * box.width, y: box.y - box.height / 2, width: BADGE_SIZE, height: BADGE_SIZE };
    if (spot !== undefined) taken.push(spot);
    return [
      {
        key: i,
        step,
        text,
        hasRoom: spot !== undefined,
        box: spot ?? corner,
        isLeft: spot !== undefined && spot.x + spot.width / 2 <= box.x,
      },
    ];
  });
}

export function ViolationCallouts({ callouts }: { readonly callouts: readonly Callout[] }): ReactElement {
  return (
    <>
      {callouts.map(({ key, step, text, hasRoom, box, isLeft }) => (
        <p
          key={key}
          className={classNames('scene-callout', step.kind === 'violation' && 'is-wrong', isLeft && 'is-left')}
          style={boxStyle(box)}
        >
          <StepBadge step={step.number} isBad={step.kind === 'violation'} />
          <span className={hasRoom ? '' : 'hidden'}>{text}</span>
        </p>
      ))}
    </>
  );
}

/** Places for a text that's `length` pixels long, wrapped into one to three lines: beside the box, below it, or above it. */
function spotsAround({ x, y, width, height }: Box, length: number): Box[] {
  return (length < 150 ? [1, 2] : [2, 1, 3]).flatMap((lines) => {
    const size = { width: Math.round(lines === 1 ? length : 44 + length / lines), height: lines * LINE_HEIGHT };
    const across = (width + size.width) / 2;
    const down = (height + size.height) / 2;
    const flush = (size.width - width) / 2 + 10;
    const offsets = [
      [across, 0],
      [-across, 0],
      [flush, down],
      [-flush, down],
      [flush, -down],
      [-size.width / 2 - width / 5, -down],
    ];
    return offsets.map(([dx = 0, dy = 0]) => ({ ...size, x: x + dx, y: y + dy }));
  });
}
