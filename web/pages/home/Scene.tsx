/** The home page's diagram: three servers, the links between them, and Alice. */
import { useRef, type ReactElement } from 'react';
import { canCommunicate, leaderWithFollower, type HomeServer } from '../../../src/view/home/state.ts';
import type { HomeAnimationStep } from '../../../src/view/home/animation.ts';
import { useSize } from '../../browser/use-size.ts';
import { interpolatePoint, type Point } from '../../robots/geometry.ts';
import { RobotFigure } from '../../robots/Robot.tsx';
import { ValueCard } from '../../robots/ValueCard.tsx';
import { LinkLine, type LinkLineStyle } from '../../robots/Wire.tsx';
import { BUG_FILMSTRIP_TEXT, HOME_TEXT, SERVER_STATUS_TEXT } from '../../text/home.ts';
import { AliceFigure } from './Alice.tsx';
import { QuorumOverlap, QuorumOverlapLabels } from './QuorumOverlap.tsx';
import { FlyingNote } from './FlyingNote.tsx';
import { newerEpochSeen, isNoteLostInFrame, filmstripStep } from './filmstrip-frames.ts';
import { ServerActions } from './ServerActions.tsx';
import { computeHomeLayout, serverPosition, type HomeLayout } from './layout.ts';
import { serverStatus } from './server-status.ts';
import type { HomeGame } from './game.ts';
import { SERVER_LINKS, type OpenServerMenu, type HomeSceneProps } from './scene-props.ts';
import { CutLinkButtons } from './CutButton.tsx';
import { findQuorumPairs } from './quorum-pairs.ts';
import { NOTE_CARD_STYLES, ROBOT_POWER_STATES } from './thumbnail.ts';

interface Props {
  readonly play: HomeGame;
  readonly open: OpenServerMenu;
  readonly onOpen: (name: string | null) => void;
}

export function HomeScene({ play, open, onOpen }: Props): ReactElement {
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const { phase, steps, at, frame } = play;
  const layout = computeHomeLayout(size, phase === 'write');
  const step = phase === 'bug' ? filmstripStep(frame) : steps[at];
  const scenery = step === undefined || size.width === 0 ? null : { play, step, layout };
  return (
    <section
      className={findQuorumPairs(play) === null ? 'front-stage' : 'front-stage has-pairs'}
      aria-label={HOME_TEXT.stage}
      ref={box}
      style={{ fontSize: layout.em }}
    >
      {scenery !== null && (
        <>
          <Wires {...scenery} />
          {scenery.step.moment.servers.map((server) => (
            <ServerFigure
              key={server.name}
              {...scenery}
              server={server}
              isOpen={open.name === server.name}
              onOpen={onOpen}
            />
          ))}
          <NotesInFlight {...scenery} />
          <AliceFigure {...scenery} />
          {canAct(play) && phase !== 'way' && <CutLinkButtons {...scenery} />}
          {open.name !== null && canAct(play) && (
            <ServerActions
              key={open.name}
              {...scenery}
              name={open.name}
              isRequested={open.isRequested}
              onDone={() => onOpen(null)}
            />
          )}
        </>
      )}
    </section>
  );
}

/**
 * Whether the visitor can act on the servers. If the first attempt came before the write was confirmed, further actions
 * would prove nothing.
 */
function canAct({ phase, attempts }: HomeGame): boolean {
  return phase !== 'write' && phase !== 'bug' && attempts[0]?.before.isConfirmed !== false;
}

function Wires({ play, step, layout }: HomeSceneProps): ReactElement {
  const { moment } = step;
  const leader = leaderWithFollower(moment)?.name;
  const look = (a: string, b: string): LinkLineStyle => {
    if (moment.cuts.some((ends) => ends.includes(a) && ends.includes(b))) return 'cut';
    const works = (a === leader || b === leader) && canCommunicate(moment, a, b);
    return works ? 'open' : 'idle';
  };

  const { caller } = moment;
  return (
    <svg className="robot-wires" aria-hidden="true">
      <QuorumOverlap play={play} step={step} layout={layout} />
      {SERVER_LINKS.map(([a, b]) => (
        <LinkLine key={a + b} from={serverPosition(layout, a)} to={serverPosition(layout, b)} look={look(a, b)} />
      ))}
      {caller !== null && <LinkLine from={layout.alice} to={pointBelowCaption(layout, caller)} look="client" />}
      <QuorumOverlapLabels play={play} step={step} layout={layout} />
    </svg>
  );
}

