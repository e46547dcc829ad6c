// Lays out a stage's picture as the page does, but without a browser.

import type { MessageViewModel } from '../../../src/view/stage/messages.ts';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import { computeSceneLayout, type SceneLayout } from '../../../web/panes/ensemble/layout/layout.ts';
import { placeLinkLabels, type LinkLabels } from '../../../web/panes/ensemble/scene/link-labels.ts';
import { findLinkRoom, listObstacles } from '../../../web/panes/ensemble/scene/link-room.ts';
import { messagesToDraw } from '../../../web/panes/ensemble/scene/messages-in-flight.ts';
import { sceneNodes } from '../../../web/panes/ensemble/scene/scene-nodes.ts';
import { listWires, type Wire } from '../../../web/panes/ensemble/scene/wires.ts';
import type { Size } from '../../../web/robots/geometry.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { openSession } from '../../../web/worker/perform-action.ts';
import { moveTo } from '../../../web/worker/seek.ts';

export interface Picture extends LinkLabels {
  readonly layout: SceneLayout;
  readonly messages: readonly MessageViewModel[];
  readonly wires: readonly Wire[];
}

export const LAPTOP = { width: 582, height: 306 };
/** The same window while the lanes are folded. */
export const FOLDED_LAPTOP = { width: 643, height: 467 };
export const DEMONSTRATION = { width: 860, height: 378 };
export const PHONE = { width: 390, height: 400 };

/** The stage of a scenario after this much virtual time. */
export function stageAfter(scenario: object, time = 2_100_000): StageViewModel {
  const session = openSession({
    text: JSON.stringify({ name: 'Picture', ...scenario }),
    file: 'picture.yaml',
    event: 0,
  });
  if (time > 0) moveTo(session, { time });
  return frameAt(session, { logs: null, list: null, timeline: null }).stage;
}

export function drawPicture(stage: StageViewModel, size: Size, hasZnode = true): Picture {
  const layout = computeSceneLayout({ ...sceneNodes(stage, null), hasZnode, hasRequests: hasZnode }, size);
  const messages = messagesToDraw(stage);
  const wires = listWires(stage, layout, messages);
  const room = findLinkRoom(layout, wires, listObstacles(stage, layout, []));
  return { layout, messages, wires, ...placeLinkLabels({ stage, layout, selection: null }, messages, room, 0) };
}

export function makeMessage(from: number, to: number, n: number, title = 'PROPOSAL 1.2'): MessageViewModel {
  const identity = {
    key: `${from}.${to}.${n}`,
    link: 100 * from + to,
    direction: 0,
    n,
    nth: 0,
    type: 'PROPOSAL',
    zxid: '1.2',
  } as const;
  const timing = { sentAt: 0, arriveAt: 100, held: null, retriesAt: [] };
  return { ...identity, ...timing, from, to, family: 'broadcast', title, content: '', isFollowed: true, vote: null };
}
