/**
 * The queries of the visible panes. During playback they travel with each frame, so that every pane draws the same
 * instant.
 */
import type { FrameQuery } from '../../protocol/protocol.ts';

export interface QuerySubscriber {
  readonly query: () => FrameQuery;
  readonly onResult: (result: unknown) => void;
}

const subscribers = new Set<QuerySubscriber>();

/** Returns a function that ends the subscription. */
export function subscribeToFrames(subscriber: QuerySubscriber): () => void {
  subscribers.add(subscriber);
  return () => subscribers.delete(subscriber);
}

export function frameSubscribers(): readonly QuerySubscriber[] {
  return [...subscribers];
}
