/**
 * Four-letter words: commands for operators, sent as the first four bytes of a connection to the client port (ADM-01).
 * Every answer depends only on the server's current memory. `crst` and `srst` also reset statistics.
 */

import { int64Decimal } from '../../../base/int64.ts';
import { peek } from '../../../base/parts.ts';
import { hasFeature } from '../config/features.ts';
import { zxidHexText } from '../config/java-text.ts';
import type { ServerContext } from '../context.ts';
import type { RequestProcessors } from '../thread-state.ts';
import { digestText } from '../tree/digest.ts';
import { confText, dirsText, enviText } from './four-letter-conf.ts';
import { dumpText } from './four-letter-dump.ts';
import { mntrText } from './four-letter-mntr.ts';
import { consText, srvrText, statText } from './four-letter-stat.ts';
import { wchcText, wchpText, wchsText } from './four-letter-watches.ts';
import { resetConnectionStats, resetServerStats } from './server-stats.ts';
import { servingChain } from './server-view.ts';

/** ZooTrace's default mask of log categories. The simulator does not use it. */
export const TRACE_MASK = 306;

const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';

const WORDS = [
  'conf',
  'cons',
  'crst',
  'dirs',
  'dump',
  'envi',
  'gtmk',
  'ruok',
  'stmk',
  'srvr',
  'srst',
  'stat',
  'wchc',
  'wchp',
  'wchs',
  'mntr',
  'isro',
  'hash',
] as const;
type Word = (typeof WORDS)[number];

export function isWord(word: string): word is Word {
  const words: readonly string[] = WORDS;
  return words.includes(word);
}

/**
 * Returns the answer; null for an unknown word, or one without an answer. The connection is then closed without a reply
 * (ADM-24).
 */
export function fourLetterWordText(ctx: ServerContext, word: string, asking: number): string | null {
  if (!isWord(word) || ((word === 'dirs' || word === 'hash') && !hasFeature(ctx.config, word))) return null;
  if (!isEnabled(ctx, word)) return `${word} is not executed because it is not in the whitelist.\n`;
  switch (word) {
    case 'ruok':
      return 'imok';
    case 'envi':
      return enviText(ctx);
    case 'gtmk':
      return String(TRACE_MASK);
    case 'stmk':
      return null; // `stmk` sets the trace mask, but the simulator doesn't read the new mask
    case 'isro':
      return isroText(servingChain(ctx));
    default: {
      const chain = servingChain(ctx);
      if (chain !== null) return servingText(ctx, chain, word, asking);
      return word === 'hash' ? NOT_SERVING : `${NOT_SERVING}\n`; // `hash` has no newline here (ADM-21)
    }
  }
}

function isroText(chain: Readonly<RequestProcessors> | null): string {
  if (chain === null) return 'null';
  return chain.role === 'read-only' ? 'ro' : 'rw';
}

/**
 * Whether the word is on the whitelist (CFG-56). Read-only mode also enables `isro`, with which clients search for a
 * read-write server.
 */
function isEnabled(ctx: ServerContext, word: Word): boolean {
  if (word === 'isro' && ctx.config.readOnlyModeEnabled) return true;
  const enabled = ctx.config.fourLetterWhitelist.split(',').map((each) => each.trim());
  return enabled.includes('*') || enabled.includes(word);
}

function servingText(ctx: ServerContext, chain: Readonly<RequestProcessors>, word: Word, asking: number): string {
  switch (word) {
    case 'srvr':
      return srvrText(ctx, chain);
    case 'stat':
      return statText(ctx, chain, asking);
    case 'cons':
      return consText(ctx, asking);
    case 'mntr':
      return mntrText(ctx, chain);
    case 'dump':
      return dumpText(ctx, chain);
    case 'conf':
      return confText(ctx);
    case 'dirs':
      return dirsText(ctx);
    case 'wchs':
      return wchsText(ctx);
    case 'wchc':
      return wchcText(ctx);
    case 'wchp':
      return wchpText(ctx);
    case 'hash':
      return hashText(ctx);
    case 'crst':
      resetConnectionStats(ctx.parts, ctx.refs.stats);
      return 'Connection stats reset.\n';
    case 'srst':
      resetServerStats(ctx.parts, ctx.refs.stats);
      return 'Server stats reset.\n';
    default:
      return '';
  }
}

/** Logged digests of the tree (DIG-07). */
function hashText(ctx: ServerContext): string {
  const { digests } = peek(ctx.parts, ctx.refs.stats);
  return digests.map(({ zxid, digest }) => `${zxidHexText(zxid)}: ${int64Decimal(digestText(digest))}\n`).join('');
}
