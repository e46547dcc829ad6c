/** Divides a search for a violation (src/search/hunt/fault-search.ts) among workers. */
import type { FaultSearchResult } from '../../src/search/hunt/fault-search.ts';
import { jobFailureMessage, searchWorkerCount, startJobClient } from '../worker/jobs/job-client.ts';
import type { FaultSearchInput, Jobs } from '../worker/jobs/jobs.ts';
import { mergeFindings } from '../../src/search/hunt/program-findings.ts';

export type SearchProgress = Jobs['faultSearch']['sign'];

export interface FaultSearchEnd {
  readonly found: FaultSearchResult | null;
  /** Why the search failed; '' if it didn't. */
  readonly problem: string;
}

/** Returns a function that stops the search, after which neither listener is called. */
export function searchInWorkers(
  input: Omit<FaultSearchInput, 'every'>,
  onProgress: (progress: SearchProgress) => void,
  onEnd: (end: FaultSearchEnd) => void,
): () => void {
  const workers = Array.from({ length: searchWorkerCount() }, startJobClient);
  const progress = workers.map((): SearchProgress => ({ tries: 0, found: null }));
  const stop = (): void => {
    for (const worker of workers) worker.end();
  };
  const end = (found: FaultSearchResult | null, problem: string): void => {
    stop();
    onEnd({ found, problem });
  };

  for (const [i, worker] of workers.entries()) {
    const onWorkerProgress = (sign: SearchProgress): void => {
      progress[i] = sign;
      onProgress({
        tries: progress.reduce((sum, { tries }) => sum + tries, 0),
        found: progress.find((each) => each.found !== null)?.found ?? null,
        programs: mergeFindings(progress.map(({ programs }) => programs)),
      });
    };
    worker.run('faultSearch', { ...input, first: input.first + i, every: workers.length }, onWorkerProgress).then(
      (found) => end(found, ''),
      (error: unknown) => end(null, jobFailureMessage(error)),
    );
  }

  return stop;
}
