/** What the reader has done in a challenge, and how much time that takes. */

import { isRecord } from '../../scenario/yaml-text.ts';
import { clientFacts, isClientInState } from '../conditions/client-state.ts';
import type { StepHost } from './play-step.ts';
import { currentEvent } from './simulation-host.ts';

export interface ReaderAction {
  /** The event that it followed. */
  readonly behind: number;
  readonly at: number;
  readonly verb: string;
  readonly value: unknown;
}

/** Long enough for a write across the world, and shorter than the usual timeouts. */
const REPLY_WAIT_MAX_US = 300_000;
/** A client only counts a command as pending once its thread has picked it up. */
const PICKUP_US = 100;
/** Lets a write reach the other servers and fire their watches. */
const SETTLE_US = 3000;

export function listReaderActions(host: StepHost): ReaderAction[] {
  return host.simulation().log.flatMap(({ behind, at, written }) => {
    if (written === undefined || behind < host.history.from || behind >= currentEvent(host)) return [];
    const line: unknown = JSON.parse(written);
    const [entry] = isRecord(line) ? Object.entries(line) : [];
    return entry === undefined ? [] : [{ behind, at, verb: entry[0], value: entry[1] }];
  });
}

/** If the verb is a client's name, runs until that client has its replies. Any other action takes no time. */
export function awaitReplies(host: StepHost, verb: string): void {
  if (!host.context().ensemble.clients.some(({ name }) => name === verb)) return;
  const start = host.now();
  while (host.advance(start + PICKUP_US));
  const isIdle = (): boolean => isClientInState(clientFacts(host.context().ensemble, verb), 'idle');
  while (!isIdle() && host.advance(start + REPLY_WAIT_MAX_US));
  const end = Math.min(host.now() + SETTLE_US, start + REPLY_WAIT_MAX_US);
  while (host.advance(end));
}
