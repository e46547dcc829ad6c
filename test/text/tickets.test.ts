import { expect, test } from 'vitest';
import { findMutation, MUTATIONS } from '../../src/mutations/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { makeBugCatalogEntry } from '../../src/text/bugs/entry.ts';
import { explainUnknownTicket } from '../../src/text/bugs/tickets.ts';
import { bugDocument } from '../../src/text/search/documents.ts';
import { makeSearchIndex, searchDocuments } from '../../src/text/search/search-index.ts';
import { explainUnmodeledTickets } from '../../src/text/search/unmodeled-tickets.ts';

const MODELED = MUTATIONS.map(({ id }) => id).filter((id) => id.startsWith('ZOOKEEPER-'));

test('a ticket one digit away from a modeled one is called unmodeled, and finds no other bug', () => {
  const index = makeSearchIndex(MUTATIONS.map((mutation) => bugDocument(makeBugCatalogEntry(mutation, null))));
  const neighbors = MODELED.flatMap((id) => [id.slice(0, -1), `${id}1`]).filter(
    (ticket) => findMutation(ticket) === null,
  );
  const isCalledUnmodeled = (ticket: string): boolean =>
    explainUnknownTicket('bug', ticket)?.startsWith(`${ticket} isn't modeled`) === true &&
    explainUnmodeledTickets(ticket)[0]?.title.startsWith(ticket) === true &&
    searchDocuments(index, ticket).length === 0;

  expect(neighbors.length).toBeGreaterThan(100);
  expect(neighbors.filter((ticket) => !isCalledUnmodeled(ticket))).toEqual([]);
});

test.for(['is ZOOKEEPER-706 fixed?', 'zookeeper 706', 'https://issues.apache.org/jira/browse/ZOOKEEPER-706'])(
  'a search for "%s" has a note about the ticket',
  (query) => {
    expect(explainUnmodeledTickets(query).map(({ title }) => title)).toEqual(["ZOOKEEPER-706 isn't modeled as a bug"]);
  },
);

test('a known report has its reason, and a modeled ticket, a host, a port, or a release has no note', () => {
  expect(explainUnmodeledTickets('4689')[0]?.advice).toContain('no ACL cache');
  const others = [...MODELED, 'zk1', '2181', 'zookeeper-3.8.0.jar', 'Cannot open channel to zookeeper-1:3888'];
  expect(others.flatMap(explainUnmodeledTickets)).toEqual([]);
});

test("a scenario that lists a ticket that isn't modeled is refused with that reason", () => {
  expect(() => openRun(parseScenario('mutations: [ZOOKEEPER-4644]', 'my.yaml'))).toThrow(
    "ZOOKEEPER-4644 isn't modeled",
  );
});
