// Plays an application in the workbench's worker, and reads its picture.

import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { scenarioWith } from '../programs/run-program.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { NOTHING } from './moment.ts';

export const APPS = ['master-failover', 'service-registry', 'configuration', 'shard-assignment', 'lock'];
export const appText = (name: string): string => SHIPPED.find(([file]) => file.endsWith(`apps/${name}.yaml`))![1];

/** Twenty processes with 500 znodes. They also watch one that never exists. */
export const CROWD = scenarioWith(
  `export async function w(zk) {
    for (const path of ['/members', '/jobs']) await zk.create(path, '').catch(() => {});
    try {
      await zk.create('/members/' + zk.name, zk.name, { ephemeral: true });
      await zk.exists('/stop', () => {});
      await zk.multi(Array.from({ length: 24 }, (_, i) => ({ create: '/jobs/' + zk.name + '-' + i, data: 'new' })));
      for (let i = 0; ; i++) {
        await zk.sleep(5000);
        await zk.set('/jobs/' + zk.name + '-' + (i % 24), 'done');
      }
    } catch {}
  }`,
  { clients: [{ name: 'w', count: 20, run: 'w', timeout: '4s' }] },
);

/** A number plays up to that second, and anything else is a click. */
type Plan = readonly (number | object)[];

export function play(text: string, ...plan: Plan): Session {
  return playOn(openSession({ text, file: 'app.yaml', seed: '1' }), ...plan);
}

export function playOn(session: Session, ...plan: Plan): Session {
  for (const step of plan) {
    if (typeof step !== 'number') performClick(session, JSON.stringify(step), session.time);
    else while (session.time < Math.round(step * 1e6)) moveTo(session, { time: Math.round(step * 1e6) });
  }
  return session;
}

export const pictureOf = (session: Session) => frameAt(session, NOTHING).stage.application!;
export const cardOf = (session: Session, name: string) =>
  pictureOf(session).cards.find(({ names }) => names.includes(name))!;
export const tiesOf = (session: Session, name: string) =>
  pictureOf(session).ties.filter(({ card }) => card === cardOf(session, name).key);
export const ownershipsOf = (session: Session, name: string) =>
  tiesOf(session, name).filter((tie) => tie.kind === 'owns');
