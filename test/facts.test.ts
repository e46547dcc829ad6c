// Checks src/cli/list/facts.json, which lists every behavior ID as tested, modeled, or left out with a reason.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { factAreaOf, expandFactIds } from '../src/cli/list/facts-file.ts';
import { factsJson } from '../src/cli/list/facts.ts';
import { ZOO_CFG_SETTING_TEXT, SYSTEM_PROPERTY_TEXT } from '../src/text/settings.ts';
import { file, inSources, inTests, leftOut, statusOf, tested } from './generated/facts.ts';
import { bracketed, idsIn } from './support/cited-facts.ts';
import { zablab } from './support/command-line.ts';

const known = new Set(file.facts.map(({ id }) => id));

/** Whether the feature that a fact's title names exists. */
function isThere(title: string): boolean {
  const [, kind = '', name = ''] = /^(operation|error|setting|\w+:) ?([\w.]*)/.exec(title) ?? [];
  const quoted = `'${name}'`;

  // The protocol knows reconfig, but servers refuse it here, so it does not count as a feature.
  if (kind === 'operation') {
    return name !== 'reconfig' && readFileSync('src/zookeeper/server/protocol.ts', 'utf8').includes(`op: ${quoted}`);
  }

  if (kind === 'error') return code.some(([path, text]) => !path.endsWith('/protocol.ts') && text.includes(quoted));
  if (kind === 'setting') {
    return name in ZOO_CFG_SETTING_TEXT || name in SYSTEM_PROPERTY_TEXT || `zookeeper.${name}` in SYSTEM_PROPERTY_TEXT;
  }

  return kind !== '' && existsSync(`src/zookeeper/client/${kind.slice(0, -1)}-recipe.ts`);
}

/** Paths and texts of the source files of servers and clients. */
const code = ['src/zookeeper/server', 'src/zookeeper/client'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => [`${folder}/${name}`, readFileSync(`${folder}/${name}`, 'utf8')] as const),
);

describe('facts.json', () => {
  test('the number of tested facts does not drop below the recorded minimum', () => {
    expect([...known].filter((id) => tested.has(id)).length).toBeGreaterThanOrEqual(file.testedMin);
  });

  test('gives a reason for every fact that is neither tested nor modeled', () => {
    expect([...known].filter((id) => statusOf(id) === 'left-out' && !leftOut.has(id))).toEqual([]);
  });

  test('does not list an implemented operation, error, setting, or recipe as left out', () => {
    const left = file.facts.filter(({ id }) => statusOf(id) === 'left-out');
    expect(left.filter(({ title }) => isThere(title)).map(({ id, title }) => `${id}: ${title}`)).toEqual([]);
  });

  test("an implemented feature is recognized from its fact's title", () => {
    for (const title of ['operation getACL', 'error NOAUTH -102', 'setting snapCount', 'lock: acquiring']) {
      expect(isThere(title), title).toBe(true);
    }
    for (const title of ['error SYSTEMERROR -1', 'setting flushDelay', 'priority queue']) {
      expect(isThere(title), title).toBe(false);
    }
  });

  test('a statement cites only facts that exist', () => {
    const cited = file.facts.flatMap(({ statement }) => idsIn(statement));
    expect(cited.filter((id) => file.areas.some(({ area }) => area === factAreaOf(id)) && !known.has(id))).toEqual([]);
  });

  test('every ID is unique and belongs to an area', () => {
    const areas = file.areas.map(({ area }) => area);
    expect(file.facts.length).toBe(known.size);
    expect([...known].filter((id) => !areas.includes(factAreaOf(id)))).toEqual([]);
  });

  test('refers only to IDs and files that exist', () => {
    const named = [...file.modelled, ...file.leftOut].flatMap(({ ids }) => expandFactIds(ids));
    expect(named.filter((id) => !known.has(id))).toEqual([]);
    expect(file.modelled.map((entry) => entry.in).filter((path) => !existsSync(path))).toEqual([]);
  });
});

describe('fact citations', () => {
  const areas = new Set(file.areas.map(({ area }) => area));

  test('no test cites an unknown ID', () => {
    expect(inTests.filter(({ id }) => !known.has(id)).map(({ by, id }) => `${by} cites ${id}`)).toEqual([]);
  });

  test('no source file cites an unknown ID', () => {
    const strange = inSources.filter(({ id }) => areas.has(factAreaOf(id)) && !known.has(id));
    expect(strange.map(({ by, id }) => `${by} cites ${id}`)).toEqual([]);
  });

  test('lists and ranges of IDs are parsed', () => {
    expect(idsIn('see SYNC-44..47, ID-12 and SESS-30/31')).toEqual([
      'SYNC-44',
      'SYNC-45',
      'SYNC-46',
      'SYNC-47',
      'ID-12',
      'SESS-30',
      'SESS-31',
    ]);
    expect(bracketed('a name [ELEC-17, CNX-18] with (ID-01) [ZOOKEEPER-1419] and [1, 2]')).toEqual([
      'ELEC-17',
      'CNX-18',
    ]);
    expect(expandFactIds('QV-02..04 CFG-09/10')).toEqual(['QV-02', 'QV-03', 'QV-04', 'CFG-09', 'CFG-10']);
  });
});

describe('zablab facts', () => {
  test('--json prints every id once, in the documented shape', async () => {
    const { code, out } = await zablab(['facts', '--json']);
    expect(code).toBe(0);
    const { counts, facts } = factsJson.parse(JSON.parse(out));
    expect(facts).toHaveLength(known.size);
    expect(counts.tested + counts.modelled + counts['left-out']).toBe(known.size);
    expect(facts.filter(({ status, why }) => (status === 'left-out') !== (why !== null) || why === '')).toEqual([]);
  });

  test('filters by area or ID and prints a count for each status', async () => {
    expect((await zablab(['facts', 'elec'])).out).toMatch(
      /^42 behaviors: \d+ tested, \d+ modeled, \d+ left out\n\nleader election\n  ELEC-01  /,
    );
    expect((await zablab(['facts', 'RCFG-32'])).out).toMatch(
      /^1 behavior: 0 tested, 0 modeled, 1 left out\n\ndynamic reconfiguration\n  RCFG-32  left-out  .*\n\n/,
    );
  });

  test('states a single fact and names its Java method', async () => {
    expect((await zablab(['facts', 'BCAST-07'])).out).toMatch(
      /allowedToCommit.*\n\n {2}In ZooKeeper: Leader.processAck\n$/s,
    );
    expect((await zablab(['facts', 'BCAST'])).out).not.toContain('In ZooKeeper');
  });

  test('finds the facts that mention a setting or a Java method', async () => {
    expect((await zablab(['facts', 'Leader.processAck'])).out).toContain('BCAST-07');
    expect((await zablab(['facts', 'synclimit'])).out).toContain('setting syncLimit');
  });

  test('exits with 2 for an unknown area and suggests the closest match', async () => {
    expect(await zablab(['facts', 'ELC'])).toMatchObject({ code: 2, err: expect.stringContaining('"ELC"') });
    expect(await zablab(['facts', 'ELEC-77'])).toMatchObject({ code: 2, err: expect.stringContaining('ELEC-07?') });
  });
});
