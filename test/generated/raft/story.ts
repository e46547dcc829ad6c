// A story is a scenario whose script both sides play. This reads the few verbs that Raft has too, and refuses any other.

import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { assert } from '../../../src/base/assert.ts';
import { SERVER_NAMES } from '../../../web/pages/raft/recording.ts';
import type { StoryId } from '../../../web/text/raft.ts';
import { linkOf } from './model.ts';

const SERVER_VERBS = ['kill', 'start', 'pause', 'resume'] as const;

/** Every script begins with these lines. The clock starts after them. */
const SETUP = [
  { until: 'all serving' },
  { until: 'alice is connected' },
  { alice: 'create /note 7' },
  { wait: '500ms' },
];

type Action =
  | { readonly verb: (typeof SERVER_VERBS)[number] | 'read'; readonly server: string }
  | { readonly verb: 'write'; readonly server: string; readonly value: string }
  | { readonly verb: 'cut'; readonly link: string }
  | { readonly verb: 'heal' };

export type TimedAction = Action & { readonly ms: number };

export interface Story {
  readonly text: string;
  readonly actions: readonly TimedAction[];
  readonly endMs: number;
}

type Line = Record<string, unknown>;
type Client = Record<'name' | 'servers', string>;

export function loadStory(id: StoryId): Story {
  return parseStory(readFileSync(new URL(`stories/${id}.yaml`, import.meta.url), 'utf8'));
}

export function parseStory(text: string): Story {
  const { clients, script } = parse(text) as { clients: Client[]; script: Line[] };
  assert(JSON.stringify(script.slice(0, SETUP.length)) === JSON.stringify(SETUP), 'a story begins with the setup');

  const actions: TimedAction[] = [];
  let ms = 0;
  for (const line of script.slice(SETUP.length)) {
    const [, waitMs] = /^(\d+)ms$/.exec(String(line['wait'])) ?? [];
    if (waitMs === undefined) actions.push(...readActions(line, clients).map((action) => ({ ...action, ms })));
    else ms += Number(waitMs);
  }
  return { text, actions, endMs: ms };
}

function readActions(line: Line, clients: readonly Client[]): Action[] {
  const refusal = `Raft can't play ${JSON.stringify(line)}`;
  const [key, argument] = Object.entries(line)[0]!;
  const client = clients.find(({ name }) => name === key);

  // A line that waited for its reply would take the two sides off one clock.
  const hasReply = client !== undefined || key === 'open';
  assert(hasReply ? line['async'] === true : Object.keys(line).length === 1, refusal);

  // A role could mean another server on each side.
  const checkName = (name: string): string => {
    assert(SERVER_NAMES.includes(name), refusal);
    return name;
  };

  const targets = [argument].flat().map(String);
  const verb = SERVER_VERBS.find((each) => each === key);
  if (verb !== undefined) return targets.map((name) => ({ verb, server: checkName(name) }));
  if (key === 'heal' && argument === 'all') return [{ verb: 'heal' }];
  if (key === 'cut') {
    const links = targets.map((link) => link.split(' <> ').map(checkName));
    return links.map(([a, b]) => ({ verb: 'cut', link: linkOf(a!, b!) }));
  }

  // Raft has no session to open, and ReadIndex does the job of `sync`.
  if (key === 'open') return [];
  assert(client !== undefined, refusal);
  if (argument === 'sync /note') return [];
  if (argument === 'get /note') return [{ verb: 'read', server: checkName(client.servers) }];

  const [, value] = /^set \/note (\d)$/.exec(String(argument)) ?? [];
  assert(value !== undefined, refusal);
  return [{ verb: 'write', server: checkName(client.servers), value }];
}