/** Where Alice's connection ends: just below the server's caption, or at the server's center if Alice isn't below it. */
function pointBelowCaption(layout: HomeLayout, name: string): Point {
  const { alice } = layout;
  const place = serverPosition(layout, name);
  const bottom = place.y + layout.height / 2;
  return alice.y > bottom ? interpolatePoint(alice, place, (alice.y - bottom) / (alice.y - place.y)) : place;
}

interface ServerFigureProps extends HomeSceneProps {
  readonly server: HomeServer;
  readonly isOpen: boolean;
  readonly onOpen: (name: string | null) => void;
}

/**
 * Minimum server width, in pixels, at which the longer caption for a server in both quorums fits inside the dashed
 * outline.
 */
const LONG_CAPTION_WIDTH_MIN = 200;

function ServerFigure({ play, step, layout, server, isOpen, onOpen }: ServerFigureProps): ReactElement {
  const { name, power, role, note } = server;
  const { moment, flights } = step;
  const isFilm = play.phase === 'bug';
  const isBeingSaved = play.phase === 'write' || play.phase === 'way';
  const pairs = findQuorumPairs(play);
  const isBoth = layout.width >= LONG_CAPTION_WIDTH_MIN && role === 'leads' && pairs?.both === name;
  const says = isBoth ? SERVER_STATUS_TEXT.both : serverStatus(moment, server, isFilm ? [] : play.attempts);
  const isLost = isFilm && isNoteLostInFrame(play.frame, name);
  const received = isFilm ? newerEpochSeen(play.frame, name) : null;
  const { x, y } = serverPosition(layout, name);
  const button = {
    'aria-label': HOME_TEXT.onDisk(name, says, note === 'none' ? HOME_TEXT.noNote : play.note),
    'aria-expanded': isOpen,
    onClick: () => onOpen(isOpen ? null : name),
  };

  return (
    <RobotFigure
      name={name}
      caption={says}
      power={ROBOT_POWER_STATES[power]}
      isLeader={role === 'leads'}
      at={{ x, y: y - layout.height / 2 }}
      width={layout.width}
      looksAt={gazeTarget(moment, server, layout, flights[0]?.to)}
      remarks={received === null ? [] : [BUG_FILMSTRIP_TEXT.recorded(received)]}
      button={canAct(play) ? button : undefined}
    >
      <ValueCard
        text={note !== 'none' || isLost ? play.note : isBeingSaved ? '' : HOME_TEXT.noNote}
        look={isLost ? 'lost' : NOTE_CARD_STYLES[note]}
      />
    </RobotFigure>
  );
}

/**
 * The point that a robot's eyes look at. The leader looks at the note's receiver or at Alice, and the others look at
 * the leader.
 */
function gazeTarget(
  moment: HomeAnimationStep['moment'],
  { name }: HomeServer,
  layout: HomeLayout,
  reader: string | undefined,
): Point {
  const leader = leaderWithFollower(moment)?.name;
  if (leader !== undefined && leader !== name) return serverPosition(layout, leader);
  return reader === undefined ? layout.alice : serverPosition(layout, reader);
}

/** Notes in flight, and the delayed copy for s1, which stays halfway. */
function NotesInFlight({ play, step, layout }: HomeSceneProps): ReactElement {
  const { phase, note } = play;
  const late = interpolatePoint(serverPosition(layout, 's3'), serverPosition(layout, 's1'), 0.5);
  return (
    <>
      {step.flights.map(({ from, to }) => (
        <FlyingNote
          key={from + to}
          from={serverPosition(layout, from)}
          to={serverPosition(layout, to)}
          text={note}
          look={phase === 'way' ? 'uncommitted' : 'committed'}
          ms={step.ms}
        />
      ))}
      {(phase === 'before' || phase === 'armed' || phase === 'way') && (
        <div className="front-flying" style={{ left: late.x, top: late.y }}>
          <ValueCard text={layout.isNarrow ? HOME_TEXT.late : note} look="uncommitted" />
          {!layout.isNarrow && <small>{HOME_TEXT.late}</small>}
        </div>
      )}
    </>
  );
}
