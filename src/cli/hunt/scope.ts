/** Says what a hunt tested and how to search longer, so that finding no harm doesn't pass for a proof. */

import { formatCount, joinWithAnd, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { customMutationRules, isCustomMutation } from '../../mutations/custom-mutations.ts';
import { canRunAsRealServer } from '../../real-server/release.ts';
import { describeMissingEffect } from '../../search/effect/effect-text.ts';
import { SEEDS_PER_CHUNK } from '../../search/hunt/hunt-state.ts';
import { couldWalksHelp, suggestOtherSizes } from '../../search/hunt/miss-advice.ts';
import { getsLongSearch, OWN_CHANGE_SEEDS } from '../../search/hunt/own-change.ts';
import { showedNoHarm } from '../../search/hunt/refinement-text.ts';
import { APPLICATION_STRATEGY } from '../../search/strategies/strategy.ts';
import { shellQuote } from '../io/run-options.ts';
import type { HuntJson } from './json.ts';
import { parseShard } from './options.ts';
import { countRunsOfThisBuild } from './other-builds.ts';
import { unusedOutFlag } from './output-directory.ts';
import { huntCommandText, strategyFlags, unrequestedSeeds, type HuntRequest } from './request.ts';

/** Either takes a minute or a few. */
const NEXT_SEEDS_MIN = { servers: 1000, application: 32 } as const;

/** Names what was tested, unless the counterexamples already do. */
export function testedLines(json: HuntJson): string[] {
  const { preset, mutations, found, aborted, given, script, untested = [] } = json;
  const isClean = found.length + aborted.length === 0;
  const runs = countRunsOfThisBuild(json);
  if (isClean && (runs === 0 || describeMissingEffect(json) !== null)) return [];

  const unnamed = mutations
    .filter((id) => !untested.some(({ bug }) => bug === id))
    .filter((id) => (isClean || isCustomMutation(id)) && !found.some((each) => each.mutations.includes(id)));

  // Without a bug or a scenario, a hunt tests the source, which the user may have edited.
  const isBare = mutations.length === 0 && given === null && script === undefined;
  const servers = preset === 'fixed' ? (isBare ? ["this build's servers"] : []) : [`ZooKeeper ${preset}`];
  const tested = [...(isClean ? servers : []), ...unnamed.map(changeText)];
  if (tested.length === 0) return [];

  const names = escapeControlChars(joinWithAnd(tested));
  return [
    isClean ? `Tested ${names}. ${pluralize(runs, 'run')} found nothing, but other seeds might.` : `Tested ${names}.`,
  ];
}

function changeText(id: string): string {
  const rules = customMutationRules(id);
  return rules.length === 0 ? id : `${id} (your ${joinWithAnd(rules)})`;
}

/** Names the next seeds, because the same command would run the same ones again. */
export function nextSeedLines(json: HuntJson, request: HuntRequest): string[] {
  const { out, merge, resume } = request;
  const { runs, found, seeds } = json;
  const others = [...(out === undefined ? [] : [unusedOutFlag()]), ...(resume === true ? strategyFlags(json) : [])];
  const shards = request.shard === undefined ? 1 : parseShard(request.shard).of;
  const count =
    shards * Math.max(runs, NEXT_SEEDS_MIN[json.strategy === APPLICATION_STRATEGY ? 'application' : 'servers']);
  const flagsAfter = (last: number): string => `\`${[`--seeds ${last + 1}..${last + count}`, ...others].join(' ')}\``;
  const isOwn = getsLongSearch(json, json);
  if (isOwn && found.length > 0 && found.every(showedNoHarm)) {
    return [
      `To search longer, hunt with ${flagsAfter(Math.max(...found.map(({ seed }) => seed)) + OWN_CHANGE_SEEDS)}.`,
    ];
  }

  const unrequested = unrequestedSeeds(json);
  if (unrequested === null) {
    const isOpen =
      isOwn && seeds !== null && merge === undefined && json.complete && found.length + json.aborted.length === 0;
    return isOpen ? [`To search longer, hunt with ${flagsAfter(seeds.last)}.`] : [];
  }

  const { first, last } = unrequested;
  const range = first === last ? `seed ${first}` : `seeds ${first}..${last}`;
  const ran = runs === last - first + 1 ? range : `${formatCount(runs)} of the ${range}`;
  const next = findNextSeed(json, shards);
  return [`Ran ${ran}. To continue ${next > last ? 'with new ones' : 'without a gap'}, add ${flagsAfter(next - 1)}.`];
}

/** Returns the first seed that didn't run. Shards take turns with chunks, so they continue from the start of its round. */
function findNextSeed({ chunks }: HuntJson, shards: number): number {
  const round = shards * SEEDS_PER_CHUNK;

  const following = chunks.map(({ last }) => last + 1 + (last % SEEDS_PER_CHUNK === 0 ? round - SEEDS_PER_CHUNK : 0));
  const next = Math.min(...following.filter((seed, i) => chunks[i + 1]?.first !== seed));
  return shards === 1 ? next : next - ((next - 1) % round);
}

/** Suggests another size and walks if a hunt missed its chosen bugs. */
export function missAdviceLines(json: HuntJson, request: HuntRequest): string[] {
  const isMiss = json.runs > 0 && json.found.length + json.aborted.length === 0;
  if (!isMiss || !couldWalksHelp(json) || request.merge !== undefined) return [];

  const sizes = suggestOtherSizes(json, json.given?.['ensemble']);
  const invariants = (request.invariant ?? []).map((id) => ` --invariant ${id}`).join('');
  return [
    ...(sizes === null ? [] : [sizes]),
    'Walks aim a fault at each step of the protocol, so they find narrower races:',
    `  ${huntCommandText(request)}${invariants} --strategy walks`,
  ];
}

/** Suggests `confirm` if the hunt saved counterexamples of a release that can be run. */
export function confirmLines({ preset, found, strategy }: HuntJson, { out }: HuntRequest): string[] {
  if (out === undefined || found.length === 0 || strategy === APPLICATION_STRATEGY || !canRunAsRealServer(preset)) {
    return [];
  }
  return [
    `To try them on a real ZooKeeper ${preset} (add --jar unless that's Debian's package):`,
    `  zablab confirm ${shellQuote(out)}`,
  ];
}
