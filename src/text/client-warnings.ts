/** User-facing text for the warnings in a client's history. */

import { pluralize } from '../base/english.ts';
import { shortTimeText, timeSpanText } from './time.ts';

const at = (us: number): string => `At ${shortTimeText(us)},`;

export const CLIENT_WARNING_TEXT = {
  line: (text: string): string => `Warning: ${text}`,
  headline: (client: string, us: number, text: string): string =>
    `Warning for ${client} at ${shortTimeText(us)}: ${text}`,
  more: (count: number): string => `and ${pluralize(count, 'more warning')}`,
  evidence: (command: string): string => `For the evidence: ${command}`,

  orphan: (path: string): string => `a retried create leaves ${path} orphaned`,
  lostCreate: (us: number, request: string, path: string): string =>
    `${at(us)} it sent ${request}. That created ${path}, but no reply arrived.`,
  retried: (us: number, path: string): string => `${at(us)} it tried again in the same session and got ${path}.`,
  orphanRemains: (path: string): string => `It never deleted ${path}, which still exists at the end of the run.`,
  orphanDeleted: (path: string, us: number, by: 'request' | 'session-end'): string =>
    `It never deleted ${path}, which stayed until ${by === 'request' ? 'another session deleted it' : 'the session ended'} at ${shortTimeText(us)}.`,
  orphanRemedy: 'Put a unique token in the name, and look for it among the children before retrying.',

  leftover: (path: string): string => `a lost delete leaves ${path} behind, and another client waits for it`,
  lostDelete: (us: number, request: string): string =>
    `${at(us)} it sent ${request}, which never took effect. It reconnected, but didn't retry.`,
  watchedBy: (session: string): string => `Session ${session} set a watch on the znode.`,
  leftoverRemedy: 'Retry a delete after a connection loss, until it succeeds or gets NONODE.',

  stale: (path: string): string =>
    `it seems to rely on ${path}, which is deleted because it belongs to an earlier session`,
  createdEarlier: (us: number, session: string, path: string): string =>
    `${at(us)} its session ${session} created ${path}.`,
  seen: (us: number, session: string, request: string, op: string): string =>
    `${at(us)} its new session ${session} sent ${request} and ${
      op === 'exists'
        ? 'found the znode'
        : op.startsWith('getChildren')
          ? 'saw that znode first in line'
          : 'got NODEEXISTS'
    }.`,
  vanished: (us: number, connectedUs: number): string =>
    `${at(us)} the earlier session ended. The client stayed connected for ${timeSpanText(connectedUs)} without creating a replacement.`,
  staleRemedy:
    "Compare the znode's ephemeralOwner with the current session ID, or watch the znode and create it again.",
} as const;
