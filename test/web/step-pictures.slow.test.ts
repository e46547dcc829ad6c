// The picture of a bug's step shows what its title says.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseZxid } from '../../src/base/zxid.ts';
import type { ServerViewModel } from '../../src/view/stage/nodes.ts';
import { withTitle } from '../../web/pages/hunt/retitle.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { sampleWhere } from '../support/sample.ts';
import { scenarioText } from './moment.ts';

const SAMPLE = [
  'zookeeper-1496',
  'zookeeper-4643',
  'zookeeper-2845',
  'drain-after-fast-forward',
  'joiner-round-ignored',
];
const BUGS = readdirSync('scenarios/bugs').map((file) => file.replace('.yaml', ''));

const isFrom = (zxid: string | null, least: string): boolean => (parseZxid(zxid ?? '') ?? -1) >= parseZxid(least)!;

/** A title's first group names servers, and each of them has to look like this. */
const CLAIMS: readonly (readonly [
  RegExp,
  (server: ServerViewModel, detail: string, atEnd: ServerViewModel) => boolean,
])[] = [
  [/^((?:s\d+,? (?:and )?)+)(?:is|are) killed/, ({ role }) => role === 'down'],
  [/^((?:s\d+,? (?:and )?)+)loses? power/, ({ role }) => role === 'off'],
  [/^(s\d+) .*, and then (?:is killed|loses power|shuts down)/, ({ role }) => role === 'down' || role === 'off'],
  [/^((?:s\d+,? (?:and )?)+)(?:is|are) paused/, ({ paused }) => paused],
  // No picture is later than the violation, which can come between a commit and its effect.
  [
    /^(s\d+) commits (\d+\.\d+),/,
    ({ zxid }, committed, atEnd) => isFrom(zxid, committed) || (atEnd.serving && atEnd.zxid === zxid),
  ],
  [/^(s\d+) truncates (\d+\.\d+)/, ({ logged }, truncated) => !isFrom(logged, truncated)],
  [/^(s\d+) (?:wins the election|becomes the leader)/, ({ role }) => role === 'leading'],
  [
    /^(s\d+) (?:leaves its (?:leader|role)|steps down|stops following)/,
    ({ role }) => role !== 'leading' && role !== 'following',
  ],
  [/(s\d+) joins epoch (\d+)/, ({ epoch }, joined) => epoch === Number(joined)],
];

test.for(sampleWhere(BUGS, (bug) => SAMPLE.includes(bug)))('%s', { tags: ['release'] }, (bug) => {
  const { explanation, stages = [] } = explainFile(scenarioText(`bugs/${bug}`)) ?? {};

  const wrong = (explanation?.steps ?? []).filter(({ title, kind }, i) =>
    CLAIMS.some(([pattern, holds]) => {
      const [, subjects = '', detail = ''] = (kind === 'violation' ? null : pattern.exec(title)) ?? [];
      const names = subjects.split(/[, ]+/);
      return stages[i]!.servers.some(
        (server, k) => names.includes(server.name) && !holds(server, detail, stages.at(-1)!.servers[k]!),
      );
    }),
  );
  expect(wrong.map(({ title }) => title)).toEqual([]);
});

test('a counterexample takes its plain title, even in place of a name of several lines', () => {
  expect(withTitle('name: I-LOSS violated,\n  3.4.6\nseed: 1\n', '"$&" was lost')).toBe(
    'name: "\\"$&\\" was lost"\nseed: 1\n',
  );
});
