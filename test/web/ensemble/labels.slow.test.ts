// Labels can't collide: pure geometry over generated ensembles, faults, and messages.

import { range } from 'd3';
import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import { keyRoom } from '../../../web/panes/ensemble/layout/caption-rooms.ts';
import { figureParts } from '../../../web/panes/ensemble/layout/clients.ts';
import type { LinkRoute } from '../../../web/panes/ensemble/layout/routes.ts';
import { serverParts } from '../../../web/panes/ensemble/layout/seats.ts';
import { placeCallouts } from '../../../web/panes/ensemble/scene/callout-places.ts';
import { buildDotKey } from '../../../web/panes/ensemble/scene/dot-key.ts';
import type { LinkLabel } from '../../../web/panes/ensemble/scene/link-labels.ts';
import { listObstacles } from '../../../web/panes/ensemble/scene/link-room.ts';
import { boxContains, expandBox, hiddenArea, overlapArea, type Point } from '../../../web/robots/geometry.ts';
import { messageMeaning } from '../../../web/text/link-labels.ts';
import { DEMONSTRATIONS } from '../../../web/text/story.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { openSession } from '../../../web/worker/perform-action.ts';
import { moveTo } from '../../../web/worker/seek.ts';
import { everyNth } from '../../support/sample.ts';
import { NOTHING, scenarioText } from '../moment.ts';
import {
  DEMONSTRATION,
  drawPicture,
  FOLDED_LAPTOP,
  LAPTOP,
  makeMessage,
  PHONE,
  stageAfter,
  type Picture,
} from './picture.ts';

const TITLES = [
  'ACK 1.2',
  'PROPOSAL 12.3456',
  'COMMITANDACTIVATE 1.3',
  'set /services/db/primary-host db2.example.com',
];

function generate(count: number, seed: number): StageViewModel {
  let draws = 0;
  const below = (n: number): number => drawBelow(makeKey(`${count} ${seed}`), streamOf('labels'), draws++, n);
  const names = range(1, count + 1).map((sid) => `s${sid}`);
  const observers = count > 3 ? below(2) : 0;
  const faults = [
    [],
    [{ partition: [[...names.slice(0, 1 + below(Math.max(1, count - 1))), 'alice']] }],
    [{ cut: 's1 > all except s1' }, { clock: { server: 's2', speed: '50%' } }],
    [{ link: { from: 's1', to: 's2', loss: '30%' } }, { kill: names.at(-1) }],
  ];

  const stage = stageAfter({
    ensemble: { servers: count - observers, observers },
    clients: ['alice', 'bob', 'a-client-with-a-long-name'].slice(0, 1 + below(3)),
    script: [{ wait: '2s' }, ...faults[count === 1 ? 0 : seed % faults.length]!],
  });

  const messages = range([2, 5, 12, 40][below(4)]!).map((n) => {
    const { a, b } = stage.links[below(stage.links.length)]!;
    const [from, to] = below(2) === 0 ? [a, b] : [b, a];
    return makeMessage(from, to, n, TITLES[below(TITLES.length)]);
  });

  return { ...stage, messages };
}

/** Each seed has its own kind of fault, so CI spreads them over the sizes. */
const seedsFor = (count: number): number[] => everyNth(range(4), 4, count);

const PICTURES = range(1, 10).flatMap((count) =>
  seedsFor(count).flatMap((seed) => {
    const stage = generate(count, seed);
    return [LAPTOP, DEMONSTRATION, PHONE].map((size) => ({
      name: `${count} servers, seed ${seed}, ${size.width} px`,
      picture: drawPicture(stage, size, (seed + count) % 2 === 0),
    }));
  }),
);

const failures = (breaks: (picture: Picture) => boolean): string[] =>
  PICTURES.filter(({ picture }) => breaks(picture)).map(({ name }) => name);
const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
/** Walks along the line, so that the checks share no code with the placement. */
const pointsOn = (route: LinkRoute): Point[] => range(0, route.length, 2).map((at) => route.at(at / route.length));
const covers = ({ box, wording }: LinkLabel, point: Point): boolean =>
  wording === null ? apart(box, point) < box.width / 2 : boxContains(box, point);

