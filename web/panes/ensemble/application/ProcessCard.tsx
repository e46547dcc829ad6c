/** What a process believes, and what's wrong with it. */
import type { ReactElement } from 'react';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { ApplicationCard } from '../../../../src/view/application/picture/cards.ts';
import type { Tie } from '../../../../src/view/application/picture/ties.ts';
import { boxStyle, type Box } from '../../../robots/geometry.ts';
import {
  cardReport,
  cardState,
  cardTitle,
  countdownLabel,
  describeTie,
  PICTURE_TEXT,
} from '../../../text/application-picture.ts';
import { firstToFit, measureText } from '../layout/text-fit.ts';
import { classNames, Pressable } from '../scene/context.tsx';
import type { AnimationClock } from '../scene/Traffic.tsx';
import { TimeLeft } from './TimeLeft.tsx';

/** What a lesson adds to a card. */
export interface CardExtras {
  readonly title?: string;
  readonly portrait?: ReactElement | null;
  readonly notes?: readonly string[];
}

interface Props extends CardExtras {
  readonly card: ApplicationCard;
  readonly ties: readonly Tie[];
  readonly box: Box;
  readonly time: number | AnimationClock;
  readonly marks: readonly ViolationMark[];
  readonly isSelected: boolean;
}

/** A lower card has one line below its name. */
const TWO_LINES_HEIGHT = 56;
const PADDING = 22;
const BADGE_PADDING = 18;
const PORTRAIT_WIDTH = 24;
const TIME_LEFT_WIDTH = 44;

export function ProcessCard({ card, ties, box, time, marks, isSelected, ...extras }: Props): ReactElement {
  const { nodes, role, status, countdown, server } = card;
  const { title = cardTitle(card), portrait = null, notes = [] } = extras;
  const mark = marks.find((each) => each.on === 'node' && nodes.includes(each.node));
  const wrong = card.failure ?? mark?.label ?? '';
  const facts = [wrong, ...cardState(card), ...cardReport(card)].filter((text) => text !== '');
  const connection = server === null || !card.isNear ? [] : [PICTURE_TEXT.connectedTo(server)];

  const room = box.width - PADDING;
  const lineCount = (box.height >= TWO_LINES_HEIGHT ? 2 : 1) - Number(countdown !== null);
  const hasLongFailure = lineCount === 2 && measureText(wrong, 12) > room;
  const hasNotes = notes.length > 0 && lineCount === 2;
  const lines = hasLongFailure
    ? [wrong]
    : wrapFacts(hasNotes ? [...facts, ...connection, ...notes] : facts, hasNotes ? [] : connection, room, lineCount);
  const nameWidth = measureText(title, 15) + (portrait === null ? 0 : PORTRAIT_WIDTH);
  const hasBadgeOnEdge = role !== null && nameWidth + measureText(role.name) + BADGE_PADDING > room;
  const className = classNames(
    'app-card',
    hasBadgeOnEdge && 'has-badge-on-edge',
    status !== null && status !== 'connected' && status !== 'connecting' && 'is-away',
    hasLongFailure && 'has-long-failure',
    card.isActing && 'is-acting',
    wrong !== '' && 'is-wrong',
    isSelected && 'is-chosen',
  );

  const [node = -1] = nodes;
  const label = [
    title,
    ...(role === null ? [] : [role.name]),
    ...facts,
    ...ties.map(describeTie),
    ...connection,
    ...notes,
  ].join(', ');

  const badge = classNames(
    'app-role',
    role?.isHolder === true && 'is-holder',
    (card.isExpired || card.hasLostZnode) && 'is-stale',
  );

  return (
    <Pressable
      subject={nodes.length === 1 ? { node } : { clients: [...nodes] }}
      label={label}
      className={className}
      style={boxStyle(box)}
    >
      <span className="app-name">
        {portrait}
        <b translate="no">{title}</b> {role !== null && <span className={badge}>{role.name}</span>}
      </span>{' '}
      {lines.map((line, i) => (
        <small key={i}>{line} </small>
      ))}
      {countdown !== null && (
        <small className="app-card-countdown" aria-hidden="true">
          <span>
            {lineCount === 0
              ? facts[0]
              : firstToFit([countdownLabel(countdown), PICTURE_TEXT.expiresIn, ''], room - TIME_LEFT_WIDTH)}
          </span>{' '}
          <TimeLeft {...countdown} time={time} />
        </small>
      )}
    </Pressable>
  );
}

/** Returns at most `count` lines. The `extras` are left out unless everything fits on one. */
function wrapFacts(facts: readonly string[], extras: readonly string[], room: number, count: number): string[] {
  const join = (texts: readonly string[]): string => texts.join(' · ');
  const fits = (texts: readonly string[]): boolean => measureText(join(texts), 11.5) <= room;
  if (count === 0) return [];
  if (fits([...facts, ...extras])) return [join([...facts, ...extras])];
  if (count === 1) return [join(facts)];

  const onFirst = Math.max(1, facts.filter((_, i) => fits(facts.slice(0, i + 1))).length);
  return [join(facts.slice(0, onFirst)), join(facts.slice(onFirst))];
}
