/** Runs a bug's scenario in a background worker to get its explanation steps and diagrams. */
import { useEffect, useState } from 'react';
import type { ExplainedRun } from '../../worker/jobs/explain-file.ts';
import { jobFailureMessage, startJobClient } from '../../worker/jobs/job-client.ts';
import type { CatalogBug } from './catalog.ts';

/** A string is the reason why the run failed. Null means that the run violates nothing. */
type BugRunResult = ExplainedRun | string | null;

const resultCache = new Map<string, BugRunResult>();

/** Returns undefined while it's running, or if the bug has no scenario. A component must keep to one bug. */
export function useBugRun({ id, scenario }: CatalogBug): BugRunResult | undefined {
  const [result, setResult] = useState(() => resultCache.get(id));
  useEffect(() => {
    if (scenario === null || resultCache.has(id)) return undefined;

    const helper = startJobClient();
    void (async () => {
      const found = await helper.run('explain', { text: scenario.text }).catch(jobFailureMessage);
      if (typeof found !== 'string') resultCache.set(id, found);
      setResult(found);
      helper.end();
    })();
    return helper.end;
  }, [id, scenario]);
  return result;
}
