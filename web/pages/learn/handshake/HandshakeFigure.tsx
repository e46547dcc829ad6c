/**
 * The stage of a step about Zab's handshake: the servers in a row, and below them what they've sent and saved since the
 * lesson began.
 */
import { useRef, useState, type ComponentProps, type ReactElement } from 'react';
import type { HandshakeBlock } from '../../../../src/view/lesson/handshake/blocks.ts';
import { listFoldable } from '../../../../src/view/lesson/handshake/folding.ts';
import type { LessonServer } from '../../../../src/view/lesson/view-model.ts';
import { useFittingLevel } from '../../../browser/use-fitting-level.ts';
import { useSize } from '../../../browser/use-size.ts';
import { DiskRobot, serverCaption } from '../../../robots/ServerRobot.tsx';
import type { StepFocus } from '../../../robots/visible-details.ts';
import { useQuery } from '../../../run/use-query.ts';
import { currentStep } from '../../../store/current-step.ts';
import { isRunPlaying } from '../../../store/playback.ts';
import { useStore } from '../../../store/store.ts';
import { DIAGRAM_TEXT, HANDSHAKE_TEXT } from '../../../text/lesson-stage.ts';
import { stepStart } from '../step-scope.ts';
import { RowContent } from './RowContent.tsx';
import './handshake.css';

interface Props {
  readonly servers: readonly LessonServer[];
  readonly focus: StepFocus;
  /** Servers that a click chooses as the answer. */
  readonly answers: readonly string[];
  readonly buttonOf: (name: string) => ComponentProps<'button'>;
}

export function HandshakeFigure({ servers, focus, answers, buttonOf }: Props): ReactElement {
  return (
    <div className="handshake">
      <div className="handshake-servers">
        {servers.map((server) => (
          <DiskRobot
            key={server.name}
            server={server}
            focus={focus}
            className={`${focus.pointed.includes(server.name) ? 'is-pointed' : ''} ${answers.includes(server.name) ? 'is-answer' : ''}`}
            button={{ 'aria-label': DIAGRAM_TEXT.actOn(server.name, serverCaption(server)), ...buttonOf(server.name) }}
          />
        ))}
      </div>
      <Blocks servers={servers} />
    </div>
  );
}

function Blocks({ servers }: Pick<Props, 'servers'>): ReactElement {
  const since = useStore(({ lessonProgress }) => lessonProgress?.begun[0]?.event ?? 0);
  const start = useStore(({ lessonProgress, cursor }) =>
    stepStart(lessonProgress?.begun.map(({ event }) => event) ?? [], cursor.event),
  );
  const isChallenge = useStore((state) => currentStep(state)?.isGoal === true);

  // A timeout draws nearer without any event.
  const restingAt = useStore((state) => (isRunPlaying(state) ? -1 : state.cursor.time));
  const blocks = useQuery('handshake', { since }, { dependsOn: String(restingAt) }) ?? [];

  const room = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(room);
  const { always, forRoom } = listFoldable(blocks, isChallenge ? Infinity : start);
  const content = [width, height, ...blocks.map(({ event, rows }) => `${event} ${rows.length}`)].join();
  const foldable = [...always, ...forRoom.slice(0, useFittingLevel(room, content, forRoom.length, canScroll))];

  return (
    <div className="handshake-chart">
      <div className="handshake-lines" aria-hidden="true">
        {servers.map(({ name, role }) => (
          <i key={name} data-role={role} />
        ))}
      </div>
      <small className="handshake-paper">{blocks.length > 0 && HANDSHAKE_TEXT.paper}</small>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard has to be able to scroll it. */}
      <section className="handshake-rows" ref={room} tabIndex={0} aria-label={HANDSHAKE_TEXT.rows}>
        <div>
          {blocks.map((block) => (
            <Block
              key={`${start} ${block.event} ${block.label}`}
              block={block}
              servers={servers}
              start={start}
              canFold={foldable.includes(block)}
            />
          ))}
        </div>
      </section>
    </div>
  );
}

/** The rows overflow at the top. */
function canScroll({ scrollHeight, clientHeight }: Element): boolean {
  return scrollHeight > clientHeight;
}

interface BlockProps extends Pick<Props, 'servers'> {
  readonly block: HandshakeBlock;
  /** The rows after this event are the step's own. */
  readonly start: number;
  readonly canFold: boolean;
}

function Block({ block: { label, gist, rows }, servers, start, canFold }: BlockProps): ReactElement {
  const [isOpened, setOpened] = useState(false);
  const shown = canFold && !isOpened ? gist : rows;
  return (
    <div className="handshake-block">
      {canFold ? (
        <button
          type="button"
          className="handshake-label link"
          aria-expanded={isOpened}
          onClick={() => setOpened(!isOpened)}
        >
          {label} <i aria-hidden="true">›</i>
        </button>
      ) : (
        <b className="handshake-label">{label}</b>
      )}
      <ol>
        {shown.map((row, i) => (
          <li key={`${row.event} ${i}`} data-row={row.kind} data-own={row.event > start || undefined}>
            <RowContent row={row} servers={servers} />
          </li>
        ))}
      </ol>
    </div>
  );
}
