// Captions, countdowns, and result cards are claims about a run. These tests check their data against the events of
// random runs.

import { describe, expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { epochOf, zxidText } from '../../src/base/zxid.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { advanceSimulation, applyInput, checkpointsOf, forkSimulation } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { describeNote } from '../../src/text/narration/narrate.ts';
import type { Countdown } from '../../src/view/live/countdowns.ts';
import { liveViewModel, type LiveViewModel } from '../../src/view/live/view-model.ts';
import { recordFill } from '../../src/view/logs/record-fill.ts';
import { isWorkloadCall } from '../../src/zookeeper/client/workload.ts';
import { isWrite } from '../../src/zookeeper/server/protocol.ts';
import { makePacer, offerCaption } from '../../web/run/playback/pacer.ts';
import { INITIAL_STATE } from '../../web/store/state.ts';
import { shownEpoch } from '../../web/text/ensemble.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { requestMetrics } from '../../web/worker/live/request-metrics.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, eventCount, forkBranchAt, type Session } from '../../web/worker/session.ts';
import { requestCounts } from '../support/request-counts.ts';
import { repeats } from '../support/sample.ts';
import { ALL, NOTHING, scenarioText } from './moment.ts';
import { randomFaults } from './random-faults.ts';

const ALL_SEEDS = 12;
const SEEDS = Array.from({ length: repeats(ALL_SEEDS, 2) }, (_, i) => i + 1);
const SAMPLE_US = 250_000;
const REPAIR_US = 25_000_000;
const END_US = 45_000_000;
/** A thread acts a moment after its deadline. */
const SLACK_US = 20_000;

interface Noted<Type extends EventNote['type']> {
  readonly event: number;
  readonly at: number;
  readonly name: string;
  readonly note: Extract<EventNote, { readonly type: Type }>;
}

const liveAt = (session: Session): LiveViewModel =>
  liveViewModel(session.cursor.ensemble, activeBranch(session).eventLog, session.time);

/** Whether a copy of the run commits anything within `us`, after these lines. */
function commitsWithin(session: Session, us: number, ...lines: readonly object[]): boolean {
  const copy = forkSimulation(activeBranch(session).simulation);
  for (const line of lines) applyInput(copy, parseLiveLine(copy.ensemble, JSON.stringify(line), 'test'));

  // Acks that were already on their way may still complete a quorum.
  advanceSimulation(copy, { until: session.time + 50_000 });
  const stops = (): boolean => notesOf(copy.ensemble.world.record).some(({ type }) => type === 'committed');
  return advanceSimulation(copy, { until: session.time + us, stops }) === 'asked';
}

