/** The calls between an application's processes. They stay left of the cards, clear of the lines to ZooKeeper. */
import { useId, type ReactElement } from 'react';
import type { ApplicationCall } from '../../../../src/view/application/picture/calls.ts';
import type { ApplicationCard } from '../../../../src/view/application/picture/cards.ts';
import { Icon } from '../../../browser/icons.tsx';
import { boxStyle, leastOverlapping, type Box, type Size } from '../../../robots/geometry.ts';
import { callLabel, describeCall } from '../../../text/application-picture.ts';
import { measureText } from '../layout/text-fit.ts';
import { arrowhead, Arrowheads } from './Arrowheads.tsx';
import { leftOf, rightOf } from './layout.ts';
import { boxAt, type Places } from './routes.ts';

interface Props {
  readonly calls: readonly ApplicationCall[];
  readonly cards: readonly ApplicationCard[];
  readonly places: Places;
  readonly hasPulses: boolean;
}

const LABEL = { height: 16, padding: 22, widthMax: 220 } as const;
/** Calls leave a card this far below the place where they arrive. */
const EXIT_DROP = 12;

export function Calls({ calls, cards, places, hasPulses }: Props): ReactElement {
  const id = useId();
  const { layout } = places;
  const boxes = new Map(cards.flatMap(({ key, names }) => names.map((name) => [name, boxAt(places.cards, key)])));

  // On a phone, roles stick out above their cards.
  const taken = [
    ...layout.cards.map((box) => (layout.isSlim ? { ...box, y: box.y - 4, height: box.height + 8 } : box)),
    layout.panel,
  ];

  const routes = calls.map((call) => {
    const [from, to] = [boxAt(boxes, call.from), boxAt(boxes, call.to)];
    // A label stands where fewer calls meet, so that it's clear which one it's about.
    const isPeerBusier =
      calls.filter((each) => each.to === call.to).length > calls.filter((each) => each.from === call.from).length;
    const isAtCaller = from.x === to.x ? isPeerBusier : from.x > to.x;
    const text = callLabel(call);
    const label = text === '' ? null : placeLabel(text, isAtCaller ? from : to, isAtCaller ? 1 : -1, taken, layout);
    if (label !== null) taken.push(label);
    return { call, text, label, key: `${call.from} ${call.to}`, path: drawCall(from, to) };
  });

  return (
    <>
      <svg className="app-lines" width={layout.width} height={layout.height} aria-hidden="true">
        <Arrowheads id={id} />
        {routes.map(({ key, call, path }) => (
          <path key={key} className="app-call" data-call={call.outcome} d={path} markerEnd={arrowhead(id, 'thin')} />
        ))}
      </svg>
      {routes
        .filter(({ call }) => hasPulses && call.outcome === 'answered')
        .map(({ key, call, path }) => (
          <i key={`${key} ${call.event}`} className="app-pulse is-call" style={{ offsetPath: `path('${path}')` }} />
        ))}
      {routes.map(
        ({ key, call, text, label }) =>
          label !== null && (
            <p
              key={key}
              className="app-call-label"
              data-call={call.outcome}
              style={boxStyle(label)}
              title={describeCall(call)}
            >
              <Icon name={call.outcome === 'harmful' ? 'bolt' : 'x'} size={11} />
              <span aria-hidden="true">{text}</span>
              <span className="hidden">{describeCall(call)}</span>
            </p>
          ),
      )}
    </>
  );
}

function drawCall(from: Box, to: Box): string {
  const start = from.x < to.x ? { x: rightOf(from), y: from.y } : { x: leftOf(from), y: from.y + EXIT_DROP };
  const end = to.x < from.x ? { x: rightOf(to) + 2, y: to.y + EXIT_DROP } : { x: leftOf(to) - 2, y: to.y };
  const bow = from.x === to.x ? Math.max(-4, start.x - 28 - Math.abs(from.y - to.y) / 4) : (start.x + end.x) / 2;
  return `M${start.x} ${start.y}C${bow} ${start.y} ${bow} ${end.y} ${end.x} ${end.y}`;
}

/**
 * `side` is 1 for below the call's line, and -1 for above it. Without room beside the card, the label goes along its
 * edge.
 */
function placeLabel(text: string, card: Box, side: number, taken: readonly Box[], stage: Size): Box {
  const size = { width: Math.min(LABEL.widthMax, LABEL.padding + measureText(text)), height: LABEL.height };
  const beside = { ...size, x: leftOf(card) - 4 - size.width / 2, y: card.y + (side > 0 ? EXIT_DROP + 12 : -14) };
  const alongEdges = [side, -side].map((edge) => ({
    ...size,
    x: Math.max(size.width / 2, leftOf(card) - 8),
    y: card.y + (edge * (card.height + size.height)) / 2,
  }));
  return leastOverlapping([beside, ...alongEdges], taken, stage);
}
