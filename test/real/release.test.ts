// Which jars `--jar` selects, which release they are, and how unusable ones are recognized.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { resolveClassPath } from '../../src/cli/serve/real-flags.ts';
import { findQueuePollOffsets, findReturnOffsets } from '../../src/real-server/bytecode.ts';
import { configureLogging } from '../../src/real-server/logging.ts';
import { findClassPathError, parseVersionOutput } from '../../src/real-server/release.ts';
import { newFolder } from '../support/folder.ts';
import { expectTexts, refusalOf } from '../support/messages.ts';

test('--jar takes a directory of jars, a release with a lib directory, or a class path', () => {
  const folder = newFolder();
  const lib = join(folder, 'lib');
  expect(() => resolveClassPath(folder)).toThrow('there are no jars');
  expect(() => resolveClassPath('')).toThrow('the value is empty');
  mkdirSync(lib);
  writeFileSync(join(lib, 'zookeeper.jar'), '');
  for (const jar of [folder, lib, join(lib, '*')]) expect(resolveClassPath(jar)).toBe(join(lib, '*'));
  expect(resolveClassPath(`${lib}${delimiter}other.jar`)).toBe(`${lib}${delimiter}other.jar`);
});

test.for([
  ['3.6.3\n', '3.6.3', '3.6.3'],
  ['Picked up JAVA_TOOL_OPTIONS: -Xss1m\n3.9.4\n', '3.9.4', '3.9.4'],
  ['3.7.99\n', '3.7.99', '3.7.2'],
  ['3.10.0\n', '3.10.0', '3.10.0'],
  ['3.11.0-SNAPSHOT\n', '3.11.0-SNAPSHOT', 'master'],
])('the version %j is read', ([output = '', version, preset]) => {
  expect(parseVersionOutput(output, 'lib/*')).toEqual({ version, preset });
});

test('unsupported releases and incomplete class paths are refused with the cause', async () => {
  const refused = (output: string): Promise<string> => refusalOf(() => parseVersionOutput(output, 'lib/*'));
  const logged = (log: string): string => findClassPathError(log)?.message ?? 'accepted';
  await expectTexts('cli/confirm-jars.txt', {
    '3.4.14': await refused('3.4.14\n'),
    '3.5.10': await refused('3.5.10\n'),
    '4.0.0': await refused('4.0.0\n'),
    'no ZooKeeper': await refused('Caused by: java.lang.ClassNotFoundException: org.apache.zookeeper.Version\n'),
    'a missing dependency': logged(
      'Exception in thread "main" java.lang.NoClassDefFoundError: com/codahale/metrics/Reservoir\n',
    ),
    'jars of two releases': logged("java.lang.NoSuchMethodError: 'void org.apache.jute.Record.write()'\n"),
    'no logger': logged('SLF4J: Defaulting to no-operation (NOP) logger implementation\n'),
    'a server that refuses its disk': logged('java.io.IOException: No snapshot found, but there are log entries.\n'),
  });
});

test('log4j 1, log4j 2, and Logback each get a configuration', () => {
  const files = configureLogging(newFolder()).flatMap(
    (option) => /^-D(log[\w.]+)=(file:.+)/.exec(option)?.slice(1) ?? [],
  );
  expect(files.filter((_, i) => i % 2 === 0)).toEqual([
    'log4j.configuration',
    'log4j2.configurationFile',
    'logback.configurationFile',
  ]);
  for (const url of files.filter((_, i) => i % 2 === 1)) {
    expect(readFileSync(fileURLToPath(url), 'utf8')).toContain('%m%n');
  }
});

test("a method's returns are found, although it ends with a throw and has operands that look like returns", () => {
  const code = [
    '10 b1', // 0: bipush
    'aa 00 000000b1 00000001 00000002 000000b0 000000ac', // 2: tableswitch
    'b0', // 24: areturn
    'ab 0000 000000b1 00000001 000000b1 000000b1', // 25: lookupswitch
    'c4 84 00b1 00b1', // 44: wide iinc
    'b2 0001 b6 00b1 c0 0002', // 50: a poll
    'b1', // 59: return
    'bf', // 60: athrow
  ];
  const bytes = Buffer.from(code.join('').replaceAll(' ', ''), 'hex');
  expect(findReturnOffsets(bytes)).toEqual([24, 59]);
  expect(findQueuePollOffsets(bytes)).toEqual([50]);
});