test('a label stays on the stage, and covers no node, caption, or other label', () => {
  const touch = (a: LinkLabel, b: LinkLabel): boolean =>
    a.wording === null && b.wording === null ? apart(a.box, b.box) < a.box.width : overlapArea(a.box, b.box) > 0;
  const failed = failures(({ layout, labels }) => {
    const servers = [...layout.seats.values()].flatMap((seat) => serverParts(seat, layout.card));
    const fixed = [...servers, ...layout.groups.flatMap(figureParts), ...layout.captions];
    return labels.some(
      (label, i) => hiddenArea(label.box, fixed, layout) > 0 || labels.slice(0, i).some((other) => touch(label, other)),
    );
  });
  expect(failed).toEqual([]);
  expect(
    PICTURES.flatMap(({ picture }) => picture.labels).filter(({ wording }) => wording !== null).length,
  ).toBeGreaterThan(PICTURES.length);
});

test('a label lies on its own link, points to its receiver, and touches no other link in use', () => {
  const failed = failures(({ layout, labels, wires }) =>
    labels.some((label) => {
      const { from, to } = 'top' in label.occupant ? label.occupant.top : label.occupant;
      const own = layout.route(from, to)!;
      const place = pointsOn(own).findIndex((point) => apart(point, label.box) < 2);
      const turn = ((own.at((2 * place) / own.length).angle - label.slot.angle) * Math.PI) / 180;
      const others = wires.filter(({ route, look }) => look !== 'idle' && route !== label.route);
      return (
        place === -1 ||
        Math.cos(turn) < 0 ||
        others.some(({ route }) => pointsOn(route).some((point) => covers(label, point)))
      );
    }),
  );
  expect(failed).toEqual([]);
});

test('each message is drawn once, and there is a key whenever one has no label', () => {
  const failed = failures((picture) => {
    const { layout, labels, unslotted, messages } = picture;
    const stacked = labels.flatMap(({ occupant }) => ('top' in occupant ? [occupant.top, ...occupant.below] : []));
    const drawable = messages.filter(({ from, to }) => layout.route(from, to) !== null);
    const hasDots =
      unslotted.length > 0 || labels.some(({ occupant, wording }) => 'top' in occupant && wording === null);
    return (
      stacked.length + unslotted.length !== drawable.length ||
      hasDots !== buildDotKey(picture, layout.rooms.key).length > 0
    );
  });
  expect(failed).toEqual([]);
});

test.for([2, 3, 4, 5])('%i servers have a slot for a message in each direction of every link', (servers) => {
  const stage = stageAfter({ ensemble: { servers }, clients: [], script: [{ wait: '2s' }] });
  const messages = stage.links.flatMap(({ a, b }) => [makeMessage(a, b, 0), makeMessage(b, a, 0)]);
  for (const size of [LAPTOP, DEMONSTRATION]) {
    expect(drawPicture({ ...stage, messages }, size).labels).toHaveLength(servers * (servers - 1));
  }
});

test.for([3, 4, 5])('in a demonstration with %i servers, each proposal has its whole label', (servers) => {
  const stage = stageAfter({ ensemble: { servers }, script: [{ wait: '2s' }] });
  const messages = range(servers - 1).map((to) => makeMessage(servers - 1, to, 0));
  for (const size of [DEMONSTRATION, LAPTOP, ...(servers === 3 ? [PHONE] : [])]) {
    const { labels } = drawPicture({ ...stage, messages }, size);
    expect(labels.map(({ wording }) => `${wording?.title} ${wording?.detail ?? ''}`.trim())).toEqual(
      messages.map(({ title }) => title),
    );
  }
});

test('a client’s line reaches the person or the name below, and not just the room for a bubble', () => {
  const failed = failures(({ layout }) =>
    layout.groups.some(
      ({ nodes, home, box, figure }) =>
        figure.hasBubble === true && Math.abs(layout.route(nodes[0]!, home)!.at(0).x - box.x) > 31,
    ),
  );
  expect(failed).toEqual([]);
});

