/** Says whose bugs a search lists for a release that Zablab doesn't know. */
import type { ReactElement } from 'react';
import { describeAssumedReleases } from '../../../src/mutations/releases.ts';
import { releasesInQuery } from '../../../src/text/search/search-index.ts';

export function AssumedReleases({ query }: { readonly query: string }): ReactElement | null {
  const notes = describeAssumedReleases(releasesInQuery(query));
  return notes.length === 0 ? null : <p className="assumed-releases muted">{notes.join('. ')}.</p>;
}
