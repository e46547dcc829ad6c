import { expect, test } from 'vitest';
import { listJson } from '../../../src/cli/list/list-json.ts';
import { releasesJson } from '../../../src/cli/operate/releases-json.ts';
import { zablab } from '../../support/command-line.ts';

const MARK = '(seen only in the model)';

async function unwrapped(command: string, stdin = ''): Promise<string> {
  return (await zablab(command.split(' '), { stdin })).out.replace(/\s+/g, ' ');
}

const { defects } = releasesJson.parse(JSON.parse(await unwrapped('releases --json')));
const modelOnly = defects.filter(({ evidence }) => evidence.kind === 'model').map(({ id }) => id);

test.each(['releases 3.9.5', 'releases 3.4.14 3.9.4', 'list presets --level detail'])(
  '%s marks exactly the bugs that only the model has shown',
  async (command) => {
    const out = (await unwrapped(command)).replaceAll(': Seen only in the model', ` ${MARK}`);
    const named = defects.map(({ id }) => id).filter((id) => out.includes(id));
    expect(named).not.toEqual([]);
    expect(named.filter((id) => out.includes(`${id} ${MARK}`) !== modelOnly.includes(id))).toEqual([]);
  },
);

test('list bugs marks them in text and JSON, but not the bugs invented for teaching', async () => {
  const { mutations = [] } = listJson.parse(JSON.parse(await unwrapped('list bugs --json')));
  const marked = mutations.filter((bug) => bug.modelOnly);
  expect(marked.map(({ id }) => id)).toEqual(expect.arrayContaining(modelOnly));
  expect(marked.filter(({ versions }) => versions === '')).toEqual([]);
  expect((await unwrapped('list bugs')).split(MARK)).toHaveLength(marked.length + 1);
});

test('an explanation says so only for such a bug', async () => {
  expect(await unwrapped('explain sequence-number-sticks')).toContain(
    'sequence-number-sticks has been seen only in the model.',
  );
  expect(await unwrapped('explain ZOOKEEPER-4643')).not.toContain('only in the model');
});

test("a run that hits one doesn't call it a known bug", async () => {
  const scenario = `name: Sequence limit
clients: [alice]
script:
  - until: all serving
  - alice: create /q
  - set-counter: { path: /q, sequence: 2147483647 }
  - repeat: 2
    do: { alice: create -s /q/n- }
`;
  const out = await unwrapped('run - --preset 3.9.4 --quiet', scenario);
  expect(out).toContain(MARK);
  expect(out).not.toContain('known bug');
});
