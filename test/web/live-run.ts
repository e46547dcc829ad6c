// Plays the live ensemble with faults, as a user of the workbench would.

import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { extendBranch, type Session } from '../../web/worker/session.ts';
import { scenarioText } from './moment.ts';
import { randomFaults } from './random-faults.ts';

export function openLive(servers = 3, seed = 1): Session {
  const text = scenarioText('basics/live-ensemble').replace('servers: 3', `servers: ${servers}`);
  return openSession({ text, file: 'live.yaml', seed: String(seed) });
}

/** Plays up to a second, and then performs the script line, if there is one. */
export function playTo(session: Session, second: number, line?: object): Session {
  const time = Math.round(second * 1e6);
  extendBranch(session, time, Infinity);
  moveTo(session, { time });
  if (line !== undefined) performClick(session, JSON.stringify(line), time);
  return session;
}

/** Yields the session every few events of a run with random faults, their repair, and then a lossy network. */
export function* liveMoments(seed: number): Generator<Session> {
  const { servers, faults } = randomFaults(seed);
  const session = openLive(servers, seed);
  const ending = [
    { at: 24e6, line: '{"heal":"all"}' },
    { at: 25e6, line: '{"start":"all"}' },
    { at: 32e6, line: '{"network":{"loss":"20%"}}' },
    { at: 40e6, line: '{"heal":"all"}' },
  ];
  for (const { at, line } of [...faults, ...ending]) {
    while (extendBranch(session, at, 41) > 0) {
      session.time = session.cursor.ensemble.world.now;
      yield session;
    }
    performClick(session, line, at);
  }
}
