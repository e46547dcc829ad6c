/**
 * `zablab page --include`: reads a directory's course, lessons, and labs, and puts them into the page's HTML, so that
 * they load from a file too.
 */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { assert } from '../base/assert.ts';
import { joinFirstFew, joinWithAnd, pluralize } from '../base/english.ts';
import { escapeControlChars } from '../base/text.ts';
import { stopsOf, type Course } from '../lab/course.ts';
import { MANIFEST } from '../lab/directory/define.ts';
import { withoutHiddenFiles } from '../lab/directory/load.ts';
import { readCourse } from '../lab/read-course.ts';
import { SCRIPT_FILE } from '../programs/files.ts';
import { InputError } from '../scenario/input-error.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { decodeTextFile } from '../scenario/share/decode-text.ts';
import { openRun } from '../simulation/run-scenario.ts';
import { listCourseMaterial } from './course-material.ts';
import { isCourseFile } from './io/scenario-files.ts';
import { readScenarioOrExperiment, wholeFileLocation } from './io/scenario-input.ts';
import type { Terminal } from './io/terminal.ts';
import { requireLab } from './lab/lab-directory.ts';
import { selectPublished, type Included } from './page-selection.ts';
import { findExperimentProblem } from './run/step-experiment.ts';

const YAML_ENDING = /\.ya?ml$/i;

/** Throws InputError if anything in the directory is invalid, so that a site never has a lesson that doesn't open. */
export async function readIncluded(directory: string, terminal: Terminal): Promise<Included> {
  const refuse = (why: string): InputError => new InputError(wholeFileLocation('--include'), why);
  const stats = statSync(directory, { throwIfNoEntry: false });
  if (stats === undefined) throw refuse(`there's no directory "${directory}".`);

  if (!stats.isDirectory()) {
    throw refuse(`"${directory}" is a file. Name its directory, as in --include ${dirname(directory)}`);
  }

  const included: Included = { scenarios: new Map(), labs: new Map(), course: null };
  const skipped: string[] = [];
  const courseFiles: string[] = [];
  for (const { path, isLab } of findContent(resolve(directory))) {
    if (isCourseFile(path)) {
      courseFiles.push(join(directory, relative(directory, path)));
      continue;
    }

    if (!isLab && !YAML_ENDING.test(path)) {
      if (!SCRIPT_FILE.test(path)) skipped.push(relative(directory, path));
      continue;
    }

    const name = isLab ? basename(path) : basename(path).replace(YAML_ENDING, '');
    if ((isLab ? included.labs : included.scenarios).has(name)) {
      throw refuse(`"${name}" appears twice in ${directory}. Rename ${path}.`);
    }

    if (isLab) included.labs.set(name, requireLab(path, '--include'));
    else included.scenarios.set(name, await readValidScenario(path, terminal));
  }

  const { scenarios, labs } = included;
  const [courseFile, secondCourse] = courseFiles;
  if (secondCourse !== undefined) {
    throw refuse(`a site has one course, but there are both ${courseFile} and ${secondCourse}. Remove one.`);
  }

  if (scenarios.size + labs.size === 0 && courseFile === undefined) {
    throw refuse(`"${directory}" has no lessons (.yaml files), labs (directories with ${MANIFEST}), or course.yaml.`);
  }

  for (const [name, text] of scenarios) {
    const beats = parseScenario(text, name).document.beats ?? [];
    for (const [i, beat] of beats.entries()) {
      const problem = findExperimentProblem(beat, scenarios);
      if (problem !== null) throw refuse(`step ${i + 1} of "${name}" can't be shown: ${problem}.`);
    }
  }

  const course = courseFile === undefined ? null : readOwnCourse(courseFile, included, terminal);
  const { published, leftOut } = selectPublished({ scenarios, labs, course });
  terminal.err(
    `including ${pluralize(published.scenarios.size, 'scenario')} and ${pluralize(published.labs.size, 'lab')}\n`,
  );
  if (leftOut.length > 0) {
    const them = leftOut.length === 1 ? 'it' : 'one';
    const remedy = `To publish ${them}, list it as a stop in ${courseFile ?? 'a course.yaml'}.`;
    terminal.err(`${escapeControlChars(`left out ${joinWithAnd(leftOut)}. ${remedy}`)}\n`);
  }
  if (skipped.length > 0) {
    terminal.err(`skipped ${joinFirstFew(skipped)}, because a lesson's file name ends in .yaml or .yml\n`);
  }

  return published;
}

function readOwnCourse(file: string, { scenarios, labs }: Included, terminal: Terminal): Course {
  const text = decodeTextFile(readFileSync(file));
  assert(text !== null, 'only text counts as a course');
  const { course, warnings } = readCourse(text, file, listCourseMaterial(scenarios, labs));
  const stops = stopsOf(course);
  terminal.err(escapeControlChars(`Learn follows ${file}, which has ${pluralize(stops.length, 'stop')}`) + '\n');
  for (const { message } of warnings) terminal.err(`Warning: ${message}\n`);
  return course;
}

/** Doesn't look inside a lab, whose hidden scenarios must stay private. */
function findContent(directory: string): { readonly path: string; readonly isLab: boolean }[] {
  if (existsSync(join(directory, MANIFEST))) return [{ path: directory, isLab: true }];
  const entries = readdirSync(directory, { withFileTypes: true }).filter(
    ({ name }) => !name.startsWith('.') && name !== 'node_modules',
  );
  return entries
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(directory, entry.name);
      return entry.isDirectory() ? findContent(path) : [{ path, isLab: false }];
    });
}

async function readValidScenario(path: string, terminal: Terminal): Promise<string> {
  const { text } = await readScenarioOrExperiment(path, terminal);
  openRun(parseScenario(text, path));
  return text;
}

export function addToPage(html: string, { scenarios, labs, course }: Included): string {
  const element = (id: string, data: Iterable<readonly [string, unknown]>): string =>
    `<script type="application/json" id="${id}">${JSON.stringify(Object.fromEntries(data)).replaceAll('<', '\\u003c')}</script>\n`;
  const files = [...labs].map(([name, lab]) => [name, withoutHiddenFiles(lab)] as const);
  const summaries = [...labs].map(([name, { number, title, about }]) => [name, { number, title, about }] as const);
  const elements = [
    element('zablab-scenarios', scenarios),
    element('zablab-labs', files),
    element('zablab-lab-summaries', summaries),
  ];

  if (course !== null) elements.push(element('zablab-course', Object.entries(course)));
  return html.replace('</head>', () => `${elements.join('')}</head>`);
}
