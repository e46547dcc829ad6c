/** `zablab lab start`: creates a student's working directory. */

import { existsSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { assertNeedsWork } from '../../lab/application/check.ts';
import { isLabSource, renameStarter } from '../../lab/application/files.ts';
import { scenarioFiles, type LabFiles } from '../../lab/directory/define.ts';
import { adaptHandout } from '../../lab/directory/handout.ts';
import { withoutHiddenFiles, type LoadedLab } from '../../lab/directory/load.ts';
import { GRADED_RUN } from '../../lab/graded-run.ts';
import {
  submissionFileName,
  isApplicationLab,
  isBugFindingLab,
  isCodeLab,
  isProgramLab,
  isSandboxedLab,
  type ProgramLab,
} from '../../lab/lab.ts';
import { findLab } from '../../lab/labs.ts';
import { nameStudentFile } from '../../lab/student-file.ts';
import { LOCAL_WEB_UI_URL } from '../../library/errors.ts';
import { loadPrograms } from '../../library/sandbox/load-programs.ts';
import { stripTypes } from '../../library/sandbox/strip-types.ts';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../../scenario/timing.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { ensureWritableDirectory, writeOutput } from '../io/output.ts';
import { isScenarioFile } from '../io/scenario-files.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { assignBugs, readTeacherBugs, type AssignedBug } from './assign-bugs.ts';
import { LAB_COPY } from './lab-directory.ts';
import type { LabStartFlags } from './lab.ts';
import { STUDENT_GITIGNORE, studentPackageJson, packZablabInto } from './package.ts';

const SANDBOX_TYPES = `/** The sandbox has no globals except this one. The report shows what the failing call printed. */
declare const console: Record<'log' | 'info' | 'warn' | 'error' | 'debug', (...values: unknown[]) => void>;
`;

/**
 * Creates a student's working folder, in which `npm test` grades the lab. Never overwrites a file. Returns the path of
 * the file to edit.
 */
export async function startLab(
  lab: LoadedLab,
  folder: string,
  { secret, bugs, language }: LabStartFlags,
  terminal: Terminal,
): Promise<string> {
  const ending = isProgramLab(lab) ? extensionForLanguage(lab, language) : extname(submissionFileName(lab));
  const file = `${lab.id}${ending}`;
  const starter = lab.files[`starter${ending}`] ?? toJavaScript(lab.files['starter.ts'] ?? '');
  const isBuiltIn = findLab(lab.name) !== null;
  if (secret !== undefined && !isBugFindingLab(lab)) {
    throw new InputError(
      wholeFileLocation('--secret'),
      `only the "find" lab takes a secret here. For "${lab.id}", pass it to \`zablab lab grade\`.`,
    );
  }

  if (bugs !== undefined && secret === undefined) {
    throw new InputError(wholeFileLocation('--bugs'), "this option needs --secret, which chooses each student's bugs.");
  }

  const drawn =
    secret === undefined
      ? null
      : assignBugs(basename(resolve(folder)), secret, bugs === undefined ? [] : readTeacherBugs(bugs, terminal));

  if (existsSync(join(folder, file))) {
    throw new InputError(
      wholeFileLocation(join(folder, file)),
      'this file already exists. Choose a new directory for the lab.',
    );
  }

  if (!isBuiltIn && resolve(folder) === resolve(lab.name)) {
    throw new InputError(
      wholeFileLocation(folder),
      "this is the lab's own directory. Name a new one for the student as the second argument.",
    );
  }

  if (!isBuiltIn && isCodeLab(lab)) assertSolvable(lab);
  if (!isBuiltIn && isApplicationLab(lab)) {
    for (const { text } of lab.hunted) await loadPrograms(text);
    assertNeedsWork(lab, starter);
  }

  if (isProgramLab(lab)) warnOfUnusedSchedules(lab, terminal);
  else if (language !== undefined) {
    terminal.err(`Warning: --language is ignored, because only the "log" lab takes it. Your file is ${file}.\n`);
  }

  ensureWritableDirectory('lab start', folder);
  const usesNode = isProgramLab(lab) && ending === '.ts';
  const files = {
    [file]: drawn === null ? starter : withBugs(starter, drawn),
    'README.md': handoutForFolder(lab, file) + hintsSection(lab),
    ...(isProgramLab(lab) ? { 'protocol.md': lab.files['protocol.md'] ?? '' } : {}),
    ...(isSandboxedLab(lab) ? { 'sandbox.d.ts': SANDBOX_TYPES } : {}),
    'package.json': `${JSON.stringify(studentPackageJson(lab, usesNode, isBuiltIn), null, 2)}\n`,
    '.gitignore': STUDENT_GITIGNORE,
    'tsconfig.json': `${JSON.stringify(tsconfigOf(lab, usesNode), null, 2)}\n`,
    ...runnableFiles(lab),
    ...Object.fromEntries(lab.hints.map((hint, i) => [join('hints', `${i + 1}.md`), `${hint}\n`])),
    ...(isBuiltIn ? {} : inDirectory(LAB_COPY, withoutHiddenFiles(lab))),
  };

  for (const [name, text] of Object.entries(files)) {
    ensureWritableDirectory('lab start', dirname(join(folder, name)));
    if (!existsSync(join(folder, name))) {
      writeOutput({ flag: 'lab start', path: join(folder, name), format: OUTPUT_FORMATS.unused }, text, terminal);
    }
  }

  packZablabInto(folder);
  return join(folder, file);
}

/** The public scenarios, and any programs that they need. Grading uses the lab's own copies. */
function runnableFiles(lab: LoadedLab): LabFiles {
  const files = Object.entries(withoutHiddenFiles(lab)).filter(
    ([name]) => name.startsWith('public-') || isLabSource(name),
  );
  return Object.fromEntries(files.map(([name, text]) => [name, toRunnableFile(lab, name, text)]));
}

function toRunnableFile(lab: LoadedLab, name: string, text: string): string {
  const renamed = isApplicationLab(lab) ? renameStarter(lab, text) : text;
  if (!isScenarioFile(name) || isProgramLab(lab)) return renamed;

  const graded = withSimpleTiming(renamed);
  return isSandboxedLab(lab) ? nameStudentFile(graded, submissionFileName(lab)) : graded;
}

function toJavaScript(source: string): string {
  return stripTypes(source, 'starter.ts')
    .replaceAll(/^ {3}(?=\w+;?$)/gm, '  ')
    .replaceAll(/\n\s*\n/g, '\n\n');
}

function inDirectory(directory: string, files: LabFiles): LabFiles {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [join(directory, name), text]));
}

