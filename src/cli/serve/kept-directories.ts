/**
 * Names the subdirectories of `confirm DIR --out`. A run empties its own, so none may be or contain another. `files`
 * are the scenarios' paths within DIR.
 */

/** Returns the file's path without its extension, or with it if that's all that sets the file apart. */
export function keptDirectory(file: string, files: readonly string[]): string {
  const stem = stemOf(file);
  const isTaken = files.some((other) => other !== file && (isWithin(other, stem) || isWithin(stemOf(other), stem)));
  return isTaken ? file : stem;
}

/** Returns the name of a bug's own scenario, with as many underscores before it as set it apart from the files. */
export function keptBugDirectory(scenario: string, files: readonly string[]): string {
  const isTaken = files.map(stemOf).some((stem) => isWithin(stem, scenario) || isWithin(scenario, stem));
  return isTaken ? keptBugDirectory(`_${scenario}`, files) : scenario;
}

function stemOf(file: string): string {
  return file.replace(/\.ya?ml$/i, '');
}

/** Whether the path is the directory or lies in it, even on a file system that ignores case. */
function isWithin(path: string, directory: string): boolean {
  const normalize = (text: string): string => `${text.replaceAll('\\', '/').toLowerCase()}/`;
  return normalize(path).startsWith(normalize(directory));
}