test('an arrowhead sticks out of its label, and covers no words', () => {
  const failed = failures(({ layout, labels }) => {
    const words = [...layout.seats.values(), ...layout.groups.flatMap(figureParts), ...layout.captions].map((box) =>
      expandBox(box, -2),
    );
    return labels.some((label) => covers(label, label.tip) || words.some((box) => boxContains(box, label.tip)));
  });
  expect(failed).toEqual([]);
});

function stagesOfSteps(id: string, presses: number): StageViewModel[] {
  const session = openSession({ text: scenarioText(id), file: `${id}.yaml` });
  return range(presses).map(() => {
    moveTo(session, { nextStep: 1 });
    const { stage } = frameAt(session, NOTHING);
    return { ...stage, messages: stage.messages.filter(({ isFollowed }) => isFollowed) };
  });
}

test.for([...DEMONSTRATIONS.keys()])('each message in %s has its whole label', { tags: ['release'] }, (id) => {
  const pictures = stagesOfSteps(id, 24).map((stage) => drawPicture(stage, DEMONSTRATION));
  const labels = pictures.flatMap((picture) => picture.labels);
  const shortened = labels.flatMap(({ occupant, wording }) => {
    if (!('top' in occupant)) return [];
    const { top } = occupant;
    const text = `${wording?.title.replace(/, held| \+\d+/g, '')} ${wording?.detail}`;
    const isWhole =
      wording !== null && (top.vote !== null || top.sync !== undefined || text.startsWith(messageMeaning(top)));
    return isWhole ? [] : `${messageMeaning(top)} as ${text}`;
  });

  expect([...shortened, ...pictures.flatMap(({ unslotted }) => unslotted)]).toEqual([]);
  expect(labels).not.toEqual([]);
});

test('on a laptop, nine steps of ten name all their messages', { tags: ['release'] }, () => {
  const ids = [
    'sync/sync-09-another-branch',
    'sync/sync-03-one-too-many',
    'services/configuration',
    'services/barrier',
    'services/naming',
    'basics/members-change',
    'basics/election-of-five',
    'failures/leader-in-minority',
  ];

  const pictures = ids.flatMap((id) => stagesOfSteps(id, 12)).map((stage) => drawPicture(stage, FOLDED_LAPTOP));
  const busy = pictures.filter(({ messages }) => messages.length > 0);
  const dotted = busy.filter(
    ({ labels, unslotted }) =>
      unslotted.length > 0 || labels.some(({ occupant, wording }) => 'top' in occupant && wording === null),
  );

  expect(dotted.length).toBeLessThanOrEqual(busy.length / 10);
});

test('each badge of a violation has a place that covers no node, fault, caption, or other badge', () => {
  const failed = range(1, 7).flatMap((count) =>
    seedsFor(count).flatMap((seed) => {
      const stage = generate(count, seed);
      const { layout, wires } = drawPicture(stage, FOLDED_LAPTOP);
      const nodes = [0, ...layout.boxes.keys()];
      const steps = nodes.map((node, i) => ({
        number: i + 1,
        kind: 'fault',
        callouts: [{ node, text: 'Is missing 1.2, which was committed' }],
      }));

      const obstacles = listObstacles(stage, layout, []);
      const boxes = placeCallouts({ layout, culprit: 0 }, steps as never, obstacles, wires).map(({ box }) => box);
      const isClear = boxes.every((box, i) => hiddenArea(box, [...obstacles, ...boxes.slice(0, i)], layout) === 0);
      return isClear && boxes.length === nodes.length ? [] : `${count} servers, seed ${seed}`;
    }),
  );
  expect(failed).toEqual([]);
});

test('on a phone, the key has the plain words that a rejoining server’s link has no room for', () => {
  const keys = stagesOfSteps('sync/old-leader-trunc', 4).flatMap((stage) => {
    const picture = drawPicture(stage, { ...PHONE, height: 260 });
    return buildDotKey(picture, keyRoom(picture.layout.rooms, false)).flat();
  });
  expect(keys.map(({ meaning }) => meaning)).toEqual([
    'ACKEPOCH: I’m at zxid 1.4',
    'TRUNC: go back to 1.3',
    'ACK of NEWLEADER: it’s all on my disk',
    'UPTODATE: you may serve clients',
  ]);
});
