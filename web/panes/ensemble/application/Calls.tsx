/** The calls between an application's processes, and a line to ZooKeeper from each process that owns a znode. */
import type { ReactElement } from 'react';
import type { ApplicationCall, ApplicationCard } from '../../../../src/view/application/stage.ts';
import { Icon } from '../../../browser/icons.tsx';
import { boxStyle, curveAround, leastOverlapping, pointOnCurve, type Box, type Point } from '../../../robots/geometry.ts';
import { callText } from '../../../text/application.ts';
import type { ApplicationLayout } from './layout.ts';

interface Props {
  readonly calls: readonly ApplicationCall[];
  readonly placed: readonly { readonly card: ApplicationCard; readonly box: Box }[];
  readonly layout: ApplicationLayout;
  readonly hasPulses: boolean;
}

const LABEL = { height: 19, character: 6.6, padding: 30, widthMax: 250 } as const;

export function Calls({ calls, placed, layout, hasPulses }: Props): ReactElement {
  const boxes = placed.map(({ box }) => box);
  const taken = [...boxes];
  const routes = calls.flatMap((call) => {
    const [from, to] = [call.from, call.to].map((name) => placed.find(({ card }) => card.names[0] === name)?.box);
    if (from === undefined || to === undefined) return [];
    const [start, end] = [edgeToward(from, to), edgeToward(to, from)];
    const control = curveAround(
      start,
      end,
      boxes.filter((box) => isBetween(box, from, to)),
    );
    const size = { width: Math.min(LABEL.widthMax, LABEL.padding + LABEL.character * call.text.length), height: LABEL.height };
    const middle = { ...size, ...pointOnCurve(start, control, end, 0.5) };
    const spots = [
      middle,
      ...[-1, 1].flatMap((side) => [
        { ...middle, x: middle.x + (side * size.width) / 2 },
        { ...middle, y: middle.y + (side * (from.height + size.height)) / 2 },
      ]),
    ];
    const label = call.text === '' ? null : leastOverlapping(spots, taken, layout);
    if (label !== null) taken.push(label);
    return { call, label, key: `${call.from} ${call.to}`, path: `M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}` };
  });
  const sessions = placed.map(({ card, box }) =>
    card.owns.length > 0 && card.status === 'connected' ? pathToBand(box, boxes, layout.band) : '',
  );
  return (
    <>
      <svg className="scene-ground" width={layout.width} height={layout.height} aria-hidden="true">
        <path className="scene-wire is-client" d={sessions.join('')} />
        {routes.map(({ key, call, path }) => (
          <path key={key} className="app-call" data-call={call.outcome} d={path} />
        ))}
      </svg>
      {routes.map(
        ({ key, call, path }) =>
          hasPulses &&
          call.outcome === 'answered' && <i key={`${key} ${call.event}`} className="app-pulse" style={{ offsetPath: `path('${path}')` }} />,
      )}
      {routes.map(
        ({ key, call, label }) =>
          label !== null && (
            <p key={key} className="app-call-label" data-call={call.outcome} style={boxStyle(label)} title={callText(call)}>
              <Icon name={call.outcome === 'refused' ? 'x' : 'bolt'} size={11} />
              <span aria-hidden="true">{call.text}</span>
              <span className="hidden">{callText(call)}</span>
            </p>
          ),
      )}
    </>
  );
}

function edgeToward({ x, y, width, height }: Box, other: Box): Point {
  if (other.y === y) return { x: x + (Math.sign(other.x - x) * width) / 2, y };
  return {
    x: x + Math.sign(Math.round(other.x - x)) * Math.min(width / 4, Math.abs(other.x - x) / 5),
    y: y + (Math.sign(other.y - y) * height) / 2,
  };
}

function isBetween({ x, y }: Box, from: Box, to: Box): boolean {
  return from.y === to.y ? y === from.y && (x - from.x) * (x - to.x) < 0 : (y - from.y) * (y - to.y) < 0;
}

/** Returns '' if other cards are in the way, because a line behind a card would look like a call. */
function pathToBand(box: Box, boxes: readonly Box[], band: Box): string {
  const isClear = (x: number): boolean => boxes.every((other) => other.y <= box.y || Math.abs(other.x - x) > other.width / 2 + 6);
  const x = [0, -0.4, 0.4].map((part) => box.x + part * box.width).find(isClear);
  return x === undefined ? '' : `M${x} ${box.y + box.height / 2}V${band.y - band.height / 2}`;
}
