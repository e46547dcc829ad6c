// Every call that a step links to a transaction, a reply, or a fault is the right one. The packets decide what's right.

import { expect, test } from 'vitest';
import { zxidText } from '../../src/base/zxid.ts';
import { earliestViolation } from '../../src/explain/run-in-slices.ts';
import { gatherEvidence, type ReplayedRun } from '../../src/explain/steps/evidence.ts';
import type { ExplanationStep } from '../../src/explain/steps/explanation.ts';
import { listFaultHits } from '../../src/explain/steps/fault-hits.ts';
import { makeRunHistory, notesOfType, recordLatestEvent } from '../../src/explain/steps/history.ts';
import { buildExplanation } from '../../src/explain/steps/select-steps.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { buildRunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import type { RequestLife } from '../../src/view/record/requests.ts';
import { errorOf } from '../../src/zookeeper/client/sequence.ts';
import '../programs/run-program.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { generateProgram } from './generated-programs.ts';
import { makePacketOracle, type WireRequest } from './packet-oracle.ts';

/** What the comparisons covered. */
type Tally = (what: string) => void;

const COVERED = [
  'refused writes',
  'unanswered writes',
  'retries',
  'requests after a crash',
  'requests in a new session',
  'lost packets',
  'steps with a transaction',
  'steps with a reply',
  'faults during a call',
];
const UNANSWERED = ['CONNECTIONLOSS', 'SESSIONEXPIRED'];

function replayProgram(seed: number): { replayed: ReplayedRun; wire: WireRequest[] } {
  const { text, lines } = generateProgram(seed);
  const run = openRun(parseScenario(text, 'test.yaml'), { traced: true });
  const history = makeRunHistory([]);
  const oracle = makePacketOracle(lines);
  const simulation = openSimulation(run, (ensemble) => {
    recordLatestEvent(history, ensemble);
    oracle.onEvent(ensemble);
  });

  advanceSimulation(simulation, { stops: () => run.monitor.checker.violations.length > 0 });

  const violation = earliestViolation(buildRunResult(run, simulation));
  if (violation === null) throw new Error(`the program of seed ${seed} keeps its rules`);

  const { ghost } = run.monitor.checker.state;
  const replayed = {
    violation,
    history,
    ensemble: run.ensemble,
    ghost,
    needed: [],
    unneeded: [],
    scriptLines: new Map(),
  };

  return { replayed, wire: oracle.requests };
}

function findOnWire(wire: readonly WireRequest[], { sent }: RequestLife): WireRequest | undefined {
  return sent && wire.find(({ session, xid }) => session === sent.note.session && xid === sent.note.xid);
}

function listRecordFlaws({ history }: ReplayedRun, wire: readonly WireRequest[], count: Tally): string[] {
  return wire.flatMap((truth) => {
    const [life, other] = history.requests.all.filter((each) => findOnWire(wire, each) === truth);
    if (life === undefined || other !== undefined) return `line ${truth.line} isn't recorded once`;

    const { origin, proposal, reply } = life;
    const answer = reply !== undefined && reply.note.zxid >= 0 ? `${reply.event} ${errorOf(reply.note)}` : undefined;

    // A leader can go down between its proposal and the first packet.
    const zxid = truth.zxid === undefined && truth.reply === undefined ? undefined : proposal?.note.zxid;
    const recorded = [origin?.by === 'program' && origin.place?.line, zxid, answer, life.drop !== undefined];
    const actual = [
      truth.line,
      truth.zxid,
      truth.reply && `${truth.reply.event} ${truth.reply.error}`,
      truth.lostTo !== undefined,
    ];

    const earlier = wire.slice(0, wire.indexOf(truth)).filter(({ node }) => node === truth.node);
    count('requests');
    if (truth.zxid !== undefined && truth.reply?.error !== 'OK') {
      count(truth.reply === undefined ? 'unanswered writes' : 'refused writes');
    }

    if (earlier.some(({ line }) => line === truth.line)) count('retries');
    if (earlier.some(({ session }) => session !== truth.session)) count('requests in a new session');
    if (
      notesOfType(history, 'node-down').some(({ node, event }) => node === truth.node && event < life.invoked.event)
    ) {
      count('requests after a crash');
    }

    return String(recorded) === String(actual)
      ? []
      : `recorded ${String(recorded)}, but the packets say ${String(actual)}`;
  });
}

