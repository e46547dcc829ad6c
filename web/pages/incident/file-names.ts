/** Keeps the opened files apart, although servers often all call their log zookeeper.log. */
import type { DroppedFile } from '../../worker/jobs/read-files.ts';

/** Returns the files with the added ones. A different file whose path is taken gets the first free number. */
export function withAddedFiles(opened: readonly DroppedFile[], added: readonly DroppedFile[]): DroppedFile[] {
  const files = [...opened];
  const taken = new Set(opened.map(({ path }) => path));

  for (const { path, file } of added) {
    const isOpen = files.some((each) => each.path.startsWith(path) && isSameFile(each.file, file));
    if (isOpen) continue;

    let free = path;
    for (let number = 2; taken.has(free); number++) free = `${path} (${number})`;
    taken.add(free);
    files.push({ path: free, file });
  }

  return files;
}

function isSameFile(a: File, b: File): boolean {
  return a.name === b.name && a.size === b.size && a.lastModified === b.lastModified;
}

/** Returns the file's name, after as many folders as it takes to tell it from the other paths. */
export function shortestUniqueName(path: string, paths: readonly string[]): string {
  const parts = path.split('/');
  const endings = parts.map((_, i) => parts.slice(-1 - i).join('/'));
  const others = paths.filter((other) => other !== path);
  return endings.find((ending) => !others.some((other) => `/${other}`.endsWith(`/${ending}`))) ?? path;
}
