// Plays a story on the Raft model.

import { BEFORE_START_MS, type Frame } from '../../../web/pages/raft/recording.ts';
import { addFrame, type ServerSample } from './frames.ts';
import { kill, openCluster, read, start, tick, write, type Cluster, type Read, type Server } from './model.ts';
import type { Story, TimedAction } from './story.ts';

const SETUP_STEP_MS = 500;

export function recordRaft(story: Story, seed: string): Frame[] {
  const cluster = openCluster(seed);
  for (let ms = 0; ms < SETUP_STEP_MS; ms++) tick(cluster);
  write(cluster, cluster.servers.at(-1)!, '7');
  for (let ms = 0; ms < SETUP_STEP_MS; ms++) tick(cluster);

  const frames: Frame[] = [];
  const reads: Read[] = [];
  // An entry stays committed after the servers that knew it have restarted.
  const committed = new Set<string>();
  for (let ms = BEFORE_START_MS; ms <= story.endMs; ms++) {
    const actions = story.actions.filter((action) => action.ms === ms);
    const isQuiet = frames.length > 0 && actions.length === 0 && cluster.messages.length === 0;
    tick(cluster);
    for (const action of actions) perform(cluster, action, reads);
    if (isQuiet && cluster.messages.length === 0 && !cluster.servers.some(hasJustSteppedDown)) continue;

    for (const { log, commit } of cluster.servers) {
      for (const [i, { term }] of log.slice(0, commit).entries()) committed.add(`${term} ${i}`);
    }
    const samples = cluster.servers.map((server) => sampleServer(server, committed));
    addFrame(frames, story, ms, samples, reads[0]?.value ?? null);
  }
  return frames;
}

/** That's the only change that neither follows nor causes a message. */
function hasJustSteppedDown({ state, clock }: Server): boolean {
  return state.role === 'follower' && state.heardAt === clock;
}

function perform(cluster: Cluster, action: TimedAction, reads: Read[]): void {
  if (action.verb === 'heal') return cluster.cuts.clear();
  if (action.verb === 'cut') return void cluster.cuts.add(action.link);

  const server = cluster.servers.find(({ name }) => name === action.server)!;
  if (action.verb === 'write') write(cluster, server, action.value);
  else if (action.verb === 'read') reads.push(read(cluster, server));
  else if (action.verb === 'kill') kill(server);
  else if (action.verb === 'start') start(cluster, server);
  else server.isPaused = action.verb === 'pause';
}

function sampleServer({ name, state, isPaused, term, log }: Server, committed: ReadonlySet<string>): ServerSample {
  return {
    name,
    role: state.role,
    peer: state.role === 'follower' ? state.leader : null,
    isPaused,
    epoch: term,
    log: log.map((entry, i) => ({
      tag: `t${entry.term}`,
      value: entry.value,
      fate: committed.has(`${entry.term} ${i}`) ? 'committed' : 'logged',
    })),
  };
}
