/** Connects a lesson's diagram to the run. Clicking a server or client either answers the question or opens its menu. */
import { useRef, useState, type ComponentProps, type ReactElement } from 'react';
import type { LessonViewModel } from '../../../src/view/lesson/view-model.ts';
import { EnsembleContextMenu } from '../../panes/ensemble/SubjectMenu.tsx';
import { elementId } from '../../panes/ensemble/scene/context.tsx';
import { ClientsFigure } from './clients/ClientsFigure.tsx';
import { allowedDetails, isPastQuestion, stepScope } from './step-scope.ts';
import { chooseAnswer } from '../../run/lesson.ts';
import type { LessonStepProps } from './lesson/step.ts';
import type { PaneView } from './LessonPanes.tsx';
import { StepFigure } from './StepFigure.tsx';
import type { RunInfo } from '../../protocol/protocol.ts';
import { LessonDiagram } from '../../robots/LessonDiagram.tsx';
import { computeStepFocus } from '../../robots/visible-details.ts';
import { withholdFromRobots } from '../../robots/withhold.ts';
import { isInChallenge, mayChangeLinks } from '../../store/current-step.ts';
import type { MenuTarget } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';

interface Props extends LessonStepProps {
  readonly run: RunInfo;
  readonly Pane: PaneView;
}

export function LessonStage({ progress, beat, run, Pane }: Props): ReactElement | null {
  const viewModel = useStore((state) => state.lesson);
  const time = useStore((state) => state.cursor.time);
  const [menu, setMenu] = useState<MenuTarget | null>(null);
  const trigger = useRef<HTMLElement>(null);
  if (viewModel === null) return null;

  const resolve = (refs: readonly string[]): string[] => refs.flatMap((ref) => resolveNames(viewModel, ref));
  const nodeOf = (name: string): number => run.nodes.find((each) => each.name === name)?.node ?? -1;
  const clickable = beat.answers.map(({ click }) =>
    click === null || progress.phase !== 'told' ? [] : resolve([click]),
  );
  const menuButton = (subject: MenuTarget): ComponentProps<'button'> => ({
    'aria-haspopup': 'true',
    'aria-expanded': JSON.stringify(menu) === JSON.stringify(subject),
    onClick: ({ currentTarget }) => {
      trigger.current = currentTarget;
      setMenu(subject);
    },
  });

  const buttonOf = (name: string): ComponentProps<'button'> => {
    const answer = clickable.findIndex((names) => names.includes(name));
    return answer === -1 ? menuButton({ node: nodeOf(name) }) : { onClick: () => chooseAnswer(answer) };
  };

  const onPress = (subject: MenuTarget): void => {
    const answer = clickable.findIndex((names) => 'node' in subject && names.map(nodeOf).includes(subject.node));
    if (answer !== -1) return chooseAnswer(answer);
    trigger.current = document.querySelector(`#${elementId(subject)}`);
    setMenu(subject);
  };

  const begun = progress.begun.map(({ event }) => event);
  const scope = stepScope(beat, begun, viewModel.event, isPastQuestion(progress));
  const fullFocus = computeStepFocus(run.beats, begun, viewModel.event);
  const focus = {
    ...fullFocus,
    draw: allowedDetails(fullFocus.draw, scope),
    stress: beat.stress,
    pointed: resolve(beat.show),
  };

  const robots = withholdFromRobots(viewModel, scope);
  return (
    <>
      {beat.figure === 'clients' && viewModel.picture !== null && (
        <ClientsFigure
          beat={beat}
          picture={viewModel.picture}
          clients={viewModel.clients}
          scope={scope}
          onPress={onPress}
        />
      )}
      {beat.figure === 'servers' && (
        <LessonDiagram
          viewModel={robots}
          focus={focus}
          time={time}
          hasLogs={run.beats.some(({ draw, panes }) => draw.includes('log') || panes.includes('logs'))}
          seats={reserveSeats(viewModel, run)}
          groups={beat.fields && { wrote: resolve(beat.fields.wrote), left: resolve(beat.fields.left) }}
          answers={clickable.flat()}
          buttonOf={buttonOf}
          linkButtonOf={
            isInChallenge({ lessonProgress: progress, run }) && mayChangeLinks({ lessonProgress: progress, run })
              ? (a, b) => menuButton({ a: nodeOf(a), b: nodeOf(b) })
              : undefined
          }
        />
      )}
      {beat.figure !== 'servers' && beat.figure !== 'clients' && (
        <StepFigure
          beat={beat}
          Pane={Pane}
          viewModel={robots}
          focus={focus}
          time={time}
          answers={clickable.flat()}
          buttonOf={buttonOf}
        />
      )}
      {menu !== null && (
        <EnsembleContextMenu
          key={JSON.stringify(menu)}
          subject={menu}
          triggerRef={trigger}
          onClose={() => setMenu(null)}
        />
      )}
    </>
  );
}

/** Resolves a name, or a role such as `leader` or `followers`. */
function resolveNames({ servers, clients }: LessonViewModel, ref: string): string[] {
  const inRole = servers.filter(({ role }) => role === ref || `${role}s` === ref);
  return [...inRole, ...[...servers, ...clients].filter(({ name }) => name === ref)].map(({ name }) => name);
}

/** Reserves a position for each server that a step adds or removes, so that the others don't have to move. */
function reserveSeats({ servers }: LessonViewModel, { nodes, beats }: RunInfo): string[] {
  const added = beats
    .flatMap(({ lines }) => lines)
    .flatMap(({ verb, value }) => (verb === 'add' && typeof value === 'string' ? [value] : []));
  const known = [...nodes.filter(({ kind }) => kind === 'server'), ...servers].map(({ name }) => name);
  return [...new Set([...known, ...added])];
}
