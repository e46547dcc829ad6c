/**
 * Decides which links are drawn and how they look. Every pair of servers on one side has one that can be clicked, even
 * while it's idle.
 */
import type { MessageViewModel } from '../../../../src/view/stage/messages.ts';
import type { LinkViewModel, StageViewModel } from '../../../../src/view/stage/stage.ts';
import type { SceneLayout } from '../layout/layout.ts';
import type { LinkRoute } from '../layout/routes.ts';
import { findLink, isStopped } from '../lookups.ts';

export interface Wire {
  readonly link: LinkViewModel;
  readonly route: LinkRoute;
  readonly look: 'idle' | 'election' | 'quorum' | 'client' | 'lossy' | 'cut';
}

/** Returns the same route for both directions. */
export function linkRoute(layout: SceneLayout, one: number, other: number): LinkRoute | null {
  const order =
    layout.panelOf(one) - layout.panelOf(other) ||
    Number(layout.seats.has(other)) - Number(layout.seats.has(one)) ||
    one - other;
  return order < 0 ? layout.route(one, other) : layout.route(other, one);
}

/** False for nodes in different sites, which share those sites' link. */
export function isOwnLink(one: number, other: number, { panelOf }: SceneLayout): boolean {
  return panelOf(one) === panelOf(other);
}

export function runsOn({
  a,
  b,
}: Pick<LinkViewModel, 'a' | 'b'>): (way: Pick<MessageViewModel, 'from' | 'to'>) => boolean {
  return ({ from, to }) => (from === a && to === b) || (from === b && to === a);
}

/** `messages` are those that are drawn. */
export function listWires(stage: StageViewModel, layout: SceneLayout, messages: readonly MessageViewModel[]): Wire[] {
  // A connection may close while its last messages are in flight.
  const closed = messages.flatMap(({ from, to }): LinkViewModel[] =>
    findLink(stage, from, to) === undefined
      ? [
          {
            a: Math.min(from, to),
            b: Math.max(from, to),
            kind: null,
            connecting: false,
            cutAB: false,
            cutBA: false,
            isApart: false,
          },
        ]
      : [],
  );

  // Links in use come last, so they get the click where lines cross.
  const ordered = [...closed, ...stage.links].sort((a, b) => Number(a.kind === 'quorum') - Number(b.kind === 'quorum'));

  // The clients of a group share one line.
  const wires = new Map<LinkRoute, Wire>();
  for (const link of ordered) {
    const look = isOwnLink(link.a, link.b, layout) ? chooseLook(link, stage, layout, messages) : null;
    const route = look === null ? null : linkRoute(layout, link.a, link.b);
    if (look !== null && route !== null) wires.set(route, { link, route, look });
  }

  return [...wires.values()];
}

/** Null for a link that isn't drawn. */
function chooseLook(
  link: LinkViewModel,
  stage: StageViewModel,
  layout: SceneLayout,
  messages: readonly MessageViewModel[],
): Wire['look'] | null {
  const { a, b, kind, cutAB, cutBA, isApart } = link;
  const isOnLink = runsOn(link);
  const hasMessages = messages.some(isOnLink);
  if (isApart && !hasMessages) return null;
  if (cutAB || cutBA) return 'cut';

  const isChanged = stage.network.overrides.some(isOnLink);
  const ends = stage.servers.filter(({ node }) => node === a || node === b);
  if (ends.length < 2) {
    // A server may keep a client's old connection for a while. Only the one that the client uses is drawn.
    const isInUse = kind !== null && stage.clients.some(({ node, server }) => isOnLink({ from: node, to: server }));
    if (!isInUse && !hasMessages) return null;
    return isChanged ? 'lossy' : 'client';
  }

  if (isChanged) return 'lossy';
  const isAlive = !ends.some(isStopped);
  if (isAlive && kind === 'quorum' && !isAbandoned(ends)) {
    return stage.network.usual.lossPerMillion > 0 ? 'lossy' : 'quorum';
  }

  // While there are messages, quiet links make room for their labels.
  const isVoting =
    isAlive &&
    kind === 'election' &&
    ends.some(({ role }) => role === 'looking') &&
    !layout.isRing &&
    messages.length === 0;

  return isVoting || hasMessages || stage.incidents.some(isOnLink) ? 'election' : 'idle';
}

/** A paused leader keeps its end of a connection open after the follower has moved on. */
function isAbandoned(ends: StageViewModel['servers']): boolean {
  const leader = ends.find(({ role, paused }) => role === 'leading' && paused);
  return (
    leader !== undefined &&
    ends.some((end) => end !== leader && end.role !== 'observing' && end.votedFor !== leader.name)
  );
}