function handoutForFolder(lab: LoadedLab, file: string): string {
  const handout = adaptHandout(lab, file, LOCAL_WEB_UI_URL);
  if (!handout.includes(`${LOCAL_WEB_UI_URL}#s=lessons/`)) return handout;
  return `${handout}\nThe links to lessons and the manual work while \`npx zablab page\` is running.\n`;
}

/** Each hint has its own file, so that reading one doesn't reveal the next. */
function hintsSection({ hints }: LoadedLab): string {
  const links = hints.map((_, i) => `[${i + 1}](hints/${i + 1}.md)`);
  return links.length === 0
    ? ''
    : `\n## Hints\n\nIf you're stuck, open one at a time. Each gives more away: ${links.join(', ')}.\n`;
}

function warnOfUnusedSchedules({ steps, schedules }: ProgramLab, terminal: Terminal): void {
  for (const step of new Set(schedules.map((each) => each.step))) {
    if (!steps.some((each) => each.step === step)) {
      terminal.err(
        `Warning: a fault schedule has "step: ${step}", but that step isn't graded. Add it to "steps" in lab.yaml.\n`,
      );
    }
  }
}

/** Nobody could pass a scenario that ZooKeeper's own code fails. */
function assertSolvable({ name, files }: LoadedLab): void {
  for (const { file, text } of [...scenarioFiles(files, 'public'), ...scenarioFiles(files, 'hidden')]) {
    const path = join(name, file);
    if (!runToEnd(openRun(parseScenario(withSimpleTiming(text), path), GRADED_RUN)).ok) {
      throw new InputError(
        wholeFileLocation(path),
        "this scenario fails even with ZooKeeper's own code. Check it with `zablab run`.",
      );
    }
  }
}

/**
 * Returns the file extension for a language, by default the lab's first one. Throws InputError if the lab has no
 * starter in that language.
 */
function extensionForLanguage({ languages }: ProgramLab, language: string | undefined): string {
  const ending = language === undefined ? languages[0] : languages.find((each) => LANGUAGES[each] === language);
  if (ending !== undefined) return ending;
  throw new InputError(
    wholeFileLocation('--language'),
    unknownNameMessage('language', language ?? '', Object.values(LANGUAGES)),
  );
}

/** Language names, by the extension of the starter file. */
const LANGUAGES: Readonly<Record<string, string>> = {
  '.py': 'python',
  '.ts': 'typescript',
  '.js': 'javascript',
  '.java': 'java',
  '.go': 'go',
};

/** Replaces the bug list at the end of the starter file. */
function withBugs(starter: string, drawn: readonly AssignedBug[]): string {
  return starter.replace(/^bugs:\n[\s\S]*$/m, `bugs:\n${drawn.map(({ sealed }) => `  - ${sealed}\n`).join('')}`);
}

function tsconfigOf(lab: LoadedLab, usesNode: boolean): object {
  const imports =
    usesNode || isApplicationLab(lab)
      ? { moduleResolution: 'bundler', allowImportingTsExtensions: true, skipLibCheck: true }
      : {};
  const environment = { types: usesNode ? ['node'] : [], ...imports };
  return {
    compilerOptions: {
      target: 'es2023',
      lib: ['es2023'],
      ...environment,
      module: 'esnext',
      strict: true,
      noEmit: true,
    },
    include: ['*.ts'],
  };
}
