// Compares what Story and Znodes say at a rest with the clicks that were made, the votes that were sent, and Logs.

import type { Frame } from '../../src/view/frame.ts';
import { findLastingExchange, listEntries, type Entry, type ResultCause } from '../../src/view/live/story-entries.ts';
import { listStoryRows, type StoryRow } from '../../src/view/live/story-rows.ts';
import type { Notification } from '../../src/zookeeper/zab/packet.ts';
import { impactText } from '../../web/text/fault-result.ts';
import { isToldByVotes, rowText } from '../../web/text/story.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { chartAtCursor } from '../../web/worker/sequence-chart.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import type { Rest } from './menu-sequences.ts';
import { ALL, NOTHING, treeOf } from './moment.ts';

export interface Claim {
  readonly topic: 'click' | 'winner' | 'latency' | 'chart' | 'loop' | 'result' | 'copy';
  readonly says: string;
  readonly isTrue: boolean;
}

const VERBS: Readonly<Record<string, string>> = {
  Kill: 'killed',
  Start: 'started',
  Restart: 'restarted',
  Wipe: 'wiped',
  Pause: 'paused',
  Resume: 'resumed',
  Isolate: 'isolated',
};

export function storyEntries(session: Session, causes: readonly ResultCause[] = []): Entry[] {
  const { progress, results } = frameAt(session, NOTHING).live;
  const past = { rows: listStoryRows(progress.rows), failedLines: [], prints: [], reached: 0 };
  const open = findLastingExchange(past);
  return listEntries({ ...past, open, results, causes, upcoming: [], points: [], end: null });
}

export function listClaims(rest: Rest): Claim[] {
  const { session } = rest;
  const frame = frameAt(session, NOTHING);
  const rows = listStoryRows(frame.live.progress.rows).filter(({ isSetup }) => !isSetup);
  return [
    ...clickClaims(rest, rows),
    ...rows.flatMap((row) => [...winnerClaims(session, row), ...chartClaims(session, row)]),
    ...latencyClaims(rest, frame),
    ...resultClaims(frame),
    ...copyClaims(session),
  ];
}

function clickClaims({ clicks }: Rest, rows: readonly StoryRow[]): Claim[] {
  const { label, after } = clicks.at(-1)!;
  const verb = VERBS[/: (\w+)(?! without)\b/.exec(label)?.[1] ?? ''];
  // Story keeps only its latest rows.
  if (verb === undefined || rows.every(({ event }) => event > after + 1)) return [];

  const told = rows.filter(({ event, last }) => event > after && last.facts.kind === 'fault');
  const says = told.map((row) => rowText(row, null)).join(' ');
  return [{ topic: 'click', says, isTrue: told.length === 1 && says.startsWith(`You ${verb} `) }];
}

/** Returns a server's latest vote for itself before that event. */
function ownVote(session: Session, name: string, before: number): Notification | undefined {
  const { node, sid } = session.cursor.ensemble.servers.find((server) => server.name === name)!;
  const votes = activeBranch(session).eventLog.transcript.flatMap((each) =>
    'packet' in each && each.packet.type === 'NOTIFICATION' && each.from === node && each.event < before
      ? each.packet
      : [],
  );
  return votes.findLast(({ state, leader }) => state === 'LOOKING' && leader === sid);
}

function winnerClaims(session: Session, row: StoryRow): Claim[] {
  const { facts, event } = row.quoted;
  if (facts.kind !== 'winner') return [];

  const says = rowText(row, null);
  const [, reason, rival] = /(later epoch than|more recent than|matches) (s\d)/.exec(says) ?? [];
  if (rival === undefined) return [];

  const [mine, theirs] = [ownVote(session, facts.server, event)!, ownVote(session, rival, event)];
  if (theirs === undefined) return [];

  const [epochs, zxids, ids] = [
    mine.peerEpoch - theirs.peerEpoch,
    mine.zxid - theirs.zxid,
    mine.leader - theirs.leader,
  ];
  const isRight = {
    'later epoch than': epochs > 0,
    'more recent than': epochs === 0 && zxids > 0,
    matches: epochs === 0 && zxids === 0 && ids > 0,
  }[reason!]!;
  const isHidden = ids < 0 && isToldByVotes(row);
  return [{ topic: 'winner', says, isTrue: isRight && !isHidden }];
}

/** After the win that lasted, a chart has no further election, and no more than two rows for one server's failures. */
function chartClaims(session: Session, { last, quoted }: StoryRow): Claim[] {
  if (last.facts.kind !== 'established') return [];

  const rows = chartAtCursor(session, { step: last.event }).chart!.rows.filter(({ event }) => event > quoted.event);
  const failures = rows.filter(({ name }) => /gives? up|retrying/.test(name));
  const failed = failures.flatMap(({ name }) => name.match(/s\d/g) ?? []);
  const isOneElection = rows.every(({ phase }) => phase !== 'again');
  const says = rows.map(({ name }) => name).join(', ');

  const { departures } = activeBranch(session).eventLog.live;
  const loops = failures.filter(({ name }) => name.endsWith('retrying'));
  return [
    { topic: 'chart', says, isTrue: isOneElection && new Set(failed).size === failed.length },
    ...loops.map(({ name, event }): Claim => {
      const own = [...departures.values()].flat().filter((each) => name.startsWith(each.name) && each.event >= event);
      return { topic: 'loop', says: name, isTrue: own.length > 1 };
    }),
  ];
}

/** With healthy disks, a write takes milliseconds, even if a client has just reconnected or waits for a lock. */
function latencyClaims({ clicks }: Rest, { live }: Frame): Claim[] {
  const isSlowed = clicks.some(({ label }) => /Slow|Pause|Resume/.test(label));
  if (live.latencyUs === null || isSlowed) return [];

  const figures = [live.latencyUs, ...(live.latencyExtremes ?? []).map(({ latencyUs }) => latencyUs)];
  return [{ topic: 'latency', says: figures.join(), isTrue: Math.max(...figures) < 100_000 }];
}

function resultClaims({ live }: Frame): Claim[] {
  const texts = live.flow === 'stuck' ? live.results.map((result) => impactText(result).join('')) : [];
  return texts.map((says) => ({ topic: 'result', says, isTrue: !says.includes('weren’t interrupted.') }));
}

/** A value says "never" only where Logs does, and is committed only where Logs says so. */
function copyClaims(session: Session): Claim[] {
  const states = treeOf(session, -1).rows.flatMap(({ facts }) => facts.versions.flatMap(({ state }) => state ?? []));
  const written = states.filter(({ mzxid }) => mzxid > 0);
  const pinned = written.map(({ mzxid }) => mzxid);
  const { columns } = frameAt(session, { ...NOTHING, logs: { ...ALL.logs!, limit: 999, pinned } }).logs!;

  return written.map(({ mzxid, status }) => {
    const { fate } = columns.find(({ from, to }) => from <= mzxid && mzxid <= to)!;
    const isTrue =
      status === 'abandoned' ? fate === 'abandoned' : (status === 'uncommitted') !== (fate === 'committed');
    return { topic: 'copy', says: `${status} in Znodes, ${fate} in Logs`, isTrue };
  });
}
