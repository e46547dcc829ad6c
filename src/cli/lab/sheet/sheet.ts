/** `zablab lab sheet`: writes printable problem sheets, their key, and quiz pools. */

import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { formatCount, pluralize } from '../../../base/english.ts';
import { compareText, escapeControlChars } from '../../../base/text.ts';
import { LOCAL_WEB_UI_URL } from '../../../library/errors.ts';
import { findKind } from '../../../practice/kinds.ts';
import { parseSeedRange } from '../../../scenario/experiment-keys.ts';
import { InputError } from '../../../scenario/input-error.ts';
import { EXIT_CODE, type ExitCode } from '../../io/exit-code.ts';
import { printResult, type OutputFlags } from '../../io/printer.ts';
import { wholeFileLocation } from '../../io/scenario-input.ts';
import type { Terminal } from '../../io/terminal.ts';
import { drawSvg } from './figure.ts';
import { KEY_FILE, readSheetSecret, writeSheetFolder, type SheetFile } from './folder.ts';
import { writeMoodleXml } from './moodle.ts';
import { writeKey, writeSheet } from './pages.ts';
import { buildPool } from './pool.ts';
import { writeQtiZip } from './qti.ts';
import { listDistinct, setQuestions, type Question } from './questions.ts';

export interface LabSheetFlags extends OutputFlags {
  readonly seeds?: string;
  readonly secret?: string;
  readonly public?: boolean;
  readonly out?: string;
}

const VARIANTS_MAX = 1000;
const SECRET_BYTES = 10;

export async function labSheetCommand(
  sources: readonly string[],
  flags: LabSheetFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const { out = 'sheet' } = flags;
  const secret = chooseSecret(flags, out);
  const seeds = listSeeds(flags.seeds ?? '1..30');
  const questions = await setQuestions({ sources, seeds, secret }, terminal);
  const site = process.env['ZABLAB_PAGE'] || null;

  const files = buildFiles(questions, seeds, site, secret);
  const problems = questions.map((question) => identifyProblem(question, out));
  writeSheetFolder(out, { secret, problems, files }, terminal);

  const paths = files.map(({ name }) => join(out, name));
  const advice = [
    ...questions.flatMap((question) => describeRepeats(question) ?? []),
    ...describeOtherFigures(join(out, 'figures'), paths),
    ...(site === null ? ["The pools' feedback has no links. To add them, set ZABLAB_PAGE to your site's URL."] : []),
  ];

  printResult(terminal, flags, {
    json: { formatVersion: 1, directory: out, files: paths },
    answer: `Wrote ${pluralize(seeds.length, 'variant')} of ${pluralize(questions.length, 'problem')} to ${escapeControlChars(out)}.\n`,
    rest: [
      'Print sheet.html for the students. key.html, moodle.xml, and qti.zip have the answers.',
      ...advice.map((line) => escapeControlChars(line)),
      '',
    ].join('\n'),
  });
  return EXIT_CODE.ok;
}

/** Returns an empty secret for a public sheet, whose variants are Practice's problems. */
function chooseSecret({ secret, public: isPublic = false }: LabSheetFlags, out: string): string {
  if (secret === '') throw new InputError(wholeFileLocation('--secret'), 'is empty, so it would hide nothing.');
  if (isPublic && secret !== undefined) {
    throw new InputError(wholeFileLocation('--public'), "can't be combined with --secret. Remove one of them.");
  }

  if (isPublic) return '';
  return secret ?? readSheetSecret(out) ?? randomBytes(SECRET_BYTES).toString('hex');
}

/** Returns a name that doesn't depend on where the command runs, or on edits to the problem's file. */
function identifyProblem({ source, title }: Question, out: string): string {
  if (source === '-') return title;
  return findKind(source) ?? relative(out, source);
}

function listSeeds(text: string): number[] {
  const range = parseSeedRange(text);
  if (range === null) {
    throw new InputError(
      wholeFileLocation('--seeds'),
      `must be a range from low to high, but got "${text}". For 30 variants, write --seeds 1..30.`,
    );
  }

  const { first, last } = range;
  if (last - first < VARIANTS_MAX) return Array.from({ length: last - first + 1 }, (_, i) => first + i);

  throw new InputError(
    wholeFileLocation('--seeds'),
    `makes at most ${formatCount(VARIANTS_MAX)} variants at once, but got "${text}".`,
  );
}

function buildFiles(
  questions: readonly Question[],
  seeds: readonly number[],
  site: string | null,
  secret: string,
): SheetFile[] {
  const pool = buildPool(questions, site);
  const figures = questions.flatMap(({ slug, variants }) =>
    variants.map(({ seed, problem }) => ({
      name: `figures/${slug}-${seed}.svg`,
      content: drawSvg(problem.figure),
    })),
  );

  return [
    { name: 'sheet.html', content: writeSheet(questions, seeds) },
    { name: KEY_FILE, content: writeKey(questions, seeds, site ?? LOCAL_WEB_UI_URL, secret) },
    { name: 'moodle.xml', content: writeMoodleXml(pool) },
    { name: 'qti.zip', content: writeQtiZip(pool) },
    ...figures,
  ];
}

function describeRepeats(question: Question): string | null {
  const count = listDistinct(question).length;
  if (count === question.variants.length) return null;
  return `"${question.title}" has only ${pluralize(count, 'variant')}, so some students share one. Add more under "vary".`;
}

/** They aren't deleted, because a handout may use them. */
function describeOtherFigures(directory: string, written: readonly string[]): string[] {
  const others = readdirSync(directory).filter(
    (name) => name.endsWith('.svg') && !written.includes(join(directory, name)),
  );
  if (others.length === 0) return [];
  return [
    `${directory} also has ${pluralize(others.length, 'older figure')}, such as ${others.toSorted(compareText)[0]}.`,
  ];
}
