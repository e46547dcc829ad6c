/** What a process believes, what it owns, and how long its session has left. */
import { useSyncExternalStore, type ReactElement } from 'react';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { ApplicationCard } from '../../../../src/view/application/stage.ts';
import { boxStyle, type Box } from '../../../robots/geometry.ts';
import { APPLICATION_TEXT, cardReport, cardState, cardTitle, STATUS_TEXT } from '../../../text/application.ts';
import { classNames, Pressable } from '../scene/context.tsx';
import { BarContent } from '../scene/Countdowns.tsx';
import { clockOf, type AnimationClock } from '../scene/Traffic.tsx';
import { tenthsText } from '../../../../src/text/time.ts';

interface Props {
  readonly card: ApplicationCard;
  readonly box: Box;
  readonly time: number | AnimationClock;
  readonly marks: readonly ViolationMark[];
  readonly isSelected: boolean;
}

/** A lower card has one line below its name. */
const TWO_LINES_HEIGHT = 60;
const BADGE_BESIDE_WIDTH = 160;
const STEP_US = 100_000;

export function ProcessCard({ card, box, time, marks, isSelected }: Props): ReactElement {
  const { names, nodes, role, status, timeout } = card;
  const mark = marks.find(
    (each) => (each.on === 'node' && nodes.includes(each.node)) || (each.on === 'znode' && names.includes(each.path)),
  );
  const wrong = card.failure ?? mark?.label ?? '';
  const statusText = status === null ? '' : STATUS_TEXT[status];
  const [first = statusText, ...others] = [wrong, cardState(card), cardReport(card)].filter((text) => text !== '');
  const room = (box.height >= TWO_LINES_HEIGHT ? 2 : 1) - Number(timeout !== null);
  const lines = room === 2 ? [first, others.join(' · ')] : [[first, ...others].join(' · ')].slice(0, room);
  const isAway = status !== null && status !== 'connected' && status !== 'connecting';
  const look = {
    className: classNames(
      'app-card',
      box.width < BADGE_BESIDE_WIDTH && 'is-slim',
      isAway && 'is-away',
      wrong !== '' && 'is-wrong',
      isSelected && 'is-chosen',
    ),
    style: boxStyle(box),
  };
  const content = (
    <>
      <span className="app-name">
        <b>{cardTitle(card)}</b>{' '}
        {role !== null && <span className={classNames('app-role', role.isHolder && 'is-holder')}>{role.name}</span>}
      </span>{' '}
      {lines.map((line, i) => line !== '' && <small key={i}>{line} </small>)}
      {timeout !== null && <SessionTimeout {...timeout} label={room === 0 ? statusText : APPLICATION_TEXT.session} time={time} />}
    </>
  );
  const [node] = nodes;
  if (node === undefined) return <div {...look}>{content}</div>;
  const label = [cardTitle(card), ...(role === null ? [] : [role.name]), first, ...others].join(', ');
  return (
    <Pressable subject={nodes.length === 1 ? { node } : { clients: [...nodes] }} label={label} {...look}>
      {content}
    </Pressable>
  );
}

function SessionTimeout({
  endsAt,
  lengthUs,
  label,
  time,
}: NonNullable<ApplicationCard['timeout']> & Pick<Props, 'time'> & { readonly label: string }): ReactElement {
  const clock = clockOf(time);
  const leftUs = endsAt - useSyncExternalStore(clock.subscribe, () => Math.round(clock.now() / STEP_US) * STEP_US);
  return (
    <span className="countdown" aria-hidden="true">
      <BarContent label={label} part={leftUs / lengthUs} value={tenthsText(leftUs)} />
    </span>
  );
}
