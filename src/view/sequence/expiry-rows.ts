/** What comes before an expiry's transaction: the last word from the client, the silence, and the server's decision. */

import { traceRowAt } from '../../ensemble/trace.ts';
import { FACT_TEXT, packetWords, WAIT_TEXT } from '../../text/sequence-rows.ts';
import { REQUEST_TITLES } from '../../text/sequence-titles.ts';
import { latestContacts } from '../record/session-contacts.ts';
import { recordedOwnerName } from '../record/session-owners.ts';
import { messageSentBy } from '../record/transcript.ts';
import { faultRows } from './delays.ts';
import type { ChartSource, Exchange } from './exchange.ts';
import { LONG_US, makeRow, messageRow, sortRows, waitRow, type Row } from './rows.ts';

interface ExpiryPrelude {
  readonly client: string;
  readonly summary: string;
  readonly rows: readonly Row[];
}

/** Returns null if the exchange isn't an expiry. */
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
        ? FACT_TEXT.lastWord(packetWords(message.packet), client)
        : FACT_TEXT.vouches(names.node(contact.learner), client),
    );
  });

  const term = eventLog.processes.servers.findLast(
    (each) => each.role === 'leader' && each.node === node && each.event < event,
  );
  const isRestarted = term !== undefined && term.event > (heard?.event ?? 0);
  const since = (isRestarted ? term : heard) ?? exchange;
  const restart = isRestarted
    ? [makeRow('fact', term, FACT_TEXT.restartsTimeout(names.node(node)), { nodes: [node] })]
    : [];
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

/** A learner reports its clients only when it answers the leader's ping. */
function relayWaits(lastWords: readonly Row[]): Row[] {
  return lastWords.flatMap((report, i) => {
    const heard = lastWords[i - 1]?.messages[0];
    if (heard === undefined || report.at - heard.receivedAt < LONG_US) return [];
    return waitRow(heard.receivedAt, report, WAIT_TEXT.ping, [heard.to]);
  });
}
