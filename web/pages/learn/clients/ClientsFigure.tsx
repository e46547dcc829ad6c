/** The stage of a step about clients: the applications' picture, with portraits and each client's replies. */
import { useMemo, useRef, type ReactElement } from 'react';
import type { StageDetail } from '../../../../src/scenario/lesson/beats.ts';
import type { ApplicationCard } from '../../../../src/view/application/picture/cards.ts';
import type { LessonClient } from '../../../../src/view/lesson/client-activity.ts';
import type { LessonPicture } from '../../../../src/view/lesson/picture.ts';
import { stepPicture, stepReplies, type StepScope } from '../../../../src/view/lesson/step-picture.ts';
import { useMediaQuery } from '../../../browser/use-media.ts';
import { useSize } from '../../../browser/use-size.ts';
import { ApplicationPicture } from '../../../panes/ensemble/application/ApplicationScene.tsx';
import type { CardExtras } from '../../../panes/ensemble/application/ProcessCard.tsx';
import type { RowLabeler } from '../../../panes/ensemble/application/ZnodeRows.tsx';
import type { PressHandler } from '../../../panes/ensemble/scene/context.tsx';
import type { BeatInfo } from '../../../protocol/protocol.ts';
import { boxStyle } from '../../../robots/geometry.ts';
import { Bust } from '../../../robots/Person.tsx';
import { onTick, shownTime } from '../../../run/clock.ts';
import { useStore } from '../../../store/store.ts';
import { rowName, rowNote } from '../../../text/application-picture.ts';
import { CLIENTS_TEXT, describePending, describeReply, shortenNames, type Reply } from '../../../text/replies.ts';
import { DIAGRAM_TEXT } from '../../../text/lesson-stage.ts';
import { personName } from '../../../text/robots.ts';
import { allowedDetails } from '../step-scope.ts';
import { layOutClients, leastHeight } from './layout.ts';
import { Replies } from './Replies.tsx';
import './clients.css';

interface Props {
  readonly beat: BeatInfo;
  readonly picture: LessonPicture;
  readonly clients: readonly LessonClient[];
  readonly scope: StepScope;
  readonly onPress: PressHandler;
}

const PORTRAIT = (
  <svg className="card-portrait" viewBox="12 12 40 40" aria-hidden="true">
    <Bust />
  </svg>
);

export function ClientsFigure({ beat, picture, clients, scope, onPress }: Props): ReactElement {
  const root = useRef<HTMLElement>(null);
  const frame = useSize(root);
  const stage = useStore((state) => state.stage);
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)');
  const clock = useMemo(() => ({ subscribe: onTick, now: shownTime, isStill }), [isStill]);

  const application = stepPicture(picture, clients, scope);
  const counts = {
    far: 0,
    near: application.cards.length,
    znodes: application.znodes.length,
    servers: stage.servers.length,
  };

  const details = allowedDetails(beat.draw, scope);

  const hasConsole = beat.panes.includes('console');
  // The reader has to type them.
  const hasFullNames = hasConsole;
  const clientOf = (card: ApplicationCard | undefined): LessonClient | undefined =>
    clients.find(({ node }) => card?.nodes.length === 1 && card.nodes[0] === node);

  const replies = application.cards.map(clientOf).map((client) => {
    const all = client === undefined ? [] : listReplies(client, scope, details);
    return hasFullNames ? all : all.map(shortenNames);
  });

  // The step's text may name any reply, so the picture makes room for them. A console needs that room, and lists them.
  const kept = hasConsole ? replies.map(() => []) : replies;
  const layout = frame.width > 0 && frame.height > 0 ? layOutClients(counts, kept, frame) : null;

  const labelRow: RowLabeler = (row) => {
    const name = rowName(row, hasFullNames);
    const { version = null, endsSession = false } = picture.changes.find(({ path }) => path === row.path) ?? {};
    if (row.kind === 'deleted' && endsSession && !hasFullNames) return { name, note: CLIENTS_TEXT.goneWithSession };
    if (row.kind !== 'znode' || row.folded > 0) return { name, note: rowNote(row) };

    if (details.includes('versions') && version !== null && row.value !== '') {
      return { name, note: '', suffix: CLIENTS_TEXT.version(version) };
    }

    return { name, note: row.isEphemeral && !hasFullNames ? CLIENTS_TEXT.ephemeral : '' };
  };

  return (
    <section
      ref={root}
      className="clients-figure"
      aria-label={DIAGRAM_TEXT.title}
      style={{ minHeight: leastHeight(counts, kept, frame.width) }}
    >
      {layout !== null && (
        <ApplicationPicture
          {...{ stage, application, layout, onPress }}
          time={clock}
          marks={[]}
          extrasOf={(card) => describePerson(card, clientOf(card), details, beat.stress)}
          labelRow={labelRow}
        >
          {layout.replies.map((box, i) => {
            const client = clientOf(application.cards[i]);
            if (client === undefined) return null;

            return (
              <Replies
                key={client.name}
                name={personName(client.name)}
                replies={replies[i] ?? []}
                box={box}
                isSlim={layout.isSlim}
              />
            );
          })}
          {!scope.hasTree && (
            <p className="hidden-tree" style={boxStyle(layout.panel)}>
              {beat.ask !== null && beat.panes.includes('znodes') ? CLIENTS_TEXT.withheldTree : CLIENTS_TEXT.hiddenTree}
            </p>
          )}
        </ApplicationPicture>
      )}
    </section>
  );
}

function listReplies(client: LessonClient, scope: StepScope, details: readonly StageDetail[]): Reply[] {
  return [...stepReplies(client, scope).map((update) => describeReply(update, details)), ...describePending(client)];
}

function describePerson(
  { status, isExpired }: ApplicationCard,
  client: LessonClient | undefined,
  details: readonly StageDetail[],
  stress: readonly StageDetail[],
): CardExtras {
  if (client === undefined) return {};

  const session = status === 'connected' && !isExpired ? client.sessions.at(-1) : undefined;
  const notes = [];
  if (session !== undefined && details.includes('sessions')) notes.push(CLIENTS_TEXT.session(session.number));
  if (session !== undefined && stress.includes('sessions')) notes.push(CLIENTS_TEXT.heartbeats);
  return { title: personName(client.name), portrait: PORTRAIT, notes };
}
