/** What comes before an expiry's transaction: the last word from the client, the silence, and the server's decision. */

import { traceRowAt } from '../../ensemble/trace.ts';
import { FACT_TEXT, packetWords, WAIT_TEXT } from '../../text/sequence-rows.ts';
import { REQUEST_TITLES } from '../../text/sequence-titles.ts';
import { latestContacts } from '../record/session-contacts.ts';
import { recordedOwnerName } from '../record/session-owners.ts';
import { messageSentBy } from '../record/transcript.ts';
import type { ChartSource, Exchange } from './exchange.ts';
import { faultRows } from './fault-rows.ts';
import { LONG_US, makeRow, messageRow, sortRows, waitRow, type Row } from './rows.ts';

interface ExpiryPrelude {
  readonly client: string;
  readonly summary: string;
  readonly rows: readonly Row[];
}

/** Returns the rows before an expiry's transaction; null if the exchange isn't an expiry. */
export function expiryPrelude(exchange: Exchange, source: ChartSource): ExpiryPrelude | null {
  const { eventLog, ensemble, names, trace } = source;
  const { event, node } = exchange;
  const note = exchange.notes[0]?.note;
  if (note?.type !== 'session-expired' && note?.type !== 'local-session') return null;

  const client = recordedOwnerName(ensemble, eventLog.sessionOwners, note.session);
  const decision = makeRow('fact', exchange, FACT_TEXT.expires(names.node(node), client), { nodes: [node] });
  if ('isForced' in note) return { client, summary: REQUEST_TITLES.forced, rows: [decision] };

  // The client may still be talking to a server that can't pass it on.
  const heard = eventLog.contactsBySession
    .get(note.session)
    ?.findLast((each) => each.node === node && each.event <= event);
  const contacts = latestContacts(eventLog.contactsBySession, note.session, heard?.event ?? event);
  const lastWords = contacts.flatMap((contact) => {
    const message = messageSentBy(eventLog.transcript, traceRowAt(trace, contact.event)?.cause ?? 0);
    if (message === undefined) return [];
    const isOwn = contact.learner === -1;
    return messageRow(
      [message],
      isOwn
        ? FACT_TEXT.lastWord(packetWords(message.packet), names.node(heard?.node ?? contact.node))
        : FACT_TEXT.vouches(names.node(contact.learner), client),
    );
  });

  // A local session has no transaction, and doesn't outlive its server's role.
  const start = note.type === 'session-expired' ? findTimeoutStart(source, exchange, note.session) : null;
  const restart = start !== null && start.event > (heard?.event ?? 0) ? [start] : [];
  const since = restart[0] ?? heard ?? exchange;
  const silence = waitRow(since.at, exchange, WAIT_TEXT.silence(client), [node]);
  const faults = faultRows(source, (lastWords.at(-1) ?? since).event, event, [
    eventLog.sessionOwners.get(note.session) ?? -1,
  ]);

  const timeoutMs = contacts[0]?.touches.find(({ session }) => session === note.session)?.timeoutMs ?? 0;
  return {
    client,
    summary: REQUEST_TITLES.timedOut(timeoutMs),
    rows: sortRows([...lastWords, ...relayWaits(sortRows(lastWords)), ...restart, ...faults, silence, decision]),
  };
}

/** Returns the row at which this leader began to track the session: its opening, or a later takeover. */
function findTimeoutStart({ eventLog, names }: ChartSource, { event, node }: Exchange, session: string): Row | null {
  const term = eventLog.processes.servers.findLast(
    (each) => each.role === 'leader' && each.node === node && each.event < event,
  );
  const opening = eventLog.commits.proposals.findLast(
    ({ txn, ...proposal }) => proposal.event < event && txn.session === session && txn.body.type === 'createSession',
  );

  const leader = names.node(node);
  if (opening?.node === node && opening.event > (term?.event ?? 0)) {
    return makeRow('fact', opening, FACT_TEXT.startsTimeout(leader), { nodes: [node] });
  }
  return term === undefined ? null : makeRow('fact', term, FACT_TEXT.restartsTimeout(leader), { nodes: [node] });
}

/** Returns a row for each long wait until a learner reported its client, which it does only at the leader's ping. */
function relayWaits(lastWords: readonly Row[]): Row[] {
  return lastWords.flatMap((report, i) => {
    const heard = lastWords[i - 1]?.messages[0];
    if (heard === undefined || report.at - heard.receivedAt < LONG_US) return [];
    return waitRow(heard.receivedAt, report, WAIT_TEXT.ping, [heard.to]);
  });
}
