import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Files that take long, some of them because they wait. They start first; otherwise the last of them would run alone while other cores are idle. */
const LONG = [
  'browser/frame.test.ts',
  'conformance/reference.test.ts',
  'gates.test.ts',
  'browser/page.test.ts',
  'browser/members.test.ts',
  'clients/kazoo.test.ts',
  'cli/hunt.test.ts',
  'lab/lab-command.test.ts',
  'hunt/shrink.test.ts',
  'hunt/swarm-members.test.ts',
  'scenario/shipped.test.ts',
];

/**
 * Orders the test files: long ones first, pure ones last. The pure tests must be neighbours, because only neighbours share a process. Within each
 * group Vitest orders by recorded duration, or by file size on a fresh clone.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rankOf = ({ moduleId, project }: TestSpecification): number =>
      (project.name === 'shared' ? 2 : 0) + (LONG.some((end) => moduleId.endsWith(end)) ? 0 : 1);
    return sorted.toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
