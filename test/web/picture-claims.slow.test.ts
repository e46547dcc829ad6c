// Presses Next through generated runs with faults in the middle of writes, and checks the picture and each write's
// ending against the trace.

import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import type { Item } from '../../src/base/step.ts';
import { epochOf, parseZxid, zxidText } from '../../src/base/zxid.ts';
import { logView, serverView } from '../../src/ensemble/views.ts';
import type { Frame } from '../../src/view/frame.ts';
import { COURSE_MAX_MS, timeOnCourse, type Course } from '../../src/view/live/course.ts';
import { isRequestStep } from '../../src/view/live/request-steps.ts';
import { nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import { bodyOf } from '../../src/zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../src/zookeeper/zab/txn.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { moveTo, planCourse } from '../../web/worker/seek.ts';
import { activeBranch, eventCount } from '../../web/worker/session.ts';
import { repeats } from '../support/sample.ts';
import { NOTHING } from './moment.ts';

type Note<Type> = Extract<EventNote, { type: Type }>;
interface Entry<Type = EventNote['type']> {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  readonly note: Note<Type>;
}

const ENSEMBLES = ['servers: 3', 'servers: 5', 'servers: 3, observers: 1'];
const FAULTS = [
  { kill: 'leader' },
  { kill: 'leader' },
  { 'power-loss': 'leader' },
  { kill: 's1' },
  { kill: 'alice' },
  { partition: [['leader']] },
  { partition: [['s1']] },
  { 'cut-off': 'alice' },
  { pause: 'leader' },
  { network: { loss: '30%' } },
  { stall: { server: 'leader', thread: 'PrepRequestProcessor', for: '3s' } },
];

/** One fault for each kind of ending, with the presses before it. */
const ENDINGS = [
  [1, { partition: [['leader']] }],
  [1, { kill: 'leader' }],
  [0, { kill: 'leader' }],
  [3, { kill: 'alice' }],
] as const;

/** Alice creates a new znode in each round, while Bob's traffic continues. A fault strikes after a few presses of Next. */
function play(seed: number) {
  let draws = 0;
  const below = (count: number): number => drawBelow(makeKey(String(seed)), streamOf('picture'), draws++, count);
  const text = `name: Picture
ensemble: { ${ENSEMBLES[seed % ENSEMBLES.length]}, tickTime: 400ms, syncLimit: 3 }
clients: [{ name: alice, timeout: 3s ${seed % 2 === 0 ? ', servers: s1' : ''} }, bob]
script: [{ until: all serving }, { bob: create /traffic }, { workload: { clients: bob, do: set /traffic x, rate: 8/s, for: 1h } }]`;

  const session = openSession({ text, file: 'picture.yaml', seed: String(seed) });
  const { simulation, eventLog } = activeBranch(session);
  const trace = new Map<string, Entry[]>();
  const sends: { event: number; node: number; packet: Item }[] = [];
  const diskEvents: { event: number; node: number }[] = [];
  const record = simulation.onEvent!;
  simulation.onEvent = (ensemble) => {
    record(ensemble);
    const { id: event, node, effect, actor } = ensemble.world.record;
    if (actor === 'disk') diskEvents.push({ event, node });
    for (const note of notesOf(ensemble.world.record)) {
      if (!trace.has(note.type)) trace.set(note.type, []);
      trace.get(note.type)!.push({ event, at: ensemble.world.now, node, note });
    }

    if (effect?.type === 'send' && effect.packet.type === 'ACK') sends.push({ event, node, packet: effect.packet });
  };

  const act = (line: object): void => {
    try {
      performClick(session, JSON.stringify(line), session.time);
    } catch {
      // There may be no leader to name.
    }
  };

  const rests: { frame: Frame; course: Course; head: number; logs: Map<number, number[]> }[] = [];
  const next = (): boolean => {
    const course = planCourse(session, 'next');
    // A quiet stretch has no picture to check.
    if (course === null) return false;

    moveTo(session, rests.length % 2 === 0 ? { nextStep: 1 } : { rest: course.end });
    const frame = frameAt(session, NOTHING);
    const { ensemble } = session.cursor;
    const logs = new Map(ensemble.servers.map(({ node }) => [node, logView(ensemble, node).map(({ zxid }) => zxid)]));
    rests.push({ frame, course, head: eventCount(session), logs });
    const { progress, condition } = frame.live;
    return (
      progress.current?.facts.kind !== 'fate' &&
      !(progress.current?.facts.kind === 'reply' && condition.kind === 'working')
    );
  };

  moveTo(session, { time: 2.5e6 });
  for (let round = 0; round < 2; round++) {
    act({ alice: `create /w${round} ${round}` });
    const [before, fault] = (round === 0 ? ENDINGS[seed] : undefined) ?? [below(5), FAULTS[below(FAULTS.length)]!];
    for (let presses = 0; presses < before; presses++) next();
    moveTo(session, { time: session.time + round * below(600) });
    act(fault);
    const until = session.time + 3e6;
    for (let presses = 0; presses < 12 && next(); presses++) continue;
    moveTo(session, { time: Math.max(session.time, until) });
    for (const line of [{ calm: 'all' }, { start: 'alice' }]) act(line);
    moveTo(session, { time: session.time + 5e6 });
  }

  const find = <Type extends EventNote['type']>(type: Type, upTo = Infinity) =>
    (trace.get(type) ?? []).filter(({ event }) => event <= upTo) as unknown as Entry<Type>[];
  return { seed, session, find, sends, diskEvents, rests, steps: eventLog.live.steps };
}

let played: ReturnType<typeof play>[] | undefined;
const runs = () => (played ??= Array.from({ length: repeats(60, 10) }, (_, seed) => play(seed)));
const pathOf = (txn: Txn): string | undefined => (bodyOf(txn) as { path?: string }).path;

test('Next rests where its animation ends, before the next step, and the branch goes no further', () => {
  const wrong = runs().flatMap(({ seed, rests, session }) => [
    ...(session.bug === null ? [] : [session.bug]),
    ...rests.flatMap(({ frame: { cursor, live }, course, head }) => {
      const times = Array.from({ length: 26 }, (_, i) => timeOnCourse(course, (i * COURSE_MAX_MS) / 24));
      const moving = times.filter((time) => time !== null);
      const isRight =
        head === cursor.event &&
        times.at(-1) === null &&
        moving.every((time, i) => time < cursor.time && time >= (moving[i - 1] ?? 0)) &&
        course.end.event === cursor.event &&
        course.end.time === cursor.time &&
        course.step.event === live.progress.current?.event;
      return isRight ? [] : { seed, cursor, head, course };
    }),
  ]);
  expect(wrong).toEqual([]);
  expect(runs().flatMap(({ rests }) => rests).length).toBeGreaterThan(120);
});

test(
  'a step that sends a message rests with it in flight, unless another step comes first',
  { tags: ['release'] },
  () => {
    const types = {
      request: 'OP',
      proposal: 'PROPOSAL',
      ack: 'ACK',
      commit: 'COMMIT',
      epoch: 'LEADERINFO',
      vote: 'NOTIFICATION',
    };
    for (const [kind, type] of Object.entries(types).slice(1)) {
      const frames = runs().flatMap(({ rests }) =>
        rests.flatMap(({ frame }) => (frame.live.progress.current?.facts.kind === kind ? frame : [])),
      );
      const drawn = frames.filter(({ stage }) =>
        stage.messages.some((message) => message.type === type && message.isFollowed),
      );
      expect(drawn.length, kind).toBeGreaterThan(Math.max(3, 0.85 * frames.length));
    }
  },
);

test('the messages of the steps are those of Alice’s writes, and none of the traffic', () => {
  const wrong: object[] = [];
  let background = 0;
  for (const { seed, rests, find } of runs()) {
    const paths = new Map(find('broadcast').map(({ note }) => [zxidText(note.zxid), pathOf(note.txn)]));
    for (const { stage, cursor } of rests.map(({ frame }) => frame)) {
      for (const { type, zxid, from, to, title, isFollowed, family, sentAt } of stage.messages) {
        // A proposal to a learner that was still joining belongs to its synchronization.
        const wasJoining = find('serving', cursor.event).some(({ node, at }) => node === to && at > sentAt);
        const isServing =
          !wasJoining && stage.servers.every(({ node, serving }) => serving || (node !== from && node !== to));
        const path =
          type === 'OP' ? title.split(' ')[1] : family === 'broadcast' && isServing ? paths.get(zxid ?? '') : undefined;
        if (path === '/traffic') background++;
        if (path !== undefined && isFollowed !== (path !== '/traffic')) wrong.push({ seed, title, isFollowed });
      }
    }
  }

  expect(wrong).toEqual([]);
  expect(background).toBeGreaterThan(10);
});

test('each server shows what it has fsynced, acked, and applied, and the leader the acks that it has counted', () => {
  const claims = runs().flatMap(({ seed, rests, find, sends, diskEvents }) =>
    rests.flatMap(({ frame: { stage, cursor }, logs }) =>
      (stage.subject?.servers ?? []).flatMap(({ node, write, acks }) => {
        if (write === null) return [];
        const { event } = cursor;
        const zxid = parseZxid(write.zxid)!;
        const { sid, role } = stage.servers.find((each) => each.node === node)!;
        const isOwn = (entry: { node: number }): boolean => entry.node === node;
        const counted = find('ack-counted', event).filter(({ note }) => note.zxid === zxid);
        const isReceived = [...counted, ...find('ack-ignored', event)].some(
          ({ note }) => note.zxid === zxid && note.sid === sid,
        );
        const isSent = sends.some(
          (each) => each.event <= event && isOwn(each) && each.packet.type === 'ACK' && each.packet.zxid === zxid,
        );
        const logged =
          find('logged', event).findLast((each) => isOwn(each) && each.note.zxid === zxid)?.event ?? Infinity;
        const isCommitted =
          find('committed', event).some(({ note }) => note.zxid === zxid) ||
          find('established', event).some((each) => each.note.history >= zxid && logs.get(each.node)!.includes(zxid));
        const isSuperseded = find('established', event).some(({ note }) => note.epoch > epochOf(zxid));
        const isReported = find('log-synced', event).some(
          (each) => isOwn(each) && each.event > logged && each.note.zxid >= zxid,
        );

        // A paused server's disk still finishes, but its thread can't say so.
        const hasDiskFinished = diskEvents.some((each) => isOwn(each) && logged < each.event && each.event <= event);
        const truth = {
          isFsynced: logs.get(node)!.includes(zxid) && (isReported || (write.isFsynced && hasDiskFinished)),
          ack: isReceived ? 'received' : isSent && !isSuperseded ? 'sent' : 'none',
          isApplied:
            role !== 'down' &&
            role !== 'off' &&
            isCommitted &&
            find('delivered', event).some((each) => isOwn(each) && each.note.zxid === zxid),
          from: acks && (counted.at(-1)?.note.have ?? []).map((each) => `s${each}`).toSorted(),
          isCommitted: acks && find('committed', event).some(({ note }) => note.zxid === zxid),
        };

        const { isFsynced, ack, isApplied } = write;
        const claim = {
          isFsynced,
          ack,
          isApplied,
          from: acks && acks.from,
          isCommitted: acks && acks.committedAt !== null,
        };

        return { claim: { seed, event, node, ...claim }, truth: { seed, event, node, ...truth } };
      }),
    ),
  );
  expect(claims.filter(({ claim, truth }) => JSON.stringify(claim) !== JSON.stringify(truth))).toEqual([]);
  for (const ack of ['none', 'sent', 'received']) {
    expect(claims.filter(({ claim }) => claim.ack === ack).length).toBeGreaterThan(20);
  }
  expect(claims.filter(({ claim }) => claim.isCommitted === false).length).toBeGreaterThan(20);
});

test('a serving server shows a znode exactly if it has applied its create, and a client its own request and answer', () => {
  const wrong: object[] = [];
  let answers = 0;
  for (const { seed, rests, find } of runs()) {
    for (const { stage, cursor } of rests.map(({ frame }) => frame)) {
      for (const { node, znode } of stage.subject?.servers ?? []) {
        if (
          znode === null ||
          znode.path === '/traffic' ||
          !stage.servers.some((each) => each.node === node && each.serving)
        ) {
          continue;
        }

        const applied = find('delivered', cursor.event).filter(
          (each) => each.node === node && pathOf(each.note.txn) === znode.path,
        );
        const isDiscarded = applied.at(-1)?.note.via !== 'commit' && znode.value === null;
        const hasSnapshot = find('snapshot-installed', cursor.event).some(
          (each) => each.node === node && each.event > 2000,
        );
        if (znode.value !== (applied.length > 0 ? znode.path.slice(2) : null) && !isDiscarded && !hasSnapshot) {
          wrong.push({ seed, cursor, node, znode });
        }
      }
      for (const shown of stage.subject?.clients ?? []) {
        if (!('command' in shown) || shown.command.includes('/traffic')) continue;
        const path = shown.command.split(' ')[1];
        const reply = find('client-returned', cursor.event).find(
          ({ note }) => (note.operation as { path?: string }).path === path,
        )?.note;
        const truth = reply === undefined ? undefined : reply.error === 'OK' ? `created ${path}` : reply.error;
        if (('result' in shown ? shown.result : undefined) !== truth) wrong.push({ seed, cursor, shown, truth });
        if (truth !== undefined) answers++;
      }
    }
  }

  expect(wrong).toEqual([]);
  expect(answers).toBeGreaterThan(50);
});

test('a server’s znode doesn’t change while it’s down', () => {
  const pairs = runs().flatMap(({ rests }) =>
    rests.slice(1).map(({ frame }, i) => [rests[i]!.frame.stage, frame.stage]),
  );
  const copies = pairs.flatMap((stages) =>
    stages[0]!.servers.flatMap((_, i) => {
      const [before, after] = stages.map(({ servers, subject }) =>
        servers[i]!.role === 'down' ? subject?.servers[i]!.znode : null,
      );
      return before && after?.path === before.path ? { before: before.value, after: after.value } : [];
    }),
  );
  expect(copies.filter(({ before, after }) => before !== after)).toEqual([]);
  expect(copies.length).toBeGreaterThan(10);
});

test('a looking server shows its latest vote and comparison, and counts a quorum once it has seen one', () => {
  const wrong: object[] = [];
  const seen = { votes: 0, comparisons: 0, quorums: 0 };
  for (const { seed, rests, find } of runs()) {
    for (const { stage, cursor } of rests.map(({ frame }) => frame)) {
      for (const { node, name, vote, membership } of stage.servers) {
        if (vote === null || membership !== 'voter') continue;
        const own = <Type extends EventNote['type']>(type: Type) =>
          find(type, cursor.event).filter((each) => each.node === node);
        const since = Math.max(...[...own('election-started'), ...own('round-adopted')].map(({ event }) => event));
        const adopted = own('vote-adopted').findLast(({ event }) => event >= since);
        const candidate = adopted === undefined ? name : `s${adopted.note.theirs.leader}`;
        const hasQuorum = own('quorum-agrees').some(({ event }) => event >= (adopted?.event ?? since));
        const comparison = stage.election.comparisons.find((each) => each.node === node && each.isCurrent);
        const compared = [...own('vote-adopted'), ...own('vote-kept')].find(
          ({ event }) => event === comparison?.event,
        )?.note;
        const isCompared =
          comparison === undefined ||
          (comparison.mine.zxid === zxidText(compared!.mine.zxid) &&
            comparison.theirs.zxid === zxidText(compared!.theirs.zxid) &&
            (comparison.isAdopted ? comparison.theirs : comparison.mine).candidate === candidate);

        if (vote.for !== candidate || !isCompared || (hasQuorum && vote.agree < vote.needed!)) {
          wrong.push({ seed, cursor, name, vote, candidate });
        }

        seen.votes++;
        if (comparison !== undefined) seen.comparisons++;
        if (hasQuorum) seen.quorums++;
      }
    }
  }

  expect(wrong).toEqual([]);
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(5);
});

test('every write without an answer gets one ending, which says whether its znode exists in the end', () => {
  const endings = runs().flatMap(({ seed, session, steps, find }) => {
    const { ensemble } = session.cursor;
    const leader = ensemble.servers.find(({ node }) => serverView(ensemble, node).state === 'LEADING')!;
    const requests = steps.filter(isRequestStep);
    return requests.flatMap(({ facts, sequence }) => {
      if (facts.kind !== 'abandoned' && (facts.kind !== 'reply' || facts.outcome !== 'unknown')) return [];
      const path = facts.command.split(' ')[1]!;
      const fates = requests.flatMap((step) =>
        step.sequence === sequence && step.facts.kind === 'fate' ? step.facts.fate : [],
      );
      const [fate] = fates;
      const proposal = find('broadcast').find(({ note }) => pathOf(note.txn) === path);
      const loggers = find('logged').flatMap(({ node, note }) =>
        note.zxid === proposal?.note.zxid ? `s${node + 1}` : [],
      );
      const successor = find('established').find(({ event }) => event > (proposal?.event ?? Infinity));
      const isExplained =
        fate?.is === 'kept' || fate?.is === 'dropped'
          ? fate.leader === `s${successor!.node + 1}` &&
            ('loggers' in fate ? fate.loggers.every((each) => loggers.includes(each)) : loggers.includes(fate.leader))
          : (fate?.is === 'committed') === find('committed').some(({ note }) => note.zxid === proposal?.note.zxid);

      const exists = nodeAt(ensemble.world.parts, leader.refs, path) !== null;
      return {
        seed,
        path,
        is: fate?.is,
        isRight: fates.length === 1 && isExplained && exists === (fate?.is === 'kept' || fate?.is === 'committed'),
      };
    });
  });
  expect(endings.filter(({ isRight }) => !isRight)).toEqual([]);
  expect([...new Set(endings.map(({ is }) => is))]).toEqual(
    expect.arrayContaining(['committed', 'dropped', 'kept', 'unproposed']),
  );
});
