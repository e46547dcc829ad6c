import { posix } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { durationOf, readDurations } from './durations.ts';

/**
 * Starts long files first; otherwise the last of them would run alone while other cores are idle. Files with a process of their own come
 * before all others, because only adjacent files share a process.
 */
export class LongestFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const durations = readDurations();
    const secondsOf = ({ moduleId, project }: TestSpecification): number => {
      const { cpu, wall = cpu } = durationOf(durations, posix.relative(project.config.root, moduleId));
      return wall;
    };
    const groupOf = ({ project }: TestSpecification): number => (project.config.isolate ? 0 : 1);

    return Promise.resolve(files.toSorted((a, b) => groupOf(a) - groupOf(b) || secondsOf(b) - secondsOf(a)));
  }
}
