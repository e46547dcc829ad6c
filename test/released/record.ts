// Replaces the kept answers with those of a released checkout, which is this one unless an argument names another.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listOutdatedMeasurements } from '../generated/measurements.ts';
import { findKeptResultsFile } from './breaks.ts';
import { COMMAND_LINES, runCommandLine } from './command-lines.ts';

const checkout = process.argv[2] ?? '.';
const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));

const outdated = checkout === '.' ? listOutdatedMeasurements(version) : [];
if (outdated.length > 0) {
  console.error(`These files weren't measured with ${version}:\n  ${outdated.join('\n  ')}`);
  console.error('Follow the release checklist in docs/contributing.md.');
  process.exit(1);
}

const results = [];
for (const line of COMMAND_LINES) results.push(await runCommandLine(checkout, line));
const previous = findKeptResultsFile();
writeFileSync(`test/kept/commands-${version}.json`, `${JSON.stringify(results, null, 1)}\n`, { flag: 'wx' });
rmSync(previous);
