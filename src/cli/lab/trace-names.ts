/** The names under which a test saves its traces, such as ada-log-4-rerun.trace.json. */

import { TRACE_EXTENSION } from '../../lab/trace/format.ts';

interface TraceName {
  readonly stem: string;
  readonly step: number;
  readonly isRerun: boolean;
}

export const formatTraceName = ({ stem, step, isRerun }: TraceName): string =>
  `${stem}-${step}${isRerun ? '-rerun' : ''}${TRACE_EXTENSION}`;

/** Returns null for a file that was renamed. */
export function parseTraceName(name: string): TraceName | null {
  const [, stem, step, rerun] = /^(.+)-(\d)(-rerun)?\.trace\.json$/.exec(name) ?? [];
  return stem === undefined ? null : { stem, step: Number(step), isRerun: rerun !== undefined };
}
