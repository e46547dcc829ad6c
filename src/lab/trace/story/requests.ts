/** Rebuilds the clients' requests from a trace. */

import type { ClientCall } from '../../replicated-log/state.ts';
import { actionsOf, type History, type Moment } from './history.ts';

export interface TracedRequest extends ClientCall {
  readonly command: string;
  /** The events in which servers received it. */
  readonly arrivals: readonly Moment[];
  /** The event that completed it; null if none did. */
  readonly reply: Moment | null;
}

export function traceRequests({ moments, trace }: History): TracedRequest[] {
  const requests = new Map<string, TracedRequest & { readonly arrivals: Moment[] }>();
  for (const moment of moments) {
    const { node, event, arrival } = moment;
    for (const { n, command } of actionsOf(moment, 'request')) {
      const [op, key, value] = command.split(' ');
      if (requests.has(`${node} ${n}`) || key === undefined || (op !== 'get' && op !== 'put' && op !== 'append')) {
        continue;
      }
      const call = {
        client: trace.clients.indexOf(node),
        op,
        key,
        value: value === undefined ? '' : `${value} `,
        from: event.at,
      } as const;
      requests.set(`${node} ${n}`, {
        ...call,
        to: Infinity,
        answer: null,
        entry: -1,
        command,
        arrivals: [],
        reply: null,
      });
    }

    if (arrival === null) continue;

    const { action, sender } = arrival;
    if (action.do === 'request') requests.get(`${sender.node} ${action.n}`)?.arrivals.push(moment);
    if (action.do !== 'reply') continue;

    const request = requests.get(`${node} ${action.n}`);
    if (request === undefined) continue;

    requests.set(`${node} ${action.n}`, {
      ...request,
      to: event.at,
      answer: request.op === 'get' ? action.value : null,
      reply: sender,
    });
  }
  return [...requests.values()];
}

/** The attempts that a server didn't turn away. */
export function acceptedAttempts({ arrivals }: TracedRequest, end: Moment): Moment[] {
  return arrivals.filter((moment) => moment.number <= end.number && actionsOf(moment, 'reject').length === 0);
}
