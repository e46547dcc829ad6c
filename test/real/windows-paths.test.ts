import { expect, test } from 'vitest';
import { firstClassPathEntry } from '../../src/cli/serve/real-flags.ts';
import { makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import { formatZooCfg } from '../../src/real-server/settings.ts';

test("a class path is split at the platform's separator, not at a drive letter", () => {
  expect(firstClassPathEntry(String.raw`C:\zk\lib\*;D:\slf4j.jar`, ';')).toBe(String.raw`C:\zk\lib`);
  expect(firstClassPathEntry('/zk/lib/*:/slf4j.jar', ':')).toBe('/zk/lib');
});

test('backslashes and accents in dataDir are escaped for Java', () => {
  expect(formatZooCfg(makeEnsembleSpec({}), String.raw`C:\Users\René\tmp`, 1, [])).toContain(
    'dataDir=C:\\\\Users\\\\Ren\\u00e9\\\\tmp',
  );
});
