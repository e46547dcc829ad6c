// The order in which test files start.

import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { secondsOf, splitByDuration } from './durations.ts';
import { SEED } from './sample.ts';

const pathOf = ({ moduleId, project }: TestSpecification): string => posix.relative(project.config.root, moduleId);

export class LongestFirst extends BaseSequencer {
  /**
   * Starts long files first; otherwise the last of them would run alone while other cores are idle. Files with a
   * process of their own come before all others, because only adjacent files share a process.
   */
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const groupOf = ({ project }: TestSpecification): number => (project.config.isolate ? 0 : 1);
    const sorted = files.toSorted((a, b) => groupOf(a) - groupOf(b) || secondsOf(pathOf(b)) - secondsOf(pathOf(a)));
    return Promise.resolve(sorted);
  }

  /** Gives each `--shard` the same duration. Vitest would give each the same number of files. */
  override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    const own = splitByDuration(files.map(pathOf), count)[index - 1]!;

    return Promise.resolve(files.filter((file) => own.includes(pathOf(file))));
  }
}

/** The soak ends when its time is up, so this order decides which files it runs. */
export class SeededOrder extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve(shuffleFiles(files, SEED));
  }
}

/** Unlike Vitest's own shuffle, this doesn't depend on the order in which the file system lists the files. */
export function shuffleFiles(files: readonly TestSpecification[], seed: number): TestSpecification[] {
  const rankOf = (file: TestSpecification): string => hash('sha1', `${seed} ${pathOf(file)}`);
  return files.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1));
}
