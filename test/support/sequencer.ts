import { posix } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { costOf, durationOf, readDurations, splitByCost } from './durations.ts';
import { IS_FULL_RUN } from './sample.ts';

const pathOf = ({ moduleId, project }: TestSpecification): string => posix.relative(project.config.root, moduleId);

export class LongestFirst extends BaseSequencer {
  /**
   * Starts long files first; otherwise the last of them would run alone while other cores are idle. Files with a
   * process of their own come before all others, because only adjacent files share a process.
   */
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const durations = readDurations();
    const secondsOf = (file: TestSpecification): number =>
      Math.max(durationOf(durations, pathOf(file)).wall ?? 0, costOf(durations, pathOf(file), IS_FULL_RUN));
    const groupOf = ({ project }: TestSpecification): number => (project.config.isolate ? 0 : 1);

    return Promise.resolve(files.toSorted((a, b) => groupOf(a) - groupOf(b) || secondsOf(b) - secondsOf(a)));
  }

  /** Gives each `--shard` the same cost. Vitest would give each the same number of files. */
  override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const durations = readDurations();
    const { index, count } = this.ctx.config.shard!;
    const own = splitByCost(files.map(pathOf), count, (path) => costOf(durations, path, IS_FULL_RUN))[index - 1]!;

    return Promise.resolve(files.filter((file) => own.includes(pathOf(file))));
  }
}
