import { expect, test } from 'vitest';
import { logView } from '../../src/ensemble/views.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { eventThatLogged } from '../../src/view/record/log-history.ts';
import { type Session } from '../../web/worker/session.ts';
import { sessionAt } from './moment.ts';

const logsOf = (session: Session) => session.branches[session.active]!.eventLog.logs;
const zxidsOf = (session: Session, node: number) => logView(session.cursor.ensemble, node).map(({ zxid }) => zxid);

test('the event that logged a transaction is found from its notes', () => {
  const session = sessionAt('basics/first-steps', 900);
  const events = eventsBetween(checkpointsOf(session.branches[0]!.simulation), 1, 900);
  for (const node of [0, 1, 2]) {
    for (const zxid of zxidsOf(session, node)) {
      const event = events[eventThatLogged(logsOf(session), node, zxid, 900) - 1]!;
      expect(event.node).toBe(node);
      expect(event.notes).toContainEqual(expect.objectContaining({ type: 'logged', zxid }));
    }
  }
  expect(eventThatLogged(logsOf(session), 0, zxidsOf(session, 0)[0]!, 10)).toBe(0);
});
