// Plays a story's scenario on the simulator. Roles and commits come from src/view, as the workbench's do.

import { notesOf, type EventNote } from '../../../src/actions/note.ts';
import { assert } from '../../../src/base/assert.ts';
import { peek } from '../../../src/base/parts.ts';
import { zxidText } from '../../../src/base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../../src/ensemble/ensemble.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { advanceSimulation, nextEventTime, openSimulation } from '../../../src/simulation/simulation.ts';
import { makeProcessHistory, recordProcesses, roleAt, type ProcessHistory } from '../../../src/view/facts/processes.ts';
import { readServerLog } from '../../../src/view/facts/server-log.ts';
import {
  committedUpTo,
  isCommitted,
  makeCommitRecord,
  recordCommits,
  type CommitRecord,
} from '../../../src/view/record/commits.ts';
import { BEFORE_START_MS, type Frame } from '../../../web/pages/raft/recording.ts';
import { addFrame, type ServerSample } from './frames.ts';
import type { Story } from './story.ts';

/** Most of the setup's last wait, after which every server has the 7. */
const SETTLE_US = 400_000;

export interface ZooKeeperRun {
  /** The last event before the first fault. */
  readonly startEvent: number;
  readonly frames: Frame[];
  /** The clients' replies and the script's actions, on the story's clock. */
  readonly notes: { readonly ms: number; readonly note: EventNote }[];
}

interface History {
  readonly processes: ProcessHistory;
  readonly commits: CommitRecord;
}

export function recordZooKeeper(story: Story, seed: string): ZooKeeperRun {
  const history = { processes: makeProcessHistory(), commits: makeCommitRecord() };
  const heard: { at: number; note: EventNote }[] = [];
  const simulation = openSimulation(openRun(parseScenario(story.text, 'story.yaml'), { seed }), (ensemble) => {
    recordProcesses(history.processes, ensemble);
    recordCommits(history.commits, ensemble);
    const { record } = ensemble.world;
    for (const note of notesOf(record)) {
      if (note.type === 'client-returned' || note.type === 'acted') heard.push({ at: record.at, note });
    }
  });

  const { ensemble } = simulation;
  const frames: Frame[] = [];
  const capture = (ms: number): void => {
    const samples = ensemble.servers.map((server, i) =>
      sampleServer(ensemble, server, history, frames.at(-1)?.servers[i]),
    );
    addFrame(frames, story, ms, samples, heard.map(({ note }) => valueRead(note)).find(Boolean) ?? null);
  };

  advanceSimulation(simulation, { stops: () => history.commits.txns.length > 0 });
  advanceSimulation(simulation, { until: ensemble.world.now + SETTLE_US });
  capture(BEFORE_START_MS);
  heard.length = 0;

  advanceSimulation(simulation, { stops: () => heard.some(({ note }) => note.type === 'acted' && note.role !== null) });
  const { now: startUs, events } = ensemble.world;
  const toMs = (at: number): number => Math.ceil((at - startUs) / 1000);
  for (let ms = 0; ms <= story.endMs; ms = toMs(nextEventTime(simulation))) {
    advanceSimulation(simulation, { until: startUs + ms * 1000 });
    capture(ms);
  }

  const notes = heard.map(({ at, note }) => ({ ms: toMs(at), note }));
  return { startEvent: events - 1, frames, notes };
}

function valueRead(note: EventNote): string | null {
  if (note.type !== 'client-returned' || note.operation.op !== 'getData') return null;
  return note.result !== null && 'data' in note.result ? String(note.result.data) : note.error;
}

function sampleServer(
  ensemble: Ensemble,
  { name, node, refs }: ServerHandle,
  history: History,
  before: ServerSample | undefined,
): ServerSample {
  const { parts, events } = ensemble.world;
  const { view, runs } = readServerLog(ensemble, node, []);
  const role = roleAt(history.processes, node, events);
  assert(role !== 'client' && role !== 'observer', 'a story has only voting servers');

  const vote = role === 'looking' ? peek(parts, refs.election).proposal : peek(parts, refs.peer).currentVote;
  const hasPeer = role === 'follower' || (role === 'looking' && view.power === 'up');
  const peer = ensemble.servers.find(({ sid }) => hasPeer && sid === vote?.leader);

  // ZooKeeper is FOLLOWING as soon as the vote is over, even if it never reaches the winner.
  const isJoining = role === 'follower' && !view.serving && before?.role !== 'follower';

  const committed = committedUpTo(history, events);
  return {
    name,
    role: isJoining ? 'joining' : role,
    peer: peer?.name ?? null,
    isPaused: view.paused,
    epoch: view.currentEpoch,
    log: runs
      .flatMap(({ txns }) => txns)
      .map(({ zxid, body }) => {
        assert('data' in body, 'local sessions leave only writes in the log');
        const fate = isCommitted(committed, zxid) ? 'committed' : 'logged';
        return { tag: zxidText(zxid), value: String(body.data), fate };
      }),
  };
}
