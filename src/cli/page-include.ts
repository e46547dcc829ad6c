/** `zablab page --include`: reads a directory of lessons and labs, and puts them into the page's HTML, so that they load from a file too. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { joinFirstFew, pluralize } from '../base/english.ts';
import { MANIFEST } from '../lab/directory/define.ts';
import { withoutHiddenFiles, type LoadedLab } from '../lab/directory/load.ts';
import { InputError } from '../scenario/input-error.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { openRun } from '../simulation/run-scenario.ts';
import { readScenarioOrExperiment, wholeFileLocation } from './io/scenario-input.ts';
import type { Terminal } from './io/terminal.ts';
import { requireLab } from './lab/lab-directory.ts';
import { findExperimentProblem } from './run/step-experiment.ts';
import { SCRIPT_FILE } from '../programs/files.ts';

const YAML_ENDING = /\.ya?ml$/i;

export interface Included {
  /** Texts by file name, without the extension. */
  readonly scenarios: Map<string, string>;
  readonly labs: Map<string, LoadedLab>;
}

/** Throws InputError if anything in the directory is invalid, so that a site never has a lesson that doesn't open. */
export async function readIncluded(directory: string, terminal: Terminal): Promise<Included> {
  const refuse = (why: string): InputError => new InputError(wholeFileLocation('--include'), why);
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() !== true) throw refuse(`there's no directory "${directory}".`);
  const included: Included = { scenarios: new Map(), labs: new Map() };
  const skipped: string[] = [];
  for (const { path, isLab } of findContent(resolve(directory))) {
    if (!isLab && !YAML_ENDING.test(path)) {
      if (!SCRIPT_FILE.test(path)) skipped.push(relative(directory, path));
      continue;
    }
    const name = isLab ? basename(path) : basename(path).replace(YAML_ENDING, '');
    if ((isLab ? included.labs : included.scenarios).has(name)) throw refuse(`"${name}" appears twice in ${directory}. Rename ${path}.`);
    if (isLab) included.labs.set(name, requireLab(path, '--include'));
    else included.scenarios.set(name, await readValidScenario(path, terminal));
  }
  const { scenarios, labs } = included;
  if (scenarios.size + labs.size === 0) throw refuse(`"${directory}" has no lessons (.yaml files) or labs (directories with ${MANIFEST}).`);
  for (const [name, text] of scenarios) {
    const beats = parseScenario(text, name).document.beats ?? [];
    for (const [i, beat] of beats.entries()) {
      const problem = findExperimentProblem(beat, scenarios);
      if (problem !== null) throw refuse(`step ${i + 1} of "${name}" can't be shown: ${problem}.`);
    }
  }
  terminal.err(`including ${pluralize(scenarios.size, 'scenario')} and ${pluralize(labs.size, 'lab')}\n`);
  if (skipped.length > 0) terminal.err(`skipped ${joinFirstFew(skipped)}, because a lesson's file name ends in .yaml or .yml\n`);
  return included;
}

/** Doesn't look inside a lab, whose hidden scenarios must stay private. */
function findContent(directory: string): { readonly path: string; readonly isLab: boolean }[] {
  if (existsSync(join(directory, MANIFEST))) return [{ path: directory, isLab: true }];
  const entries = readdirSync(directory, { withFileTypes: true }).filter(({ name }) => !name.startsWith('.') && name !== 'node_modules');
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

export function addToPage(html: string, { scenarios, labs }: Included): string {
  const element = (id: string, data: Iterable<readonly [string, unknown]>): string =>
    `<script type="application/json" id="${id}">${JSON.stringify(Object.fromEntries(data)).replaceAll('<', '\\u003c')}</script>\n`;
  const files = [...labs].map(([name, lab]) => [name, withoutHiddenFiles(lab)] as const);
  const summaries = [...labs].map(([name, { number, title, about }]) => [name, { number, title, about }] as const);
  const elements = [element('zablab-scenarios', scenarios), element('zablab-labs', files), element('zablab-lab-summaries', summaries)];
  return html.replace('</head>', () => `${elements.join('')}</head>`);
}
