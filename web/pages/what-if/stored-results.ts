/** The results of the built-in experiments, which `npm run generate` stores. */
import type { StoredResults } from '../../../src/experiment/stored-results.ts';

/** Each file has the main measurement, and any `others` that a built-in lesson shows. */
const FILES = import.meta.glob<StoredResults & { readonly others?: readonly StoredResults[] }>(
  './results/*.generated.json',
  {
    import: 'default',
    eager: true,
  },
);

/** `id` is that of the experiment's page. Without a measurement, this returns the main one. */
export function findStoredResults(id: string, measurement?: string): StoredResults | undefined {
  const main = FILES[`./results/${id}.generated.json`];
  return (
    main && [main, ...(main.others ?? [])].find((each) => measurement === undefined || each.measurement === measurement)
  );
}
