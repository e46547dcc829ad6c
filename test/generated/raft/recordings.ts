// The hundred runs that "Zab beside Raft" plays: five stories, with ten seeds, on two sides.

import { RUN_NUMBERS, type Frame, type PackedFrame } from '../../../web/pages/raft/recording.ts';
import { RAFT_STEPS } from '../../../web/text/raft.ts';
import { recordRaft } from './record-raft.ts';
import { recordZooKeeper } from './record-zookeeper.ts';
import { loadStory } from './story.ts';

export function raftRecordings(): string {
  // Most states recur, so a frame holds their indexes.
  const indexes = new Map<string, number>();
  const pack = ({ ms, servers }: Frame): PackedFrame => [
    ms,
    ...servers.map((server) => indexes.getOrInsert(JSON.stringify(server), indexes.size)),
  ];

  const stories = RAFT_STEPS.map(({ id }) => {
    const story = loadStory(id);
    const runs = RUN_NUMBERS.map(String).map((seed) => {
      const { startEvent, frames } = recordZooKeeper(story, seed);
      return { startEvent, zookeeper: frames.map(pack), raft: recordRaft(story, seed).map(pack) };
    });
    return `"${id}": ${JSON.stringify({ scenario: story.text, endMs: story.endMs, runs })}`;
  });

  return `{"stories": {\n${stories.join(',\n')}\n},\n"states": [\n${[...indexes.keys()].join(',\n')}\n]}\n`;
}
