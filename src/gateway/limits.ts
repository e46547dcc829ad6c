/**
 * Resource limits of a served ensemble: this process's memory and the number of znodes.
 *
 * A real server exits when its heap is full, and so does this ensemble. It first prints a warning, then the cause and
 * the remedy. Without this check, the JavaScript engine would abort with a stack trace.
 */

import { constants, PerformanceObserver, type PerformanceEntry } from 'node:perf_hooks';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { InputError } from '../scenario/input-error.ts';
import { ZNODES_MAX } from '../zookeeper/server/tree/digest.ts';
import {
  describeHeapLimit,
  heapLimitBytes,
  oldGenerationBytes,
  USABLE_HEAP_FRACTION,
  withoutReserve,
} from './heap-usage.ts';

interface Limits {
  /** Throws an InputError if a limit is reached. Called every turn, so it must be cheap. */
  readonly check: () => void;
  readonly stop: () => void;
}

interface Limit {
  readonly name: string;
  /** Returns the used fraction of the limit. */
  readonly share: () => number;
  readonly warning: string;
  readonly end: string;
}

const WARNING_FRACTION = 0.8;
/**
 * Fraction of the heap that an ensemble with a data directory may fill. Opening the directory again takes more than
 * writing it did.
 */
const STORED_HEAP_FRACTION = 0.75;
/**
 * Fraction of the heap that an ensemble may always use beyond the data it loaded, so that a full data directory can be
 * read and cleaned up.
 */
const REOPENED_HEAP_FRACTION = 0.05;

export function watchResourceLimits(ensemble: Ensemble, warn: (line: string) => void, isStored = false): Limits {
  const limitBytes = heapLimitBytes();
  let usedBytes = 0;
  let usableBytes: number | null = isStored
    ? null
    : Math.min(USABLE_HEAP_FRACTION * limitBytes, withoutReserve(limitBytes));

  // Memory is measured only after a full collection, because otherwise garbage would count too.
  const observer = new PerformanceObserver((list) => {
    if (list.getEntries().some(isFullCollection)) usedBytes = oldGenerationBytes();
  });
  observer.observe({ entryTypes: ['gc'] });
  const limits = [
    memoryLimit(limitBytes, () => usedBytes / (usableBytes ??= usableWithStore(limitBytes))),
    znodeLimit(ensemble),
  ];

  const warned = new Set<Limit>();
  const check = (): void => {
    for (const limit of limits) {
      const share = limit.share();
      if (share < WARNING_FRACTION) continue;
      if (share >= 1) throw new InputError({ file: limit.name, line: 0, column: 0 }, limit.end);
      if (warned.has(limit)) continue;

      warned.add(limit);
      warn(`${limit.name}: ${limit.warning}`);
    }
  };

  return { check, stop: () => observer.disconnect() };
}

/**
 * Returns how many heap bytes an ensemble with a data directory may use. Call it once the servers have loaded their
 * data.
 */
function usableWithStore(limitBytes: number): number {
  const fraction = Math.max(STORED_HEAP_FRACTION, oldGenerationBytes() / limitBytes + REOPENED_HEAP_FRACTION);
  return Math.min(USABLE_HEAP_FRACTION, fraction) * limitBytes;
}

function memoryLimit(limitBytes: number, share: () => number): Limit {
  const { mb, remedy } = describeHeapLimit(limitBytes);
  return {
    name: 'memory',
    share,
    warning: `this process has used most of its ${mb} MB, and the ensemble will stop when it runs out. ${remedy}`,
    end: `this process has used all of its ${mb} MB, so the ensemble has stopped. ${remedy}`,
  };
}

function znodeLimit(ensemble: Ensemble): Limit {
  const count = ({ refs }: Ensemble['servers'][number]): number => peek(ensemble.world.parts, refs.tree).nodeCount;
  return {
    name: 'znodes',
    share: () => ensemble.servers.reduce((most, server) => Math.max(most, count(server)), 0) / ZNODES_MAX,
    warning: `the ensemble has reached ${WARNING_FRACTION * 100}% of its limit of ${ZNODES_MAX} znodes and will stop at the limit.`,
    end: `the ensemble has reached its limit of ${ZNODES_MAX} znodes and has stopped.`,
  };
}

/** Whether the entry is a full garbage collection. The types of @types/node lack `detail`. */
function isFullCollection(entry: PerformanceEntry & { readonly detail?: { readonly kind?: number } }): boolean {
  return entry.detail?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;
}
