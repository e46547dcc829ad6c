/** Finds the common conditions whose meaning shares words with one that isn't valid. It only runs after an error. */

import { ROLE_NAMES } from '../actions/server-ref.ts';
import type { Scope } from './name-scope.ts';
import { listStems } from './word-stems.ts';

/** Each condition with its meaning. SERVER, CLIENT, PATH, and N stand for the author's own. */
const COMMON_CONDITIONS: readonly (readonly [form: string, meaning: string])[] = [
  ['leader elected', 'the election has finished, and a leader exists that has a quorum again'],
  ['new leader', 'a leader was elected after the last fault, as in a failover'],
  ['no leader', 'the quorum is lost, so writes are unavailable'],
  ['leader is SERVER', 'this server still leads, or has become the leader'],
  ['exactly 1 of all are LEADING', 'there is only one leader'],
  ['elections below 1', 'no election has happened since the first, so the leader is unchanged'],
  ['all serving', 'the whole cluster or ensemble is up, stable, healthy, and ready'],
  ['SERVER serving', 'it has joined, or is back: it has recovered, rejoined, synced, and caught up'],
  ['N of all serving', 'at least that many are available, such as a majority'],
  ['N of all are FOLLOWING', 'there are at least that many followers'],
  ['SERVER is down', 'its process has stopped or crashed'],
  ['same tree on all', 'the replicas are in sync and agree: their data is consistent and equal'],
  ['SERVER has applied 1.2', 'it has caught up with this zxid, a committed transaction'],
  ['SERVER has currentEpoch N', 'it is in this epoch'],
  ['PATH exists on all', 'the znode is replicated, so anyone can see it'],
  ['PATH missing on all', 'the znode is deleted or removed everywhere'],
  ['PATH = hello on all', 'the znode contains this data as its value'],
  ['CLIENT is connected', 'it has a session, and has connected or reconnected'],
  ['CLIENT is not connected', 'it has lost its connection'],
  ['CLIENT is read-only', 'its server is in read-only mode'],
  ['session of CLIENT expired', 'it has lost its session, as after a timeout'],
  ['CLIENT received at least 1 events', 'a watch has fired or triggered, and notified it'],
  ['CLIENT holds PATH', 'it has acquired the lock'],
  ['not CLIENT holds PATH', 'it has released or lost the lock'],
];

const MATCHES_MAX = 3;

/**
 * Returns a line for each valid condition that has the most of `words`, with its meaning. The names come from `text`,
 * if it has any.
 */
export function searchConditions(
  text: string,
  words: readonly string[],
  scope: Scope,
  isValid: (condition: string) => boolean,
): string[] {
  // A path alone says nothing about what's meant.
  if (/^[/$]\S*$/.test(text)) return [];

  const operands = chooseOperands(text.split(/[\s,]+/), scope);
  const names = [...scope.servers, ...scope.clients, ...scope.groups, ...scope.bound];
  const meaningful = words.filter((word) => !names.includes(word)).map((word) => (/^[/$]/.test(word) ? 'znode' : word));
  const stems = listStems(meaningful.join(' '));
  const vocabularies = COMMON_CONDITIONS.map(([form, meaning]) => listStems(`${form.replace(OPERAND, '')} ${meaning}`));

  // A word says less if many conditions have it.
  const weigh = (stem: string): number => 1 / vocabularies.filter((own) => own.includes(stem)).length;

  const matches = COMMON_CONDITIONS.flatMap(([form, meaning], i) => {
    const shared = stems.filter((stem) => vocabularies[i]?.includes(stem));
    const condition = form.replace(OPERAND, (operand) => operands[operand] ?? operand);
    const score = shared.reduce((sum, stem) => sum + weigh(stem), 0);
    return shared.some((stem) => stem !== 'no') && isValid(condition) ? [{ condition, meaning, score }] : [];
  });

  matches.sort((a, b) => b.score - a.score);
  const best = matches.filter(({ score }) => 2 * score >= (matches[0]?.score ?? 0)).slice(0, MATCHES_MAX);
  return best.map(({ condition, meaning }) => `${condition}  # ${meaning}`);
}

const OPERAND = /\b(?:SERVER|CLIENT|PATH|N)\b/g;

function chooseOperands(words: readonly string[], scope: Scope): Readonly<Record<string, string | undefined>> {
  const { servers, clients, groups, bound, paths } = scope;
  const roles = ROLE_NAMES.filter((role) => role !== 'leader' && role !== 'all');

  return {
    SERVER: words.find((word) => [...servers, ...bound, ...roles].includes(word)) ?? servers[0],
    CLIENT: words.find((word) => [...clients, ...groups].includes(word)) ?? clients[0],
    PATH: words.find((word) => /^[/$]/.test(word)) ?? paths?.find((path) => /^\/(?!zookeeper)./.test(path)) ?? '/lock',
    N: words.find((word) => /^\d+$/.test(word)) ?? String(Math.floor(servers.length / 2) + 1),
  };
}
