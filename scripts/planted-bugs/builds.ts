/** Builds edited copies of a checkout in a temporary folder, and runs each in a process. */

import { fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import { buildAlteredWorker } from '../mutation-testing/build.ts';
import { applyEdits, type Edit } from './planted-bug.ts';
import type { WorkerCalls, WorkerReply } from './worker.ts';

const HERE = fileURLToPath(new URL('.', import.meta.url));
const ROOT = resolve(HERE, '../..');

/** Makes the kernel report every event to run-hash.ts. */
const HASH_EDIT: Edit = {
  file: 'src/kernel/run.ts',
  old: 'function finish(world: World): void {',
  new: `import { hashEvent } from ${JSON.stringify(join(HERE, 'run-hash.ts'))}; function finish(world: World): void { hashEvent(world.record);`,
};

export interface Checkout {
  readonly root: string;
  /** Each file as the first build read it, so that saving a file during a measurement doesn't change the later builds. */
  readonly sources: Map<string, string>;
}

export interface Build {
  /** Hash of the bundle's code. */
  readonly id: string;
  /** Calls a function of the worker. Calls run one at a time, in order. */
  readonly call: <Name extends keyof WorkerCalls>(
    name: Name,
    ...input: Parameters<WorkerCalls[Name]>
  ) => Promise<ReturnType<WorkerCalls[Name]>>;
  readonly close: () => void;
}

export function openCheckout(directory = ROOT): Checkout {
  if (!existsSync(join(directory, HASH_EDIT.file)) || !existsSync(join(directory, 'node_modules'))) {
    throw new Error(`--checkout: "${directory}" must be a checkout of Zablab in which you have run npm ci.`);
  }
  return { root: realpathSync(directory), sources: new Map() };
}

/** Without a strategy, the build hunts with its checkout's default. */
export async function openBuild(checkout: Checkout, edits: readonly Edit[], strategy?: string): Promise<Build> {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-planted-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  try {
    await buildAlteredWorker(join(HERE, 'worker.ts'), editing(checkout, [HASH_EDIT, ...edits]), folder);
  } catch (error) {
    remove();
    throw error;
  }

  const child = fork(join(folder, 'worker.mjs'), strategy === undefined ? [] : [strategy], { execArgv: [] });
  const waiting: ((reply: WorkerReply) => void)[] = [];
  const failAll = (error: string): void => waiting.splice(0).forEach((settle) => settle({ error }));
  child.on('message', (reply: WorkerReply) => waiting.shift()?.(reply));
  child.on('error', ({ message }) => failAll(message));
  child.on('exit', (code, signal) => failAll(`the hunt's process ended with ${signal ?? `exit code ${code}`}`));
  return {
    id: hashBundle(folder),
    call: async (name, ...[input]) => {
      const reply = await new Promise<WorkerReply>((settle) => {
        waiting.push(settle);
        child.send({ name, input });
      });
      if ('error' in reply) throw new Error(reply.error);
      return reply.output as never;
    },
    close: () => {
      child.kill();
      remove();
    },
  };
}

/** Takes `src` from the checkout instead of this repository, and applies the edits. */
function editing({ root, sources }: Checkout, edits: readonly Edit[]): Plugin {
  const unapplied = new Set(edits.map(({ file }) => file));
  return {
    name: 'zablab-planted-bug',
    enforce: 'pre',
    resolveId: {
      // An older checkout has no run hash.
      filter: { id: { include: /^\.\.\/\.\.\/src\//, exclude: /\/run-hash\.ts$/ } },
      handler: (id, importer = '') => normalizePath(join(root, relative(ROOT, resolve(dirname(importer), id)))),
    },
    transform: {
      filter: { id: /\.ts$/ },
      handler: (current, path) => {
        const file = normalizePath(relative(root, path));
        const source = sources.get(file) ?? current;
        sources.set(file, source);
        unapplied.delete(file);
        return applyEdits(file, source, edits);
      },
    },
    generateBundle: () => {
      if (unapplied.size > 0) {
        throw new Error(`The hunt doesn't load ${[...unapplied].join(' or ')}, so it can't be edited.`);
      }
    },
  };
}

function hashBundle(folder: string): string {
  const hash = createHash('sha1');
  const files = readdirSync(folder).filter((name) => name.endsWith('.mjs'));
  for (const name of files.sort()) hash.update(readFileSync(join(folder, name)));
  return hash.digest('hex');
}
