// The space-time diagram without a page: positions, hit testing, paths between events, and the SVG file.

import { expect, test } from 'vitest';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { causalCone } from '../../src/view/space-time/causal-cone.ts';
import { spaceTimeWindow, type SpaceTimeViewModel } from '../../src/view/space-time/window.ts';
import { describeEvent } from '../../web/panes/messages/describe.ts';
import { drawSpaceTime } from '../../web/panes/messages/draw.ts';
import {
  arrowLine,
  eventOfHovered,
  findObjectAt,
  isInCone,
  placeNodeLines,
  axisToSceneX,
  type DiagramScene,
} from '../../web/panes/messages/geometry.ts';
import {
  eventAtOtherEnd,
  adjacentEventOnLine,
  nearestEventOnLine,
  navigationTargets,
} from '../../web/panes/messages/navigation.ts';
import { svgRenderer } from '../../web/panes/messages/svg-renderer.ts';
import { headOfDiagram } from '../../web/worker/space-time.ts';
import { sessionAt } from './moment.ts';

const NAMES = ['s1', 's2', 's3', 'alice'];

function sceneAt(event: number, coneOf = 0): DiagramScene {
  const { simulation, eventLog } = sessionAt('failures/leader-crash', event).branches[0]!;
  const viewModel = spaceTimeWindow(
    eventLog.diagram,
    { axis: 'order', from: 0, to: event, step: 0 },
    headOfDiagram(simulation),
  );
  const cone = coneOf === 0 ? null : causalCone(checkpointsOf(simulation).trace, coneOf, NAMES.length);
  return { viewModel, ...placeNodeLines(4, [], 300), scale: 4, width: 4 * event, showsPings: false, cone };
}

const rowOf = ({ arrows, count, kinds }: SpaceTimeViewModel, name: string, received = true): number =>
  Array.from({ length: count }, (_, i) => i).find(
    (i) => kinds[arrows.kind[i]!]!.name === name && arrows.received[i]! > 0 === received,
  )!;

test('clicking a message jumps to the event at its nearer end', () => {
  const scene = sceneAt(700);
  const i = rowOf(scene.viewModel, 'PROPOSAL');
  const { x1, y1, x2, y2 } = arrowLine(scene, i)!;
  const at = (part: number) => findObjectAt(scene, x1 + (x2 - x1) * part, y1 + (y2 - y1) * part)!;
  expect(at(0.3)).toEqual({ what: 'arrow', index: i, end: 'sent' });
  expect(eventOfHovered(scene.viewModel, at(0.7))).toBe(scene.viewModel.arrows.received[i]);
  expect(findObjectAt(scene, x1, 2)).toBeNull();
});

test('hiding a line hides its messages and spreads out the other lines', () => {
  const all = sceneAt(700);
  const few = { ...all, ...placeNodeLines(4, [2], 300) };
  const shown = (scene: DiagramScene): number =>
    Array.from({ length: scene.viewModel.count }, (_, i) => arrowLine(scene, i)).filter((line) => line !== null).length;
  expect(shown(few)).toBeGreaterThan(0);
  expect(shown(few)).toBeLessThan(shown(all));
  expect(few.gap).toBeGreaterThan(all.gap);
  expect(placeNodeLines(20, [], 100).height).toBeGreaterThan(100);
});

test("keys move along a line, to the next line, and to a message's other end", () => {
  const { viewModel } = sceneAt(700);
  const i = rowOf(viewModel, 'PROPOSAL');
  const [sent, received, from, to] = [
    viewModel.arrows.sent[i]!,
    viewModel.arrows.received[i]!,
    viewModel.arrows.from[i]!,
    viewModel.arrows.to[i]!,
  ];

  expect([eventAtOtherEnd(viewModel, sent), eventAtOtherEnd(viewModel, received)]).toEqual([received, sent]);
  const next = adjacentEventOnLine(viewModel, from, sent, 1);
  expect(next).toBeGreaterThan(sent);
  expect(adjacentEventOnLine(viewModel, from, next, -1)).toBe(sent);
  expect(navigationTargets(viewModel, nearestEventOnLine(viewModel, to, sent)).every(({ node }) => node === to)).toBe(
    true,
  );
});

test('the diagram describes events in words, including lost messages', () => {
  const { viewModel } = sceneAt(700);
  const i = rowOf(viewModel, 'PROPOSAL');
  expect(describeEvent(viewModel, viewModel.arrows.sent[i]!, 0, NAMES).text).toMatch(
    /^sends PROPOSAL 1\.1 to s[12] \(arrives after [\d.]+ [µm]s\)/,
  );

  const lost = Array.from(viewModel.lost).indexOf(1);
  expect(describeEvent(viewModel, viewModel.arrows.sent[lost]!, 0, NAMES).text).toContain('lost');
});

test('the exported diagram has names and message chips, and fades events outside the causal cone', () => {
  const fileOf = (scene: DiagramScene): string => {
    const pen = svgRenderer((ink) => `#${ink}`, { x: 80, width: scene.width });
    drawSpaceTime(pen, scene);
    return pen.file(scene.height, 'A & B', [{ text: 's1', y: 20 }]);
  };

  const scene = sceneAt(520);
  const file = fileOf(scene);
  expect(file).toContain('<title>A &amp; B</title>');
  for (const name of ['PROPOSAL', 'ACK', 'COMMIT']) expect(file).toContain(`>${name}</text>`);
  expect(file).not.toMatch(/undefined|NaN/);
  const coned = sceneAt(520, 420);
  const inside = Array.from({ length: coned.viewModel.count }, (_, i) => isInCone(coned.cone!, coned.viewModel, i));
  expect(new Set(inside)).toEqual(new Set([true, false]));
  expect(fileOf(coned)).toContain('opacity="0.1"');
  expect(axisToSceneX(scene, 10)).toBe(40);
});
