/** Who votes for whom at the end of a cell's run. The servers stand in a ring, so that any layout fits. */
import type { ReactElement } from 'react';
import type { MapCell } from '../../../../src/experiment/outages/cells.ts';
import type { OutageMap } from '../../../../src/experiment/outages/map.ts';
import type { ServerVote } from '../../../../src/experiment/outages/measure.ts';
import { MAP_TEXT as TEXT } from '../../../text/outages.ts';

interface Seat extends ServerVote {
  readonly x: number;
  readonly y: number;
  readonly site: string | null;
  readonly captions: readonly string[];
}

const SIZE = { width: 360, height: 140 };
const RING = { x: 100, y: 52 };
const RADIUS = 13;
const LINE_HEIGHT = 12;

export function VotePicture({ map, cell }: { readonly map: OutageMap; readonly cell: MapCell }): ReactElement {
  const siteOf = (name: string): string | null => map.servers.find((server) => server.name === name)?.site ?? null;
  const bySite = [...Map.groupBy(cell.votes, ({ name }) => siteOf(name)).values()].flat();

  // Half a step keeps an even number of servers off the top and the bottom, where captions have no room.
  const seats = bySite.map((vote, i): Seat => {
    const angle = (2 * Math.PI * (i + 0.5)) / bySite.length;
    const [x, y] = [SIZE.width / 2 - RING.x * Math.sin(angle), SIZE.height / 2 + RING.y * Math.cos(angle)];
    return { ...vote, x, y, site: siteOf(vote.name), captions: listCaptions(vote, cell) };
  });

  const rows = seats.map(({ name, captions }) => `${name} ${captions.join(', ')}`);
  return (
    <svg className="outage-votes" viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} role="img" aria-label={TEXT.votes(rows)}>
      {seats.map((seat) => {
        const chosen = seats.find(({ name }) => name === seat.choice);
        return chosen !== undefined && chosen !== seat && <Arrow key={seat.name} from={seat} to={chosen} />;
      })}
      {seats.map((seat) => (
        <Server key={seat.name} seat={seat} />
      ))}
    </svg>
  );
}

function listCaptions({ name, health, choice, isHeard, isInQuorum }: ServerVote, { cause }: MapCell): string[] {
  if (health === 'stopped') return [TEXT.stopped];

  const trouble = health === 'cannot-log' ? [TEXT.cannotLog] : [];
  if (cause?.kind === 'unheard-winner' && cause.winner === name) return [TEXT.chosen, ...trouble];
  if (choice === null) return [TEXT.alone, ...trouble];
  if (isInQuorum) return [choice === name ? TEXT.leads : TEXT.follows(choice), ...trouble];
  return [TEXT.chooses(choice), ...(isHeard ? [] : [TEXT.unheard]), ...trouble];
}

function Server({ seat: { name, x, y, site, health, captions } }: { readonly seat: Seat }): ReactElement {
  const isLeft = x < SIZE.width / 2 - 1;
  const textX = x + (isLeft ? -1 : 1) * (RADIUS + 5);
  const lines = [...(site === null ? [] : [site]), ...captions];

  return (
    <g data-health={health}>
      <circle cx={x} cy={y} r={RADIUS} />
      <text x={x} y={y + 4} textAnchor="middle" className="outage-server">
        {name}
      </text>
      {lines.map((line, i) => (
        <text
          key={line}
          x={textX}
          y={y + (i + 0.8 - lines.length / 2) * LINE_HEIGHT}
          textAnchor={isLeft ? 'end' : 'start'}
        >
          {line}
        </text>
      ))}
    </g>
  );
}

/** A vote that isn't heard ends halfway, at a bar. */
function Arrow({ from, to }: { readonly from: Seat; readonly to: Seat }): ReactElement {
  const distance = Math.hypot(to.x - from.x, to.y - from.y);
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const end = from.isHeard ? distance - RADIUS - 2 : distance * 0.6;
  const tip = from.isHeard ? 'm-6 -3.5l6 3.5l-6 3.5' : 'm0 -6v12';

  return (
    <path
      data-heard={from.isHeard}
      transform={`translate(${from.x} ${from.y}) rotate(${degrees})`}
      d={`M${RADIUS} 0H${end}${tip}`}
    />
  );
}
