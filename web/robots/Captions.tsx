/**
 * The line below a lesson's stage: a violated invariant, how an election was decided, Zab's phases, or who has a
 * quorum.
 */
import type { ReactElement } from 'react';
import { propertyTitle } from '../../src/properties/names.ts';
import type { MessageGroup } from '../../src/view/lesson/messages.ts';
import type { LessonViewModel } from '../../src/view/lesson/view-model.ts';
import { VOTE_FIELDS, type LessonElection } from '../../src/view/lesson/milestones.ts';
import { DIAGRAM_TEXT, messageLabel } from '../text/lesson-stage.ts';
import {
  visibleElection,
  visibleMessages,
  partitionSides,
  type StepFocus,
  type QuorumGroups,
} from './visible-details.ts';

interface Props {
  readonly viewModel: LessonViewModel;
  readonly focus: StepFocus;
  readonly groups: QuorumGroups | null;
  readonly isNarrow: boolean;
}

/** plain: a heading without a box. on: highlighted. */
type Caption = readonly [text: string, look: 'plain' | 'off' | 'on' | 'stored' | 'outlined' | 'violation' | 'message'];

export function LessonCaptions(props: Props): ReactElement {
  const captions = props.isNarrow ? withMessages(buildCaptions(props), props.viewModel) : buildCaptions(props);
  return (
    <p className="diagram-captions">
      {captions.map(([text, look]) => (
        <span key={text} data-look={look}>
          {text}
        </span>
      ))}
    </p>
  );
}

function buildCaptions({ viewModel, focus, groups }: Props): readonly Caption[] {
  if (groups !== null) return groupCaptions(groups);
  if (focus.draw.includes('phases')) return phaseCaptions(viewModel);

  const violated = viewModel.violated[0];
  if (violated !== undefined && focus.draw.includes('invariants')) {
    return [
      [
        viewModel.hasLostData ? DIAGRAM_TEXT.lost : DIAGRAM_TEXT.violated(violated, propertyTitle(violated)),
        'violation',
      ],
    ];
  }

  const decision = visibleElection(viewModel, focus)?.decision ?? null;
  return decision === null ? quorumCaptions(viewModel, focus) : voteCaptions(decision, focus);
}

/**
 * On a narrow stage, labels on the links would cover the robots. A held message shares its line with the highlighted
 * captions.
 */
function withMessages(captions: readonly Caption[], viewModel: LessonViewModel): readonly Caption[] {
  const captionOf = ({ from, to, messages }: MessageGroup): Caption => [
    DIAGRAM_TEXT.inFlight(from, to, messages.map(messageLabel)),
    'message',
  ];

  const moving = visibleMessages(viewModel);
  if (captions.length === 0) return moving.slice(0, 2).map(captionOf);

  const held = moving.find(({ isHeld }) => isHeld);
  return held === undefined
    ? captions
    : [captionOf(held), ...captions.filter(([, look]) => look === 'on' || look === 'violation')];
}

function groupCaptions({ wrote, left }: QuorumGroups): Caption[] {
  const both = wrote.filter((name) => left.includes(name));
  const captions: Caption[] = [
    [DIAGRAM_TEXT.stored(wrote), 'stored'],
    [DIAGRAM_TEXT.left(left), 'outlined'],
  ];
  return both.length === 0 ? captions : [...captions, [DIAGRAM_TEXT.both(both), 'on']];
}

function phaseCaptions({ servers }: LessonViewModel): Caption[] {
  const now = servers.find(({ role }) => role === 'leader')?.phase;
  return [
    [DIAGRAM_TEXT.phases, 'plain'],
    ...Object.entries(DIAGRAM_TEXT.phaseNames).map(([phase, name]): Caption => [name, phase === now ? 'on' : 'off']),
  ];
}

/** Before a lesson has introduced epochs, it only names the field that decided. */
function voteCaptions(
  { field, winner, loser }: NonNullable<LessonElection['decision']>,
  { draw }: StepFocus,
): Caption[] {
  const result = DIAGRAM_TEXT.beats(winner[field], loser[field]);
  const fields = VOTE_FIELDS.filter((each) => each !== 'epoch' || each === field || draw.includes('epoch'));
  const captions = fields.map((each, i): Caption => {
    const name = DIAGRAM_TEXT.voteField(i + 1, each);
    return each === field
      ? [name + result, 'on']
      : [name + (i < fields.indexOf(field) ? DIAGRAM_TEXT.tied : ''), 'off'];
  });
  return [[DIAGRAM_TEXT.votes, 'plain'], ...captions];
}

function quorumCaptions(viewModel: LessonViewModel, { draw }: StepFocus): Caption[] {
  const { quorum, servers } = viewModel;
  const voters = servers.filter(({ isVoter }) => isVoter);
  const running = voters.filter(({ role }) => role !== 'down' && role !== 'off').map(({ name }) => name);
  const sides = partitionSides(viewModel)
    .map((side) => running.filter((name) => side.includes(name)))
    .filter((side) => side.length > 0);
  if (quorum === null || (sides.length < 2 && !draw.includes('quorum'))) return [];

  const counts = (sides.length < 2 ? [running] : sides).map((side): Caption => {
    const isQuorum = side.length >= quorum;
    return [
      sides.length < 2 ? DIAGRAM_TEXT.running(side.length, isQuorum) : DIAGRAM_TEXT.side(side, isQuorum),
      isQuorum ? 'on' : 'outlined',
    ];
  });

  return [[DIAGRAM_TEXT.quorum(quorum, voters.length), 'plain'], ...counts];
}
