/** Passes that simplify single values: mode, seed, latency and operations. */

import { isVerb } from '../../actions/catalog.ts';
import {
  isPlainMapping,
  scriptLinesOf,
  asText,
  lineVerb,
  withKey,
  withScriptLine,
  type PlainMapping,
} from './document.ts';
import { tryAcceptCandidate, acceptFirstCandidate, PREFERRED_SEEDS, type ShrinkState } from './state.ts';

export function* tryCoarseMode(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  if (best['mode'] !== 'coarse') yield* tryAcceptCandidate(shrinking, { ...best, mode: 'coarse' });
}

export function* trySimpleSeed(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const seed = asText(best['seed']) ?? '1';
  if (PREFERRED_SEEDS.includes(seed)) return;
  yield* acceptFirstCandidate(
    shrinking,
    PREFERRED_SEEDS.map((each) => withKey(best, 'seed', each)),
  );
}

export function* tryConstantLatency(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const { network } = best;
  const latency = isPlainMapping(network) ? (asText(network['latency']) ?? '') : '';
  if (!latency.includes('..') || !isPlainMapping(network)) return;

  yield* acceptFirstCandidate(
    shrinking,
    ['1ms', latency.split('..')[0] ?? ''].map((each) => withKey(best, 'network', { ...network, latency: each })),
  );
}

/** Replaces operations by shorter or more common ones. */
export function* simplifyOperations(shrinking: ShrinkState): Generator<void> {
  for (let i = 0; i < scriptLinesOf(shrinking.best).length; i++) {
    const line = scriptLinesOf(shrinking.best)[i];
    const verb = line === undefined ? '' : lineVerb(line);
    const operation = line === undefined || isVerb(verb) ? null : asText(line[verb]);
    if (line === undefined || operation === null) continue;

    yield* acceptFirstCandidate(
      shrinking,
      simplerVariants(operation).map((each) => withScriptLine(shrinking.best, i, withOperation(line, verb, each))),
    );
  }
}

function withOperation(line: PlainMapping, verb: string, operation: string): PlainMapping {
  return Object.fromEntries(Object.entries(line).map(([key, value]) => [key, key === verb ? operation : value]));
}

function simplerVariants(operation: string): string[] {
  const [name = '', ...words] = operation.split(/\s+/);
  const path = words.find((word) => word.startsWith('/')) ?? '/a';
  const plain = ['create /a', `${name} ${path}`, `create ${path}`];
  const inner = /^multi(?:read)? \{ (.*?);?(?: |;).*\}$/.exec(operation);
  return [...plain, ...(inner?.[1] === undefined ? [] : [inner[1]])].filter((each) => each.length < operation.length);
}
