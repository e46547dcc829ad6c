/** Unpacks a story's recorded runs. */
import { assert } from '../../../src/base/assert.ts';
import { RAFT_ROLES, type StoryId } from '../../text/raft.ts';
import { FATES, type Frame, type Recording, type ServerState } from './recording.ts';
import packed from './runs.generated.json' with { type: 'json' };

const STATES = packed.states.map((state): ServerState => ({
  ...state,
  role: oneOf(RAFT_ROLES, state.role),
  log: state.log.map((entry) => ({ ...entry, fate: oneOf(FATES, entry.fate) })),
}));

export function loadRecording(id: StoryId): Recording {
  const story = packed.stories[id];
  const runs = story.runs.map(({ startEvent, zookeeper, raft }) => ({
    startEvent,
    zookeeper: zookeeper.map(unpackFrame),
    raft: raft.map(unpackFrame),
  }));
  return { ...story, runs };
}

function unpackFrame([ms, ...indexes]: readonly number[]): Frame {
  const servers = indexes.map((index) => STATES[index]);
  assert(ms !== undefined && servers.every((server) => server !== undefined), 'a frame has a time and known states');
  return { ms, servers };
}

function oneOf<Word extends string>(words: readonly Word[], text: string): Word {
  const word = words.find((each) => each === text);
  assert(word !== undefined, `a recording has the unknown word "${text}"`);
  return word;
}
