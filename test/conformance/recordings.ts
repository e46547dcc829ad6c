// Reads and writes the recorded answers of the real server. Each subject and ensemble has one file, with one JSON
// object a line and the cases in order. Releases other than Debian's have a folder each, where a case without lines
// stands for the same answers as Debian's.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { BASE_RELEASE } from './releases.ts';
import type { Fields } from './request.ts';
import type { SetupName } from './setups.ts';

const FOLDER = join(import.meta.dirname, 'recordings');

export type Transcript = readonly string[];

function fileOf(release: string, setup: SetupName, subject: string): string {
  return join(FOLDER, release === BASE_RELEASE ? '' : release, setup, `${subject}.jsonl`);
}

function baseOf(release: string, setup: SetupName, subject: string): ReadonlyMap<string, Transcript> {
  return release === BASE_RELEASE ? new Map() : readRecordings(BASE_RELEASE, setup, subject);
}

/** Formats a transcript as text, one line for each entry. */
export function textOf(lines: readonly Fields[]): Transcript {
  return lines.map((line) => JSON.stringify(line));
}

export function readRecordings(release: string, setup: SetupName, subject: string): ReadonlyMap<string, Transcript> {
  const file = fileOf(release, setup, subject);
  const found = new Map<string, string[]>();
  if (!existsSync(file)) return found;

  let lines: string[] = [];
  for (const text of readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '')) {
    const name: unknown = JSON.parse(text).case;
    if (typeof name === 'string') found.set(name, (lines = []));
    else lines.push(text);
  }

  const base = baseOf(release, setup, subject);
  return new Map([...found].map(([name, own]) => [name, own.length > 0 ? own : (base.get(name) ?? [])]));
}

export function writeRecordings(
  release: string,
  setup: SetupName,
  subject: string,
  recorded: ReadonlyMap<string, Transcript>,
): void {
  const file = fileOf(release, setup, subject);
  mkdirSync(dirname(file), { recursive: true });
  const base = baseOf(release, setup, subject);
  const lines = [...recorded].flatMap(([name, transcript]) => [
    JSON.stringify({ case: name }),
    ...(isDeepStrictEqual(transcript, base.get(name)) ? [] : transcript),
  ]);

  writeFileSync(file, `${lines.join('\n')}\n`);
}
