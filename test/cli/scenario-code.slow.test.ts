// A scenario's code runs however the YAML is laid out, and its errors name a line of the scenario's file.

import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode } from '../support/node-process.ts';

const RULE = 'export const followerFsyncsBeforeAck = false;';
const LAYOUTS: Readonly<Record<string, (name: string) => string>> = {
  indented: (name) => `  mutations: ${name}\n  code:\n    ${name}: "${RULE}"\n  script: [until: all serving]\n`,
  quoted: (name) => `mutations: ${name}\n'code': { ${name}: "${RULE}" }\nscript: [until: all serving]\n`,
  json: (name) => JSON.stringify({ mutations: name, code: { [name]: RULE }, script: [{ until: 'all serving' }] }),
};

async function run(text: string) {
  const file = join(newFolder(), 'own.yaml');
  writeFileSync(file, text);
  const { code, out, err } = await zablab(['run', file]);
  return { code, out, err: err.replaceAll(file, 'own.yaml') };
}

test.for(Object.keys(LAYOUTS))('the code of a scenario runs if it is %s', async (name) => {
  expect(await run(LAYOUTS[name]!(name))).toMatchObject({
    code: 0,
    out: expect.stringContaining(`bug ${name}@`),
    err: '',
  });
});

test.for([
  [
    '|\n    // Mine\n    export const commits = () => { throw new Error("boom"); };',
    'own.yaml:7:5: `commits` threw an error: boom',
  ],
  ['|\n\n\n    export const commits = (;', 'own.yaml:8:5: syntax error'],
  ['"// Mine\\nexport const commits = () => { throw 1; };"', 'own.yaml:5:9: `commits` threw'],
  [`|\n    ${RULE}\n    export const helper = 1;`, 'warning: own.yaml:7:5: "helper" is ignored'],
] as const)('a problem in the code %j is reported at its line of the scenario', async ([code, message]) => {
  expect(
    (await run(`mutations: mine\nclients: [ann]\nscript: [ann: create /a]\ncode:\n  mine: ${code}\n`)).err,
  ).toContain(message);
});

test.for([
  ['run --seeds 1..2 --jobs 1', 'own.yaml:5:5: `commits` threw'],
  ['hunt --runs 1 --jobs 1', 'scenario:5:5: `commits` threw'],
] as const)(
  '`%s` reports an error in a worker at its line of the scenario',
  { tags: ['release'] },
  ([line, message]) => {
    const text =
      'mutations: mine\nscript: [until: all serving, ann: create /a]\ncode:\n  mine: |\n    export const commits = () => { throw new Error("boom"); };\nclients: [ann]\n';
    const cwd = newFolder();
    writeFileSync(join(cwd, 'own.yaml'), text);
    const argv = [resolve('src/cli/zablab.mjs'), ...line.split(' '), 'own.yaml'];

    // Several runs exit with 3 if any of them throws, even in the scenario's own code.
    expect(runNode(argv, { cwd, expectsCrash: line.startsWith('run') }).stdout).toContain(message);
  },
);
