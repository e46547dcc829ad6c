/** What every search says about a ticket that the catalog doesn't model. */

import { findMutation } from '../../mutations/catalog.ts';
import { UNMODELED_BUGS } from '../bugs/descriptions.ts';
import { readTicket, TICKET_TEXT } from '../bugs/tickets.ts';

export interface TicketNote {
  readonly title: string;
  readonly advice: string;
}

/** Within other text, a ticket needs three digits, because logs have hosts such as zookeeper-1. */
const TICKET_IN_TEXT = /\bzookeeper-\d{3,}\b(?!\.\d)/gi;

/**
 * Returns a note for each such ticket in the query. A bare number may be a port, so it counts only if it's a known
 * report's.
 */
export function explainUnmodeledTickets(query: string): TicketNote[] {
  const byNumber = explainKnownReport(`ZOOKEEPER-${query.trim()}`);
  if (byNumber !== null) return [byNumber];

  const names = [query, ...(query.match(TICKET_IN_TEXT) ?? [])];
  const tickets = new Set(names.flatMap((name) => readTicket(name) ?? []));
  return [...tickets].flatMap((ticket) => explainKnownReport(ticket) ?? explainOtherTicket(ticket) ?? []);
}

function explainKnownReport(ticket: string): TicketNote | null {
  for (const { reports, reason } of UNMODELED_BUGS) {
    const report = reports.find(({ issue, versions }) => `ZOOKEEPER-${issue}` === ticket && versions !== '');
    if (report !== undefined) return { title: `${ticket}: ${report.title}`, advice: `It isn't modeled: ${reason}.` };
  }
  return null;
}

function explainOtherTicket(ticket: string): TicketNote | null {
  return findMutation(ticket) === null
    ? { title: TICKET_TEXT.unmodeled(ticket), advice: `${TICKET_TEXT.advice}.` }
    : null;
}
