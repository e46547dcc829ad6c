/**
 * Says what the results of a search can't: that a ticket isn't modeled, or whose bugs it lists for a release that
 * Zablab doesn't know.
 */
import type { ReactElement } from 'react';
import { describeAssumedReleases } from '../../../src/mutations/releases.ts';
import { releasesInQuery } from '../../../src/text/search/search-index.ts';
import { explainUnmodeledTickets } from '../../../src/text/search/unmodeled-tickets.ts';

export function QueryNotes({ query }: { readonly query: string }): ReactElement | null {
  const notes = [
    ...explainUnmodeledTickets(query).map(({ title, advice }) => `${title}. ${advice}`),
    ...describeAssumedReleases(releasesInQuery(query)).map((note) => `${note}.`),
  ];
  return notes.length === 0 ? null : <p className="query-notes muted">{notes.join(' ')}</p>;
}
