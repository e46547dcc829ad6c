// Edits that 0.5.0 kept in a browser tab still open.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { resolveLinkedName } from '../../src/scenario/former/linked-texts.ts';
import { embedPrograms, readProgramFiles } from '../../src/scenario/programs/embed.ts';
import { applyFileDrafts } from '../../web/store/file-drafts.ts';

const read = (file: string): string =>
  readFileSync(`scenarios/${file.replace(/^[^.]+/, (name) => resolveLinkedName(`apps/${name}`, '0.5.0'))}`, 'utf8');
const drafts: Record<string, string> = JSON.parse(readFileSync('test/kept/program-drafts-0.5.0.json', 'utf8'));

test.each(['configuration', 'lock', 'master-failover', 'service-registry', 'shard-assignment'])(
  'a draft of %s is kept',
  (name) => {
    const scenario = embedPrograms(read(`${name}.yaml`), name, read);
    const { text, rest } = applyFileDrafts(scenario, drafts);
    expect(readProgramFiles(text)[`${name}.ts`]).toBe(`import { own } from 'zablab';\n// My ${name}\n`);
    expect(Object.keys(rest)).toHaveLength(4);
    expect(applyFileDrafts(scenario, rest).text).toBe(scenario);
    const withHelpers = readProgramFiles(applyFileDrafts(scenario, { 'session.ts 1': '// Mine\n' }).text);
    expect(withHelpers).toMatchObject({
      'session.ts': '// Mine\n',
      [`${name}.ts`]: expect.stringContaining('./session.ts'),
    });
  },
);
