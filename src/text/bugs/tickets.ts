/**
 * Recognizes the names of ZooKeeper's tickets. A ticket's number is never a typo for another, however similar the two
 * are.
 */

import { findMutation } from '../../mutations/catalog.ts';

/** A scenario's folder, or the rest of the ticket's address. */
const PREFIX = /^(?:bugs|releases|https?:\S+\/browse)\//;
/** ZK-706 and a misspelled project need three digits, because zk1 is a host. */
const TICKET = /^(?:zookeeper-(\d{1,9})|(?:zk|zo[a-z]{3,8}r)[-_ ]?(\d{3,9}))$/i;

export const TICKET_TEXT = {
  unmodeled: (ticket: string): string => `${ticket} isn't modeled as a bug`,
  advice: 'To study it, script the steps in its report as a scenario, or plant it by changing a rule',
} as const;

/** Returns the ticket that the whole text names, such as `ZOOKEEPER-706`; null for any other text. */
export function readTicket(text: string): string | null {
  const [, exact, loose] = TICKET.exec(text.trim().replace(PREFIX, '')) ?? [];
  const number = exact ?? loose;
  return number === undefined ? null : `ZOOKEEPER-${Number(number)}`;
}

/**
 * Returns the error for an unknown name that's a ticket or its number; null for any other name. `what` is what was
 * expected.
 */
export function explainUnknownTicket(what: string, name: string): string | null {
  const ticket = readTicket(name) ?? readTicket(`ZK-${name}`);
  if (ticket === null) return null;
  if (findMutation(ticket) !== null) return `unknown ${what} "${name}": did you mean ${ticket}?`;
  return `${TICKET_TEXT.unmodeled(ticket)}. ${TICKET_TEXT.advice}. \`zablab list verbs\` and \`zablab list rules\` show what you can use`;
}