function isRightCall(
  { node, place, zxids: [zxid], title, text, event }: ExplanationStep,
  wire: readonly WireRequest[],
  count: Tally,
) {
  const own = wire.filter((each) => each.node === node && each.line === place?.line);
  const result = /→ (\S+)/.exec(title)?.[1];
  const error = result !== undefined && /^[A-Z]+$/.test(result) ? result : 'OK';
  const isUnanswered = result === undefined || UNANSWERED.includes(error);
  const endsSo = ({ reply }: WireRequest): boolean => reply?.error === error || (isUnanswered && reply === undefined);

  if (zxid !== undefined) {
    count('steps with a transaction');
    const named = /It commits as (\d+\.\d+)/.exec(text)?.[1] ?? zxidText(zxid);
    return named === zxidText(zxid) && own.some((each) => each.zxid === zxid && endsSo(each));
  }

  if (isUnanswered) return true;

  count('steps with a reply');
  // A write that succeeded must name its transaction.
  const isToldThen = (each: WireRequest): boolean => each.reply?.event === event || each.handledIn.includes(event);
  return own.some((each) => isToldThen(each) && endsSo(each) && (error !== 'OK' || each.zxid === undefined));
}

/** A queued request isn't on the wire, so this counts the process's calls and replies instead. */
function isRightWait({ history }: ReplayedRun, { node, event, place }: ExplanationStep): boolean {
  const started = notesOfType(history, 'node-up').findLast((each) => each.node === node && each.event < event)!.event;
  const calls = notesOfType(history, 'program-requested').filter(
    (each) => each.node === node && each.event >= started && each.event <= event,
  );
  const answered = notesOfType(history, 'client-returned').flatMap((each) =>
    each.event < event ? each.note.call : [],
  );
  return calls.some(({ note }) => note.place?.line === place?.line && !answered.includes(note.call));
}

function listStepFlaws(replayed: ReplayedRun, wire: readonly WireRequest[], count: Tally): string[] {
  const wrong = buildExplanation(replayed, null).steps.filter((step) => {
    if (step.place === null || step.kind === 'violation') return false;
    if (step.kind === 'request') return !isRightCall(step, wire, count);

    count('faults during a call');
    return !isRightWait(replayed, step);
  });
  return wrong.map(({ title, text }) => `${title}. ${text}`);
}

function listHitFlaws(replayed: ReplayedRun, wire: readonly WireRequest[], count: Tally): string[] {
  return listFaultHits(gatherEvidence(replayed)).flatMap(({ call, fault }) => {
    const lostTo = call.kind === 'request' ? findOnWire(wire, call.request)?.lostTo : undefined;
    // A crash or a pause also hits whatever its process did last.
    if (lostTo === undefined || String(fault.nodes) === String(call.node)) return [];

    count('lost packets');
    return fault.events.includes(lostTo) ? [] : `line ${call.place?.line} wasn't lost to: ${fault.clause}`;
  });
}

const FIRST_SEEDS = sampleOf([1, 201, 401, 601, 801], 1);

test.for(FIRST_SEEDS)('the record and the steps agree with the packets, from seed %i', (first) => {
  const counts: Record<string, number> = {};
  const count: Tally = (what) => void (counts[what] = (counts[what] ?? 0) + 1);

  const flaws = Array.from({ length: repeats(200, 20) }, (_, i) => first + i).flatMap((seed) => {
    const { replayed, wire } = replayProgram(seed);
    return [listRecordFlaws, listStepFlaws, listHitFlaws]
      .flatMap((list) => list(replayed, wire, count))
      .map((flaw) => `${seed}: ${flaw}`);
  });

  expect(flaws).toEqual([]);
  expect(COVERED.filter((each) => !(each in counts))).toEqual([]);
});