function playRun(seed: number) {
  const { servers, faults } = randomFaults(seed);
  const rate = [1, 1, 5][drawBelow(makeKey(String(seed)), streamOf('rate'), 0, 3)];
  const script = ['until: all serving', 'alice: create /alice', 'bob: create /bob'];
  const text = `name: Claims\nensemble: { servers: ${servers} }\nclients: [alice, bob]\nscript:\n${script.map((line) => `  - ${line}\n`).join('')}`;
  const session = openSession({ text, file: 'claims.yaml', seed: String(seed) });
  const traffic = JSON.stringify({
    workload: { clients: ['alice', 'bob'], as: 'traffic', do: 'set /$client $n', rate: `${rate}/s` },
  });
  const lines = [
    { at: 2_600_000, line: traffic },
    ...faults.map(({ at, line }) => ({ at: at + 2_000_000, line })),
    { at: 8_100_000, line: '{"alice":"set /alice mine"}' },
    ...(seed % 2 === 0 ? [{ at: REPAIR_US, line: '{"calm":"all"}' }] : []),
  ].sort((a, b) => a.at - b.at);

  const samples: { readonly time: number; readonly event: number; readonly live: LiveViewModel }[] = [];
  const wrong: string[] = [];
  for (let time = SAMPLE_US, next = 0; time <= END_US; time += SAMPLE_US) {
    for (; (lines[next]?.at ?? Infinity) <= time; next++) {
      moveTo(session, { time: lines[next]!.at });
      performClick(session, lines[next]!.line, session.time);
    }

    moveTo(session, { time });
    const live = liveAt(session);
    const { condition } = live;
    const isNew = JSON.stringify(condition) !== JSON.stringify(samples.at(-1)?.live.condition) && time > 3_000_000;
    samples.push({ time, event: eventCount(session), live });
    if (isNew && condition.kind === 'no-quorum' && commitsWithin(session, 20e6)) {
      wrong.push(`${time}: commits without a quorum`);
    }

    if (isNew && condition.kind === 'working') {
      const others = session.cursor.ensemble.servers.filter(({ name }) =>
        condition.absent.every((each) => each.name !== name),
      );
      if (others.length !== condition.servers) wrong.push(`${time}: ${condition.servers} servers`);
      const gone = condition.absent.filter(({ why }) => why !== 'behind').length;
      if (condition.isFragile !== (gone === (servers - 1) / 2)) wrong.push(`${time}: fragile`);
    }
  }

  const { simulation } = activeBranch(session);
  const events = eventsBetween(checkpointsOf(simulation), 1, eventCount(session));
  const all = events.flatMap(({ id, at, node, notes }) =>
    notes.map((note) => ({ event: id, at, name: simulation.ensemble.world.nodes[node]?.name ?? '', note })),
  );
  const noted = <Type extends EventNote['type']>(type: Type) =>
    all.filter(({ note }) => note.type === type) as Noted<Type>[];
  const writes = noted('client-returned').filter(({ note }) => isWrite(note.operation));
  return {
    seed,
    session,
    lines,
    samples,
    wrong,
    noted,
    writes,
    confirmed: writes.filter(({ note }) => note.error === 'OK'),
  };
}

