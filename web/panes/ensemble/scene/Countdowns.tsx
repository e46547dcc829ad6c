/**
 * A bar for each timeout that's running out, in its server's card or below its client. A group of clients shows the one
 * that ends first.
 */
import { useSyncExternalStore, type ReactElement } from 'react';
import type { Countdown } from '../../../../src/view/live/countdowns.ts';
import type { Box } from '../../../robots/geometry.ts';
import { COUNTDOWN_LABELS } from '../../../text/ensemble.ts';
import { boxWithoutBubble, CHIP } from '../layout/clients.ts';
import type { SceneLayout } from '../layout/layout.ts';
import { classNames } from './context.tsx';
import { ticksFor, type AnimationClock } from './Traffic.tsx';
import { tenthsText } from '../../../../src/text/time.ts';
import './live.css';

interface Props {
  readonly countdowns: readonly Countdown[];
  readonly layout: SceneLayout;
  readonly clock: AnimationClock;
  /** The clients that have a request or an answer to show. */
  readonly asking: readonly { readonly node: number }[];
}

export function Countdowns({ countdowns, layout, clock, asking }: Props): ReactElement {
  // Draws again only when a figure changes.
  useSyncExternalStore(ticksFor(countdowns, clock), () =>
    countdowns.map(({ endsAt }) => tenthsText(endsAt - clock.now())).join(),
  );

  const time = clock.now();
  const readingOf = ({ kind, peer, endsAt, lengthUs, isOld }: Countdown): Reading => ({
    label: isOld ? COUNTDOWN_LABELS.old : COUNTDOWN_LABELS[kind === 'leader' && peer === '' ? 'check' : kind],
    part: (endsAt - time) / lengthUs,
    value: tenthsText(endsAt - time),
  });
  return (
    <>
      {countdowns.map((countdown) => (
        <ServerBar key={countdown.node} layout={layout} node={countdown.node} {...readingOf(countdown)} />
      ))}
      {layout.groups.map((group) => {
        const { nodes, figure } = group;
        const box = asking.some(({ node }) => nodes.includes(node)) ? group.box : boxWithoutBubble(group);
        const first = countdowns.find(({ node }) => nodes.includes(node));
        const className = classNames('is-for-client', figure.foot <= CHIP.foot && 'is-bare');
        return first !== undefined && <Bar key={nodes[0]} box={box} className={className} {...readingOf(first)} />;
      })}
    </>
  );
}

interface Reading {
  readonly label: string;
  /** How full the bar is, from 0 to 1. */
  readonly part: number;
  readonly value: string;
}

interface ServerBarProps extends Reading {
  readonly layout: SceneLayout;
  readonly node: number;
  readonly isTransfer?: boolean;
}

/** Fills the last row of a server's card. Draws nothing for another node. */
export function ServerBar({ layout, node, isTransfer = false, ...reading }: ServerBarProps): ReactElement | null {
  const box = layout.seats.get(node);
  if (box === undefined) return null;
  const className = classNames(
    'is-for-server',
    box.width < 100 && 'is-bare',
    box.width < 140 && 'is-short',
    layout.card.name !== 'large' && 'is-compact',
    isTransfer && 'is-transfer',
  );
  return <Bar box={box} className={className} {...reading} />;
}

function Bar({
  box,
  className,
  ...reading
}: Reading & { readonly box: Box; readonly className: string }): ReactElement {
  const style = { left: Math.round(box.x - box.width / 2), top: Math.round(box.y + box.height / 2), width: box.width };
  return (
    <p className={`countdown ${className}`} style={style}>
      <BarContent {...reading} />
    </p>
  );
}

export function BarContent({ label, part, value }: Reading): ReactElement {
  return (
    <>
      <span>{label}</span>
      <i>
        <i style={{ scale: `${Math.max(0, Math.min(1, part))} 1` }} />
      </i>
      <b>{value}</b>
    </>
  );
}
