/** The labs of this site: the built-in ones, and any that its HTML carries as data. */
import { labsOf } from '../../../src/lab/course.ts';
import type { LabFiles } from '../../../src/lab/directory/define.ts';
import { loadLab, type LoadedLab } from '../../../src/lab/directory/load.ts';
import { isProgramLab, type Lab } from '../../../src/lab/lab.ts';
import { LABS } from '../../../src/lab/labs.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { isRecord } from '../../../src/scenario/yaml-text.ts';
import { readIncludedLabs } from '../../store/included.ts';
import { currentCourse, isLeftOut } from '../../store/site-course.ts';
import { LABS_TEXT } from '../../text/labs.ts';

const texts = import.meta.glob<string>('../../../docs/labs/*/*.{md,yaml,ts}', {
  query: '?raw',
  import: 'default',
  eager: true,
});

function builtInFiles({ folder }: Lab): LabFiles {
  const start = `../../../docs/labs/${folder}/`;
  return Object.fromEntries(
    Object.entries(texts).flatMap(([path, text]) => (path.startsWith(start) ? [[path.slice(start.length), text]] : [])),
  );
}

const isLabFiles = (value: unknown): value is LabFiles =>
  isRecord(value) && Object.values(value).every((text) => typeof text === 'string');
const isLabs = (value: unknown): value is Record<string, LabFiles> =>
  isRecord(value) && Object.values(value).every(isLabFiles);

/**
 * Reads `<script type="application/json" id="zablab-labs">`: each lab's files by name, under the lab's own name.
 * Returns null if it's damaged.
 */
function readCarriedLabs(): Readonly<Record<string, LabFiles>> | null {
  try {
    const data: unknown = JSON.parse(document.querySelector('#zablab-labs')?.textContent ?? '{}');
    return isLabs(data) ? data : null;
  } catch {
    return null;
  }
}

/**
 * A carried lab replaces the built-in one of the same name. One that can't be loaded is reported, and the others still
 * work.
 */
function loadSiteLabs(): { readonly labs: readonly LoadedLab[]; readonly problems: readonly string[] } {
  const carried = readCarriedLabs();
  const problems: string[] = carried === null ? [LABS_TEXT.damaged] : [];
  const all = { ...Object.fromEntries(LABS.map((lab) => [lab.id, builtInFiles(lab)])), ...carried };
  const labs = Object.entries(all).flatMap(([name, files]): LoadedLab[] => {
    try {
      const lab = loadLab(name, files, builtInFiles);
      // A browser runs only TypeScript.
      return [isProgramLab(lab) ? { ...lab, languages: ['.ts'] } : lab];
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      problems.push(error.message);
      return [];
    }
  });

  // A variant inherits its title, and students must be able to tell it from the original.
  const titled = labs.map((lab) => {
    const original = labs.find(({ name, title }) => title === lab.title && !isLeftOut(name)) ?? lab;
    return original === lab ? lab : { ...lab, title: `${lab.title} (${lab.name})` };
  });

  return { labs: titled.sort((a, b) => a.number - b.number), problems };
}

export const SITE_LABS = loadSiteLabs();

/**
 * Returns the course's labs in its order, and then the instructor's others. A course with extras lists every lab, by
 * number.
 */
export function listLabs(): readonly LoadedLab[] {
  const course = currentCourse();
  if (course.hasExtras) return SITE_LABS.labs;

  const included = readIncludedLabs().flatMap(({ name }) => (isLeftOut(name) ? [] : [name]));
  const names = new Set([...labsOf(course).map(({ id }) => id), ...included]);
  return [...names].flatMap((name) => SITE_LABS.labs.find((lab) => lab.name === name) ?? []);
}
