import { expect, test } from 'vitest';
import { routeAlong } from '../../../web/panes/ensemble/layout/routes.ts';
import { pulseKeyframes } from '../../../web/panes/ensemble/scene/pulse-keyframes.ts';

test('a pulse keeps its speed around a corner, turns at once, and leaves out the ends of its link', () => {
  const route = routeAlong([
    { x: 0, y: 0 },
    { x: 2, y: 0 },
    { x: 27, y: 0 },
    { x: 27, y: 73 },
  ]);

  const moves = pulseKeyframes(route).flatMap(({ offset, transform }) =>
    typeof transform === 'string' ? `${offset.toFixed(2)} ${transform.replaceAll(/\.\d+/g, '')}` : [],
  );
  expect(moves).toEqual([
    '0.00 translate(4px,0px)rotate(0deg)',
    '0.25 translate(27px,0px)rotate(0deg)',
    '0.25 translate(27px,0px)rotate(90deg)',
    '1.00 translate(27px,69px)rotate(90deg)',
  ]);
});
