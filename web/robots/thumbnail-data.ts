/**
 * Reduces a lesson's view model to what fits in a thumbnail. The fields are plain strings, because thumbnails are
 * stored as JSON.
 */
import type { LessonClient } from '../../src/view/lesson/client-activity.ts';
import type { LessonViewModel, LessonServer } from '../../src/view/lesson/view-model.ts';
import { DIAGRAM_TEXT, THUMBNAIL_TEXT } from '../text/lesson-stage.ts';
import { SERVER_TEXT } from '../text/robots.ts';
import {
  visibleAcks,
  visibleElection,
  visibleLogEntries,
  visibleClientUpdates,
  partitionSides,
  type StepFocus,
  type QuorumGroups,
} from './visible-details.ts';

export interface ThumbnailRobot {
  /** on, down, or off. */
  readonly power: string;
  readonly isLeader: boolean;
  readonly text: string;
  /** A `ValueCardStyle`. */
  readonly look: string;
  /** The text of its speech bubble; '' for none. */
  readonly says: string;
}

export interface ThumbnailData {
  readonly robots: readonly ThumbnailRobot[];
  readonly people: readonly { readonly says: string; readonly timeLeft: number | null }[];
  /** Ranges of robots, each with the look `stored` or `side`. */
  readonly outlines: readonly { readonly first: number; readonly last: number; readonly look: string }[];
  readonly caption: string;
}

/** A card has room for one short word: a number if there is one, or else the first word. */
export function shortValue(value: string): string {
  return /\b\d{1,5}\b/.exec(value)?.[0] ?? /^\w{1,6}\b/.exec(value)?.[0] ?? '…';
}

/** @internal A test runs this to generate the thumbnails, so that the Learn page doesn't have to run every lesson. */
export function buildThumbnailData(
  viewModel: LessonViewModel,
  focus: StepFocus,
  groups: QuorumGroups | null,
  time: number,
): ThumbnailData {
  const { servers, clients, quorum } = viewModel;
  const rangeOf = (names: readonly string[], look: string): ThumbnailData['outlines'] => {
    const seats = servers.flatMap(({ name }, i) => (names.includes(name) ? [i] : []));
    return seats.length === 0 || seats.length === servers.length
      ? []
      : [{ first: Math.min(...seats), last: Math.max(...seats), look }];
  };

  const queue = servers[0]?.queue ?? [];
  if (queue.length > 0) {
    return {
      robots: [],
      people: queue.map(({ path }) => ({ says: THUMBNAIL_TEXT.ticket(Number(path.slice(-10))), timeLeft: null })),
      outlines: [],
      caption: THUMBNAIL_TEXT.queue,
    };
  }

  const people = clients
    .map((client) => toThumbnailPerson(client, focus, time))
    .filter(({ says, timeLeft }) => says !== '' || timeLeft !== null);
  const running = servers.filter(({ role }) => role !== 'down' && role !== 'off').length;
  return {
    robots: servers.map((server) => toThumbnailRobot(viewModel, server, focus)),
    people: people.slice(-1),
    outlines:
      groups === null
        ? partitionSides(viewModel).flatMap((side) => rangeOf(side, 'side'))
        : [...rangeOf(groups.wrote, 'stored'), ...rangeOf(groups.left, 'side')],
    caption: quorum !== null && focus.draw.includes('quorum') ? DIAGRAM_TEXT.running(running, running >= quorum) : '',
  };
}

function toThumbnailRobot(viewModel: LessonViewModel, server: LessonServer, focus: StepFocus): ThumbnailRobot {
  const { name, role, znodes, zxid } = server;
  const candidate = visibleElection(viewModel, focus)?.candidates.find((each) => each.name === name);
  const acks = focus.stress.includes('acks') ? visibleAcks(server, focus) : null;
  const entry = visibleLogEntries(server, focus).findLast(({ state }) => ['logged', 'fsynced', 'lost'].includes(state));
  const value = entry?.value ?? znodes[0]?.value ?? null;
  const stored = value === null ? 'missing' : znodes[0]?.isStale === true ? 'stale' : 'committed';
  return {
    power: role === 'down' || role === 'off' ? role : 'on',
    isLeader: role === 'leader',
    text: focus.stress.includes('zxid') ? zxid : value === null ? '' : shortValue(value),
    look: entry === undefined ? stored : entry.state === 'lost' ? 'lost' : 'uncommitted',
    says:
      acks !== null
        ? SERVER_TEXT.acks(acks.from.length)
        : candidate !== undefined && focus.stress.length > 0
          ? THUMBNAIL_TEXT.vote(candidate.votesFor)
          : '',
  };
}

function toThumbnailPerson(client: LessonClient, focus: StepFocus, time: number): ThumbnailData['people'][number] {
  const news = visibleClientUpdates(client, focus).at(-1);
  const { expiresAt = null, timeoutMs = 1 } =
    (focus.draw.includes('sessions') ? client.sessions.at(-1) : undefined) ?? {};
  const timeLeft = expiresAt === null ? null : Math.min(1, Math.round((expiresAt - time) / timeoutMs / 10) / 100);
  if (client.waiting.length > 0 || news?.kind === 'error') return { says: '?', timeLeft };
  return {
    says: news?.kind === 'read' ? shortValue(news.text) : news?.kind === 'notified' ? THUMBNAIL_TEXT.notified : '',
    timeLeft,
  };
}
