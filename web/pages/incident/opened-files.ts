/** Holds the files that the user has opened, and has a worker read them. */
import { chooseFiles } from '../../browser/choose-files.ts';
import { createStore } from '../../browser/create-store.ts';
import { showPage } from '../../run/navigate.ts';
import { jobFailureMessage, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import type { DroppedFile, LogExcerpt, DroppedFilesResult } from '../../worker/jobs/read-files.ts';
import { withAddedFiles } from './file-names.ts';

interface OpenedFilesState {
  readonly files: readonly DroppedFile[];
  /** Whether the files are the example's, which the user's own replace. */
  readonly isExample: boolean;
  /** Share of the bytes read so far; null while nothing is being read. */
  readonly progress: number | null;
  readonly read: DroppedFilesResult | null;
  readonly problem: string;
}

const filesStore = createStore<OpenedFilesState>({
  files: [],
  isExample: false,
  progress: null,
  read: null,
  problem: '',
});
export const useOpenedFiles = filesStore.use;

let worker: JobClient | null = null;

/** Replaces the open files. */
export async function openFiles(files: readonly DroppedFile[], isExample = false): Promise<void> {
  worker?.end();
  showPage('incident');
  filesStore.set({ files, isExample, progress: files.length === 0 ? null : 0, read: null, problem: '' });
  if (files.length === 0) return;

  const mine = startJobClient();
  worker = mine;
  try {
    filesStore.set({
      read: await mine.run('files', files, (progress) => filesStore.set({ progress })),
      progress: null,
    });
  } catch (error) {
    filesStore.set({ problem: jobFailureMessage(error), progress: null });
  }

  mine.end();
}

export function addFiles(added: readonly DroppedFile[]): Promise<void> {
  const { files, isExample } = filesStore.get();
  return openFiles(withAddedFiles(isExample ? [] : files, added));
}

export async function readExcerpt(path: string, line: number): Promise<LogExcerpt | null> {
  const file = filesStore.get().files.find((each) => each.path === path)?.file;
  if (file === undefined) return null;
  const reader = startJobClient();
  return reader.run('excerpt', { file, line }).finally(reader.end);
}

export async function openSampleLogs(): Promise<void> {
  const { sampleLogs } = await import('./sample-logs.ts');
  await openFiles(sampleLogs(), true);
}

/** Opens the browser's dialog for files, or for a directory with its contents. */
export function pickFiles(isDirectory: boolean): void {
  chooseFiles({ multiple: true, webkitdirectory: isDirectory }, (files) => {
    void addFiles(files.map((file) => ({ path: file.webkitRelativePath || file.name, file })));
  });
}

/** Reads all dropped files and directories. */
export async function readDroppedEntries(entries: readonly FileSystemEntry[]): Promise<void> {
  await addFiles((await Promise.all(entries.map(collectFiles))).flat());
}

async function collectFiles(entry: FileSystemEntry): Promise<DroppedFile[]> {
  if (isFile(entry)) {
    const file = await new Promise<File>((resolve, reject) => {
      entry.file(resolve, reject);
    });
    return [{ path: entry.fullPath.replace(/^\//, ''), file }];
  }
  return isDirectory(entry) ? (await Promise.all((await readAllEntries(entry)).map(collectFiles))).flat() : [];
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}

function isDirectory(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}

/** The browser returns a directory's entries in batches. */
async function readAllEntries(directory: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = directory.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject);
    });
    if (some.length === 0) return all;
    all.push(...some);
  }
}
