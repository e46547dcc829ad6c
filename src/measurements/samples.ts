/**
 * A record of each request of a workload, for plots and timelines. Old ones are thinned out, so a long run needs no
 * more memory.
 */

import type { Zxid } from '../base/zxid.ts';
import { itemAt, makeChunkedList, pushItem, type ChunkedList } from '../properties/ghost/chunked-list.ts';

/**
 * confirmed: the client got a success reply.
 * failed: the request was rejected or never sent.
 * unknown: it was sent, but no answer came.
 * lost: it was a confirmed write, and a later leader doesn't have it.
 */
export type RequestOutcome = 'confirmed' | 'failed' | 'unknown' | 'lost';

/** Times are virtual microseconds. A request's latency is `endedAt - dueAt`. */
export interface RequestSample {
  readonly workload: string;
  /** The command's own name in measurements; null unless the workload has several. */
  readonly command: string | null;
  /** Node index of the client. */
  readonly client: number;
  readonly call: number;
  readonly isWrite: boolean;
  /** Whether the command consists of several requests, as `lock` does. */
  readonly isSequence: boolean;
  /**
   * Whether its latency counts. It doesn't during a warmup, or if the request had to wait for its client's first
   * connection.
   */
  readonly isTimed: boolean;
  readonly dueAt: number;
  /** Together, these identify the request at the servers. `xid` is 0 if it was never sent. */
  readonly session: string;
  readonly xid: number;
  readonly endedAt: number | null;
  /** ID of the event in which the client submitted the request. */
  readonly event: number;
  readonly outcome: RequestOutcome | 'waiting';
  /** Null while the request waits, and if the client's process died first. */
  readonly error: string | null;
  /** Transaction of a confirmed write; otherwise -1. */
  readonly zxid: Zxid;
}

const SAMPLES_MAX = 20_000;
/** The newest samples, which are never thinned out. */
const RECENT_SAMPLES = 10_000;
/** Most samples left after thinning: enough for one per outcome and client, even with the maximum number of clients. */
const THINNED_SAMPLES_MAX = 5000;

/** Appends a finished request, and returns the list to use from now on. */
export function addSample(samples: ChunkedList<RequestSample>, sample: RequestSample): ChunkedList<RequestSample> {
  pushItem(samples, sample);
  if (samples.length < SAMPLES_MAX) return samples;
  const all = listSamples(samples);
  return sampleListOf([...thinOut(all.slice(0, -RECENT_SAMPLES)), ...all.slice(-RECENT_SAMPLES)]);
}

export function listSamples(samples: ChunkedList<RequestSample>): RequestSample[] {
  return Array.from({ length: samples.length }, (_, i) => itemAt(samples, i) ?? []).flat();
}

export function sampleListOf(samples: readonly RequestSample[]): ChunkedList<RequestSample> {
  const list = makeChunkedList<RequestSample>();
  for (const sample of samples) pushItem(list, sample);
  return list;
}

/**
 * Keeps the slowest request of each client and outcome in each slot of time. Slots double in length until few enough
 * samples remain.
 */
function thinOut(samples: readonly RequestSample[]): readonly RequestSample[] {
  const spanUs = (samples.at(-1)?.endedAt ?? 0) - (samples[0]?.endedAt ?? 0);
  let slotUs = 1;
  while (slotUs * THINNED_SAMPLES_MAX < spanUs) slotUs *= 2;
  let kept = samples;
  for (; kept.length > THINNED_SAMPLES_MAX; slotUs *= 2) {
    const slowest = new Map<string, RequestSample>();
    for (const sample of kept) {
      const key = `${sample.client} ${sample.outcome} ${Math.floor(sample.dueAt / slotUs)}`;
      const other = slowest.get(key);
      if (other === undefined || latencyOf(sample) > latencyOf(other)) slowest.set(key, sample);
    }
    const chosen = new Set(slowest.values());
    kept = kept.filter((sample) => chosen.has(sample));
  }

  return kept;
}

function latencyOf({ dueAt, endedAt }: RequestSample): number {
  return (endedAt ?? Infinity) - dueAt;
}