describe('in random runs', () => {
  let played: ReturnType<typeof playRun>[] | null = null;
  /** Collects the false claims that `check` reports, and counts the claims that it looked at. `least` is for all seeds. */
  function falseClaims(
    least: number,
    check: (run: ReturnType<typeof playRun>, claim: (holds: boolean, what: unknown) => void) => void,
  ): string[] {
    const found: string[] = [];
    let count = 0;
    for (const run of (played ??= SEEDS.map(playRun))) {
      check(run, (holds, what) => {
        count += 1;
        if (!holds) found.push(`seed ${run.seed}: ${JSON.stringify(what)}`);
      });
    }
    return count < (least * SEEDS.length) / ALL_SEEDS ? [`only ${count} claims were checked`] : found.slice(0, 5);
  }

  test('the state in the caption is what the servers and clients show', () => {
    const found = falseClaims(500, ({ samples, wrong, confirmed, noted }, claim) => {
      claim(wrong.length === 0, wrong);
      for (const { time, event, live } of samples) {
        const since = time - (confirmed.findLast((each) => each.event <= event)?.at ?? -Infinity);
        if (live.flow !== 'none') claim(live.flow === 'stuck' ? since >= 1e6 : since <= 5e6, [time, live.flow, since]);
        if ('leader' in live.condition) {
          claim(live.condition.leader === noted('established').findLast((each) => each.event <= event)?.name, [
            time,
            live.condition,
          ]);
        }
      }
    });
    expect(found).toEqual([]);
  });

  test('a caption is true for as long as it stays on the screen', () => {
    const found = falseClaims(1000, ({ samples, confirmed, noted }, claim) => {
      const pacer = makePacer();
      const states = noted('client-state');
      const established = noted('established');
      for (const { time, event, live } of samples) {
        pacer.now = time / 1000;
        offerCaption(pacer, { ...INITIAL_STATE, cursor: { ...INITIAL_STATE.cursor, time }, live }, null);
        const { text } = pacer.caption!;
        const last = <T extends { readonly event: number }>(list: readonly T[]): T | undefined =>
          list.findLast((each) => each.event <= event);
        const stateOf = (client: string): string | undefined =>
          last(states.filter(({ name }) => name === client))?.note.state;
        const [, reconnecting = ''] = /leads, and (.*) yet to reconnect/.exec(text) ?? [];
        for (const [client] of reconnecting.matchAll(/alice|bob/g)) {
          claim(['CONNECTING', 'CLOSED'].includes(stateOf(client)!), [time, text]);
        }

        if (text.includes('every client is connected')) {
          claim(stateOf('alice') === 'CONNECTED' && stateOf('bob') === 'CONNECTED', [time, text]);
        }

        if (text.includes('Writes are stuck')) claim(time - (last(confirmed)?.at ?? 0) >= 1e6, [time, text]);
        const [, leader] = /(s\d) (?:leads|is the new leader)/.exec(text) ?? [];
        if (leader !== undefined) {
          claim(leader === last(established)?.name && leader === live.leader, [time, text]);
        }

        if (/will (give up|step down|expire)/.test(text)) claim(live.countdowns.length > 0, [time, text]);
      }
    });
    expect(found).toEqual([]);
  });

  test('the panes agree with the events and with each other', () => {
    const found = falseClaims(500, ({ session, noted, samples }, claim) => {
      const elections = [...noted('elected'), ...noted('established')].map(({ event }) => event);
      for (const event of [...elections, ...samples.filter((_, i) => i % 30 === 29).map((each) => each.event)]) {
        moveTo(session, { event });
        const { stage, logs, list, live } = frameAt(session, {
          ...ALL,
          list: { mode: 'key', first: 0, count: 10_000 },
        });

        const epochs = stage.servers.flatMap((server) => (server.role === 'leading' ? (shownEpoch(server) ?? []) : []));
        for (const server of stage.servers.filter(({ role }) => role === 'leading')) {
          const owner = noted('established').find(({ note }) => note.epoch === shownEpoch(server))?.name ?? server.name;
          claim(owner === server.name, [event, server.name, 'has the epoch of', owner]);
        }

        for (const { name, votedFor } of stage.servers) {
          const choice = noted('elected').findLast((each) => each.name === name && each.event <= event)?.note.leader;
          if (votedFor !== null) claim(votedFor === `s${choice}`, [event, name, 'voted for', votedFor]);
        }

        const winner = noted('established').find((each) => each.event === event);
        if (winner !== undefined) claim(epochs.includes(winner.note.epoch), [event, 'no leader of', winner.note.epoch]);
        const committed = [...noted('committed'), ...noted('established')].flatMap(({ note, ...each }) =>
          each.event > event ? [] : note.type === 'committed' ? note.zxid : note.history,
        );
        for (const [i, { to, isOnAll }] of logs!.columns.entries()) {
          if (logs!.rows.some(({ cells }) => recordFill(cells[i]!, isOnAll) !== 'none')) {
            claim(
              committed.some((zxid) => zxid >= to && epochOf(zxid) === epochOf(to)),
              [event, 'yellow on', zxidText(to)],
            );
          }
        }

        const row = list!.rows[list!.cursor];
        const [, own, inAll] =
          /^(\d+) writes? confirmed (?:\((\d+) in all\))?$/.exec(`${row?.subject} ${row?.text}`) ?? [];
        if (own !== undefined) claim(Number(inAll ?? own) === live.score.confirmed, [event, row, live.score]);
      }

      const { stalls, requests } = frameAt(session, { ...NOTHING, timeline: { view: 'whole', cells: 300 } }).timeline!;
      for (const { outcome, shownAt } of requests!) {
        if (outcome === 'confirmed') {
          claim(!stalls.some(({ from, to }) => shownAt >= from && shownAt < to), [shownAt, 'is in', stalls]);
        }
      }

      const names = makeNameLookup(session.cursor.ensemble);
      for (const { note } of noted('session-expired')) claim(describeNote(note, names).startsWith('proposes'), note);
    });
    expect(found).toEqual([]);
  });

  test("a card's longest wait is the outage in Metrics, and its first client did reconnect", () => {
    const found = falseClaims(8, ({ session, noted, confirmed }, claim) => {
      for (const { event, at, faults, longestWait, parts, impact } of activeBranch(session).eventLog.live.faults
        .results) {
        const leaderAt = noted('established').findLast((each) => each.event <= event)!.at;
        const first = confirmed.find((each) => each.at >= leaderAt);
        const hasReconnected = noted('client-state').some(
          (each) =>
            each.name === first?.name && each.note.state === 'CONNECTED' && each.at >= leaderAt && each.at <= first.at,
        );

        if (parts.some(({ until }) => until === 'client')) claim(hasReconnected, parts);
        if (impact.kind !== 'stopped') continue;

        const then = {
          ...session,
          branches: [{ ...activeBranch(session), ...forkBranchAt(activeBranch(session), event) }],
          active: 0,
          time: at,
        };

        const { outageUs } = requestMetrics(then, { client: null, kind: 'write', width: 600, height: 300 }).report
          .whole;

        // Metrics covers the whole run, which may have had a longer outage before this card's faults.
        const isFirst = activeBranch(session).eventLog.live.faults.actions[0]?.event === faults[0].event;
        claim(isFirst ? longestWait?.durationUs === outageUs : longestWait!.durationUs <= outageUs!, [
          longestWait,
          outageUs,
        ]);
      }
    });
    expect(found).toEqual([]);
  });

  test('the scoreboard agrees with the measurements of the workload', () => {
    const found = falseClaims(ALL_SEEDS, ({ session, writes }, claim) => {
      const { confirmed, failed, unknown, lost } = requestCounts(activeBranch(session).simulation.monitor.measurements);
      const expected = { confirmed, failed, unknown, lost };
      for (const { note } of writes.filter((each) => !isWorkloadCall(each.note.call))) {
        expected[note.error === 'OK' ? 'confirmed' : note.xid > 0 && note.zxid < 0 ? 'unknown' : 'failed'] += 1;
      }
      claim(JSON.stringify(liveAt(session).score) === JSON.stringify(expected), [liveAt(session).score, expected]);
    });
    expect(found).toEqual([]);
  });

  test('a timeout fires when its countdown ends, and no countdown outlives its end', () => {
    const found = falseClaims(100, ({ samples, lines, noted, session }, claim) => {
      const fired: readonly (readonly [Countdown['kind'], Pick<Noted<'state'>, 'at' | 'name'>])[] = [
        ...noted('left-role').flatMap((each) =>
          each.note.why === 'leader-silent' ? [['follower', each] as const] : [],
        ),
        ...noted('left-role').flatMap((each) => (each.note.why === 'no-quorum' ? [['leader', each] as const] : [])),
        ...noted('client-state').flatMap((each) =>
          each.note.why === 'read-timeout' ? [['connection', each] as const] : [],
        ),
        ...noted('session-expired').map(({ at, note }) => {
          const name = noted('client-session').find((each) => each.note.session === note.session)?.name ?? '';
          return ['session', { at, name }] as const;
        }),
      ];

      const isUndisturbed = (from: number, to: number): boolean => lines.every(({ at }) => at < from || at > to);
      for (const [kind, { at, name }] of fired) {
        const before = samples.findLast(({ time }) => time < at - SLACK_US)!;
        const countdown = before.live.countdowns.find((each) => each.kind === kind && each.name === name);
        // A leader whose followers have hung up isn't waiting for a timeout, and a deposed one's sessions don't count.
        if (
          isUndisturbed(before.time, at) &&
          (countdown !== undefined || kind === 'follower' || kind === 'connection')
        ) {
          claim(Math.abs((countdown?.endsAt ?? 0) - at) < SLACK_US, [kind, name, at, countdown]);
        }
      }

      for (const { time, live } of samples) {
        for (const each of live.countdowns) claim(each.endsAt > time - SLACK_US, [time, each]);
      }

      claim(session.bug === null, session.bug);
    });
    expect(found).toEqual([]);
  });

  test("each step's facts are those of its event", () => {
    const found = falseClaims(60, ({ session, noted }, claim) => {
      for (const { event, facts } of activeBranch(session).eventLog.live.steps) {
        const at = <Type extends EventNote['type']>(type: Type) => noted(type).find((each) => each.event === event);
        if (facts.kind === 'winner') claim(`s${at('elected')?.note.leader}` === facts.server, facts);
        if (facts.kind === 'established') {
          claim(at('established')?.name === facts.server && at('established')?.note.epoch === facts.epoch, facts);
        }

        if (facts.kind === 'vote') {
          const { mine, theirs } = at('vote-adopted')!.note;
          const by = theirs.peerEpoch > mine.peerEpoch ? 'epoch' : theirs.zxid > mine.zxid ? 'zxid' : 'id';
          claim(facts.candidate === `s${theirs.leader}` && facts.by === by, facts);
        }

        if (facts.kind === 'proposal') {
          claim(/"mine"|"create/.test(JSON.stringify(at('broadcast')?.note.txn.body)), facts);
        }

        if (facts.kind === 'commit') claim(zxidText(at('committed')?.note.zxid ?? 0) === facts.zxid, facts);
        if (facts.kind === 'reply') {
          claim((at('client-returned')?.note.error === 'OK') === (facts.outcome === 'confirmed'), facts);
        }
      }
    });
    expect(found).toEqual([]);
  });

  test("a card's figures are those of the events since its first fault", () => {
    const found = falseClaims(60, ({ session, noted, writes, confirmed }, claim) => {
      for (const result of activeBranch(session).eventLog.live.faults.results) {
        const { impact, parts, elected } = result;
        const [first] = result.faults;
        const during = <T extends { readonly event: number }>(list: readonly T[]): T[] =>
          list.filter(({ event }) => event >= first.event && event <= result.event);
        const unknown = during(writes).filter(({ note }) => note.error !== 'OK' && note.xid > 0 && note.zxid < 0);

        // This looks at the whole run, because "none took effect" must stay true.
        const applied = unknown.filter(({ note }) =>
          noted('delivered').some(
            ({ note: { txn, via } }) => via !== 'fast-forward' && txn.session === note.session && txn.cxid === note.xid,
          ),
        );

        const times = [first.at, ...during(confirmed).map(({ at }) => at), result.at];
        const gaps = times.slice(1).map((at, i) => at - times[i]!);
        claim(
          result.writes.confirmed === during(confirmed).length && result.writes.unknown === unknown.length,
          result.writes,
        );

        claim(
          result.writes.failed === during(writes).length - during(confirmed).length - unknown.length,
          result.writes,
        );

        claim(!result.isSettled || result.tookEffect === applied.length, [result.tookEffect, applied.length]);
        claim(elected?.name === during(noted('established')).at(-1)?.name, elected);
        if (impact.kind === 'stopped') {
          const longest = Math.max(...gaps);
          const total = Math.max(
            longest,
            gaps.filter((gap) => gap >= 1e6).reduce((sum, gap) => sum + gap, 0),
          );

          // Each client writes at least once a second, so a stall begins within a second of the last success.
          claim(impact.durationUs <= total && impact.durationUs >= longest - 1.01e6, [impact, longest]);

          // The parts add up to a downtime. A stall lasts until the first answer.
          const { from, to } = result.downtime ?? impact.longest;
          const restUs = parts.reduce((rest, part) => rest - part.durationUs, to - from);
          claim(parts.length === 0 || (result.downtime === null ? restUs >= 0 : restUs === 0), [parts, from, to]);
        } else if (impact.kind === 'still-stopped') claim(gaps.at(-1)! >= 1e6, impact);
        else {
          claim(
            Math.max(...gaps) < 2.01e6 &&
              (impact.kind !== 'unnoticed' || during(writes).length === during(confirmed).length),
            impact,
          );
        }
      }
    });
    expect(found).toEqual([]);
  });

  test('going back shows what was shown then, and so does a branch from there', () => {
    const found = falseClaims(20, ({ session, samples }, claim) => {
      for (const { time, event, live } of samples.filter((_, i) => i % 45 === 44)) {
        moveTo(session, { jumpTo: time });
        const branch = forkBranchAt(activeBranch(session), event);
        const shown = [liveAt(session), liveViewModel(branch.simulation.ensemble, branch.eventLog, time)];
        claim(
          shown.every((each) => JSON.stringify(each) === JSON.stringify(live)),
          time,
        );
      }
    });
    expect(found).toEqual([]);
  });
});

test('a confirmed write that a bug loses is counted as lost', () => {
  const session = openSession({ text: scenarioText('bugs/ack-before-fsync'), file: 'bug.yaml' });
  moveTo(session, { violation: true });
  expect(liveAt(session).score.lost).toBeGreaterThan(0);
  moveTo(session, { step: -1, node: -1 });
  expect(liveAt(session).score.lost).toBe(0);
});
