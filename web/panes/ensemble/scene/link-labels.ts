/** Decides what rests in each link's slots. Messages that outnumber the slots are stacked. */
import { group } from 'd3';
import type { MessageViewModel } from '../../../../src/view/stage/messages.ts';
import { fateText, messageWordings } from '../../../text/link-labels.ts';
import { growLabels, type Label, type RestingDot, type Surroundings } from '../layout/labels.ts';
import type { LinkRoute } from '../layout/routes.ts';
import type { LinkSlots, Slot } from '../layout/slots.ts';
import type { SceneView } from './context.tsx';
import { listLinkSigns, type LinkSign } from './link-signs.ts';
import { isMessageSelected } from './messages-in-flight.ts';
import { isOwnLink, linkRoute } from './wires.ts';

export interface MessageStack {
  /** The one that's shown. */
  readonly top: MessageViewModel;
  readonly below: readonly MessageViewModel[];
}

type Occupant = MessageStack | LinkSign;
type View = Pick<SceneView, 'stage' | 'layout' | 'selection'>;

/** Its slot's angle points the way that the occupant goes. */
export interface LinkLabel extends RestingDot, Label {
  readonly occupant: Occupant;
}

export interface LinkRoom extends Surroundings {
  readonly slots: ReadonlyMap<LinkRoute, LinkSlots>;
}

export interface LinkLabels {
  readonly labels: readonly LinkLabel[];
  /** The messages on links that have no slot. They're plain dots. */
  readonly unslotted: readonly MessageViewModel[];
}

const wayOf = (occupant: Occupant): Pick<LinkSign, 'from' | 'to'> => ('top' in occupant ? occupant.top : occupant);

export function placeLinkLabels(
  view: View,
  messages: readonly MessageViewModel[],
  room: LinkRoom,
  time: number,
): LinkLabels {
  const { stage, layout } = view;
  const signs = listLinkSigns(stage, time).filter(({ from, to }) => isOwnLink(from, to, layout));
  const messagesOn = group(messages, ({ from, to }) => linkRoute(layout, from, to));
  const signsOn = group(signs, ({ from, to }) => linkRoute(layout, from, to));

  const dots = [...room.slots].flatMap(([route, slots]) => {
    const own = messagesOn.get(route) ?? [];
    const occupants = chooseOccupants(view, own, signsOn.get(route) ?? [], slots.pair !== null);
    return assignSlots(view, occupants, route, slots).map(([occupant, slot]) => ({
      occupant,
      route,
      slot: goesForward(view, occupant, route) ? slot : { ...slot, angle: slot.angle + 180 },
      wordings: listWordings(occupant, own.length > 0, time),
    }));
  });

  const orderOf = (occupant: Occupant): number =>
    'top' in occupant ? messages.indexOf(occupant.top) : messages.length;
  const ordered = dots.toSorted((a, b) => orderOf(a.occupant) - orderOf(b.occupant));
  const unslotted = [...messagesOn].flatMap(([route, own]) =>
    route === null || dots.some((dot) => dot.route === route) ? [] : own,
  );
  return { labels: growLabels(ordered, room), unslotted };
}

function listWordings(occupant: Occupant, hasMessages: boolean, time: number): RestingDot['wordings'] {
  if ('top' in occupant) return messageWordings(occupant.top, fateText(occupant.top, time), occupant.below.length);
  // A lost message says so itself.
  return hasMessages && occupant.icon === 'x' ? [] : occupant.texts.map((title) => ({ title }));
}

function goesForward({ layout }: View, occupant: Occupant, route: LinkRoute): boolean {
  const { from, to } = wayOf(occupant);
  return layout.route(from, to) === route;
}

/** Returns at most one occupant for each slot. The first belongs at its sender's end. */
function chooseOccupants(
  view: View,
  messages: readonly MessageViewModel[],
  signs: readonly LinkSign[],
  hasPair: boolean,
): Occupant[] {
  if (!hasPair) return [...stack(view, messages), ...signs].slice(0, 1);

  const ways = [...group(messages, ({ from, to }) => view.layout.route(from, to)).values()];
  if (ways.length > 1) return ways.flatMap((way) => stack(view, way));

  // TCP keeps the order, so the first message is the nearest to its receiver.
  const isQueue = messages.length > 1 && signs.every(({ isMinor }) => isMinor);
  if (isQueue) return [...stack(view, messages.slice(1)), ...stack(view, messages.slice(0, 1))];

  // The clients of a group share a line, which needs each sign once.
  const distinct = signs.filter((sign) => signs.find(({ name }) => name === sign.name) === sign);
  return [...stack(view, messages), ...distinct].slice(0, 2);
}

/** Returns one stack, or none for no messages. */
function stack({ selection }: View, messages: readonly MessageViewModel[]): MessageStack[] {
  const top =
    messages.find((each) => isMessageSelected(each, selection)) ??
    messages.find(({ isFollowed }) => isFollowed) ??
    messages[0];
  return top === undefined ? [] : [{ top, below: messages.filter((each) => each !== top) }];
}

function assignSlots(
  view: View,
  occupants: readonly Occupant[],
  route: LinkRoute,
  { pair, middle }: LinkSlots,
): (readonly [Occupant, Slot])[] {
  const [first, second] = occupants;
  if (first === undefined) return [];
  if (second === undefined && middle !== null) return [[first, middle]];
  if (pair === null) return [];

  const [near, far] = goesForward(view, first, route) ? pair : [pair[1], pair[0]];
  if (second !== undefined) {
    return [
      [first, near],
      [second, far],
    ];
  }

  // A leader's links fan out, so there's more room at the follower's end.
  const isFromLeader = view.stage.servers.some(({ node, role }) => node === wayOf(first).from && role === 'leading');
  return [[first, isFromLeader ? far : near]];
}
