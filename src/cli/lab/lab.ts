/** `zablab lab`: course labs in which students implement a part of ZooKeeper. */

import { basename, dirname } from 'node:path';
import { LABS } from '../../lab/labs.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { printResult, type OutputFlags } from '../io/printer.ts';
import { formatTable, type Terminal } from '../io/terminal.ts';
import { requireLab } from './lab-directory.ts';
import { startLab } from './start.ts';

export function labListCommand(flags: OutputFlags, terminal: Terminal): ExitCode {
  const labs = LABS.map(({ id, number, title }) => ({ number, id, title }));
  const answer =
    flags.quiet === true
      ? labs.map(({ id }) => `${id}\n`).join('')
      : formatTable(labs.map(({ id, number, title }) => [String(number), id, title]));
  printResult(terminal, flags, { json: { formatVersion: 1, labs }, answer });
  return EXIT_CODE.ok;
}

export interface LabStartFlags extends OutputFlags {
  readonly secret?: string;
  readonly bugs?: string;
  readonly language?: string;
}

export async function labStartCommand(
  id: string,
  folder: string | undefined,
  flags: LabStartFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const lab = requireLab(id, 'lab start');
  const made = await startLab(lab, folder ?? lab.id, flags, terminal);
  printResult(terminal, flags, {
    json: { formatVersion: 1, lab: lab.id, directory: dirname(made), file: made },
    answer: `Created ${dirname(made)}.\n`,
    rest: `Read README.md there, run \`npm install\` once, then edit ${basename(made)} and run \`npm test\`.\n`,
  });
  return EXIT_CODE.ok;
}
