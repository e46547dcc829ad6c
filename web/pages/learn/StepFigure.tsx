/**
 * The stage of a step that's about a handshake, a history, logs, a snapshot, or sites: one pane or figure, and the
 * clients that it points at.
 */
import { lazy, type ComponentProps, type ReactElement } from 'react';
import type { LessonViewModel } from '../../../src/view/lesson/view-model.ts';
import type { BeatInfo } from '../../protocol/protocol.ts';
import { ClientRow } from '../../robots/ClientRow.tsx';
import { SnapshotFigure } from '../../robots/SnapshotFigure.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { mainPaneOf } from '../../store/current-step.ts';
import { DIAGRAM_TEXT } from '../../text/lesson-stage.ts';
import { HandshakeFigure } from './handshake/HandshakeFigure.tsx';
import type { PaneView } from './LessonPanes.tsx';
import './step-figure.css';

const StepHistoryFigure = lazy(async () => ({
  default: (await import('./history/StepHistoryFigure.tsx')).StepHistoryFigure,
}));

interface Props extends Omit<ComponentProps<typeof ClientRow>, 'clients'> {
  readonly beat: BeatInfo;
  readonly viewModel: LessonViewModel;
  readonly Pane: PaneView;
  /** Servers that a click chooses as the answer. */
  readonly answers: readonly string[];
}

export function StepFigure({ beat, viewModel: { servers, clients }, Pane, answers, ...row }: Props): ReactElement {
  const pane = mainPaneOf(beat);
  const isPointedAt = ({ name }: { readonly name: string }): boolean => row.focus.pointed.includes(name);
  const server = servers.find(isPointedAt) ?? servers[0];
  return (
    <section className="step-figure" data-figure={beat.figure} aria-label={DIAGRAM_TEXT.title}>
      {beat.figure === 'handshake' && (
        <HandshakeFigure servers={servers} answers={answers} focus={row.focus} buttonOf={row.buttonOf} />
      )}
      <LiveSuspense fallback={null}>{beat.figure === 'history' && <StepHistoryFigure />}</LiveSuspense>
      {beat.figure === 'snapshot' && server !== undefined && <SnapshotFigure server={server} />}
      {pane !== null && (
        <div className="pane-body">
          <Pane name={pane} />
        </div>
      )}
      <ClientRow {...row} clients={clients.filter(isPointedAt)} />
    </section>
  );
}
