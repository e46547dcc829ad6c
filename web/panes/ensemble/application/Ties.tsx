/** The lines between the processes and the znodes, their labels, and what travels along them. */
import { useId, type ReactElement } from 'react';
import type { Pulse, Tie } from '../../../../src/view/application/picture/ties.ts';
import { Icon } from '../../../browser/icons.tsx';
import { describeTie, tieLabels } from '../../../text/application-picture.ts';
import { measureText } from '../layout/text-fit.ts';
import { classNames } from '../scene/context.tsx';
import type { AnimationClock } from '../scene/Traffic.tsx';
import { arrowhead, Arrowheads } from './Arrowheads.tsx';
import type { ApplicationLayout } from './layout.ts';
import { routePulse, routeTies, type Places, type RoutedTie } from './routes.ts';
import { TimeLeft } from './TimeLeft.tsx';

interface Props {
  readonly ties: readonly Tie[];
  readonly pulses: readonly Pulse[];
  readonly places: Places;
  readonly time: number | AnimationClock;
}

/** What a label needs besides its words. */
const EXTRA_WIDTH = { padding: 12, eye: 17, countdown: 36 } as const;

export function Ties({ ties, pulses, places, time }: Props): ReactElement {
  const id = useId();
  const { layout } = places;
  const routed = routeTies(ties, places);
  const ofStep = ties.flatMap((tie) => (tie.kind === 'step' && typeof time !== 'number' ? stepPulses(tie) : []));
  const moving = (ofStep.length > 0 ? ofStep : pulses).map((pulse) => ({
    ...pulse,
    key: `${pulse.event} ${pulse.row}`,
    path: routePulse(pulse, routed, places),
  }));

  return (
    <>
      <svg className="app-lines" width={layout.width} height={layout.height} aria-hidden="true">
        <Arrowheads id={id} />
        {moving.map(({ key, path }) => (
          <path key={key} className="app-trail" d={path} />
        ))}
        {routed.flatMap(({ tie, lines }) =>
          lines.map(({ row, path }) => (
            <path key={`${tie.key} ${row}`} className={`app-tie ${lookOf(tie)}`} d={path} {...headOf(tie, id)} />
          )),
        )}
      </svg>
      {moving.map(({ key, path, isInbound, isWatchEvent }) => (
        <i
          key={key}
          className={classNames('app-pulse', isInbound && 'is-inbound', isWatchEvent && 'is-event')}
          style={{ offsetPath: `path('${path}')` }}
        >
          {isWatchEvent && <Icon name="eye" size={12} />}
        </i>
      ))}
      {routed.map((each) => (
        <TieLabel key={each.tie.key} {...each} layout={layout} time={time} />
      ))}
    </>
  );
}

/** Screen readers get the same facts from the card. */
function TieLabel({
  tie,
  port,
  layout,
  time,
}: RoutedTie & Pick<Props, 'time'> & { readonly layout: ApplicationLayout }): ReactElement {
  const countdown = tie.kind === 'owns' ? tie.countdown : null;
  const hasEye = tie.kind === 'watches' || (tie.kind === 'step' && tie.exchange.verb === 'notify');
  const gap = layout.isSlim ? 8 : 16;
  const maxWidth = layout.labelRoom.width;

  const room =
    maxWidth - EXTRA_WIDTH.padding - (hasEye ? EXTRA_WIDTH.eye : 0) - (countdown === null ? 0 : EXTRA_WIDTH.countdown);
  const labels = tieLabels(tie);
  return (
    <p
      className={classNames('app-tie-label', lookOf(tie), countdown !== null && 'has-countdown')}
      style={{ left: Math.round(port.x + gap), top: Math.round(port.y), maxWidth }}
      title={describeTie(tie)}
      aria-hidden="true"
    >
      {hasEye && <Icon name="eye" size={14} />}
      <span>{labels.find((text) => measureText(text, layout.isSlim ? 11 : 12) <= room) ?? labels.at(-1)}</span>
      {countdown !== null && <TimeLeft {...countdown} time={time} />}
    </p>
  );
}

function stepPulses(tie: Extract<Tie, { readonly kind: 'step' }>): Pulse[] {
  const { card, rows, exchange, isInbound } = tie;
  return isBroken(tie)
    ? []
    : rows.map((row) => ({ event: exchange.event, card, row, isInbound, isWatchEvent: exchange.verb === 'notify' }));
}

function lookOf(tie: Tie): string {
  return classNames(`is-${tie.kind}`, isBroken(tie) && 'is-broken');
}

function isBroken(tie: Tie): boolean {
  if (tie.kind === 'owns') return tie.session !== 'live';
  if (tie.kind === 'watches') return tie.state !== 'live';
  if (tie.kind === 'step' && tie.exchange.verb === 'strike') return true;

  if (tie.kind === 'step') {
    return 'error' in tie.exchange && ['CONNECTIONLOSS', 'SESSIONEXPIRED'].includes(tie.exchange.error);
  }

  return tie.kind === 'waits' || tie.kind === 'refused';
}

function headOf(tie: Tie, id: string): { readonly markerStart?: string; readonly markerEnd?: string } {
  if (tie.kind === 'owns' || tie.kind === 'watches' || isBroken(tie)) return {};
  const isInbound = tie.kind === 'step' ? tie.isInbound : tie.kind === 'earlier';
  const head = arrowhead(id, tie.kind === 'step' ? 'heavy' : 'thin');
  return isInbound ? { markerStart: head } : { markerEnd: head };
}
