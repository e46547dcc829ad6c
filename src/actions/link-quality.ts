/** Delay and loss, as the verbs `link` and `network` read, write, and describe them. */

import * as z from 'zod/mini';
import { formatDuration, latenciesBetween } from '../base/duration.ts';
import { isSameQuality } from '../kernel/link-path.ts';
import type { LinkQuality } from '../kernel/network-state.ts';
import { COUNT_SCHEMA } from './fields.ts';
import { optionalField, type ParsedValue } from './value-shape.ts';
import type { RawScriptLine } from './verb.ts';

/**
 * Lowest bandwidth, in bytes per microsecond. Anything slower could make a transfer's end time exceed the safe
 * integers.
 */
export const BANDWIDTH_MIN = 0.001;

export const LINK_QUALITY_SHAPES = {
  latency: optionalField({ is: 'latency' }, 'The one-way delay of each packet.'),
  loss: optionalField(
    { is: 'share' },
    "The share of packets that are lost. TCP retransmits each one, and later packets wait behind it. How soon depends on the scenario's `timing`.",
  ),
};
export const LINK_QUALITY_FIELDS = {
  latencies: z.array(COUNT_SCHEMA).check(z.minLength(1)),
  lossPerMillion: COUNT_SCHEMA,
};

export function linkQualityFromScript(
  { latency, loss }: ParsedValue<{ is: 'map'; fields: typeof LINK_QUALITY_SHAPES }>,
  usual: LinkQuality,
): LinkQuality {
  return { latencies: latency ?? usual.latencies, lossPerMillion: loss ?? usual.lossPerMillion };
}

/** Returns null if the latencies aren't evenly spaced, because a line can only give a range. */
export function linkQualityToScript(quality: LinkQuality): RawScriptLine | null {
  const { latencies, lossPerMillion } = quality;
  const low = Math.min(...latencies);
  const high = Math.max(...latencies);
  if (!isSameQuality(quality, { latencies: latenciesBetween(low, high), lossPerMillion })) return null;
  return { latency: latencyValue(low, high), loss: formatPacketLoss(lossPerMillion) };
}

/** Formats a delay for a script line, such as `80ms` or `1ms..2ms`. */
function latencyValue(lowUs: number, highUs: number): string {
  return lowUs === highUs ? formatDuration(lowUs) : `${formatDuration(lowUs)}..${formatDuration(highUs)}`;
}

export function formatPacketLoss(perMillion: number): string {
  return `${perMillion / 10_000}%`;
}

/** Formats a delay for reading, such as `80 ms` or `0.2–2 ms`. */
export function formatDelayRange(lowUs: number, highUs: number): string {
  return `${lowUs === highUs ? '' : `${lowUs / 1000}–`}${highUs / 1000} ms`;
}

/** Converts bytes per microsecond to Mbit/s. */
export function megabits(bandwidth: number): number {
  return Math.round(bandwidth * 8e6) / 1e6;
}

export function describeLinkQuality({ latencies, lossPerMillion, bandwidth }: LinkQuality): string {
  const delay = formatDelayRange(Math.min(...latencies), Math.max(...latencies));
  return `${lossPerMillion === 0 ? 'no' : formatPacketLoss(lossPerMillion)} packet loss and a delay of ${delay}${bandwidth === undefined ? '' : `, at ${megabits(bandwidth)} Mbit/s`}`;
}
