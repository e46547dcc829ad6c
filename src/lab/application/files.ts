/**
 * The source files of an application lab. Its scenarios and programs name `starter.ts`, and the student's file takes
 * that one's place.
 */

import { normalizeSource, SCRIPT_FILE } from '../../programs/files.ts';
import type { ProgramFiles } from '../../programs/program.ts';
import { embedPrograms, readProgramFiles, type ProgramReader } from '../../scenario/programs/embed.ts';
import { withSimpleTiming } from '../../scenario/timing.ts';
import type { PublicScenario } from '../grade.ts';
import { submissionFileName, type ApplicationLab } from '../lab.ts';

/** A solution never counts, even if a scenario names it. */
export const isLabSource = (name: string): boolean => SCRIPT_FILE.test(name) && !/^(starter\.|solution|\.)/i.test(name);

export function renameStarter({ id }: ApplicationLab, text: string): string {
  return text.replaceAll(/(?<![\w-])starter(?=\.[jt]s\b)|(?<=\.\/)starter(?=['"])/g, id);
}

/** Returns a scenario that needs no files. Throws an InputError if it names a program that the lab doesn't have. */
export function embedApplication(lab: ApplicationLab, { file, text }: PublicScenario, source: string): string {
  return embedPrograms(withSimpleTiming(renameStarter(lab, text)), file, makeSourceReader(lab, source));
}

export function makeSourceReader(lab: ApplicationLab, source: string): ProgramReader {
  return (name) => {
    if (name === submissionFileName(lab)) return normalizeSource(source);
    const own = lab.sources[name];
    return own === undefined ? null : normalizeSource(renameStarter(lab, own));
  };
}

/** Returns the lab's own files that the starter and these scenarios use. No others may reach students. */
export function usedSources(lab: ApplicationLab, scenarios: readonly PublicScenario[], starter: string): ProgramFiles {
  const used = scenarios.flatMap((scenario) => Object.keys(readProgramFiles(embedApplication(lab, scenario, starter))));
  return Object.fromEntries(
    Object.entries(lab.sources).filter(([name]) => used.includes(name) && name !== submissionFileName(lab)),
  );
}
