/** Explains a question that has no right answer. */

import { notesOf } from '../../actions/note.ts';
import { resolveNodes } from '../../actions/server-ref.ts';
import { joinFirstFew } from '../../base/english.ts';
import { listLessonAnswers } from '../../scenario/lesson/beats.ts';
import { describeClientState } from '../conditions/client-state.ts';
import { describeReply } from '../line-observer.ts';
import { checkpointsOf } from '../simulation.ts';
import { replayTo, seek } from '../timeline.ts';
import { describeUnmet, type StepHost } from './play-step.ts';
import { currentEvent } from './simulation-host.ts';

/** Says for each answer what the step found instead. */
export function describeWrongAnswers(host: StepHost): string {
  const reasons = listLessonAnswers(host.history.beat).map(({ text, when }) => {
    const unmet = describeUnmet(host, [when], (client) => describeReceived(host, client));
    return `For "${text}", ${unmet.join(', and ')}`;
  });
  return ['none of its answers is right', ...reasons].join('. ');
}

/** Replays the step to list the client's replies and watch events. */
function describeReceived(host: StepHost, client: string): string {
  const { ensemble, bound } = host.context();
  const nodes = resolveNodes(ensemble, client, bound, 'all');
  const past = checkpointsOf(host.simulation());
  const start = seek(past, host.history.from);
  start.ensemble.world.traced = true;

  const received: string[] = [];
  replayTo(past, start, currentEvent(host), ({ world: { record } }) => {
    for (const note of nodes.includes(record.node) ? notesOf(record) : []) {
      if (note.type === 'client-event' && note.path !== '') received.push(`${note.event} from ${note.path}`);
      if (note.type === 'client-returned' || note.type === 'client-sequence-done') received.push(describeReply(note));
    }
  });

  if (received.length > 0) return `${client} got ${joinFirstFew(received)}`;

  const states = ensemble.clients
    .filter(({ node }) => nodes.includes(node))
    .map(({ name }) => describeClientState(ensemble, name));
  return [`${client} got nothing`, ...states].join('; ');
}
