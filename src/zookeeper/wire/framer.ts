/*
 * Splits a byte stream into frames as its chunks arrive (WIRE-02). It buffers at most one incomplete frame. The buffer grows with the received bytes,
 * not with the announced length, so a connection that only announces a large frame uses no memory.
 */
import { readerOfFrame, readInt } from './reader.ts';

/** Default of `jute.maxbuffer` in Java, in bytes. */
export const JUTE_MAXBUFFER = 0xfffff;

const lengthSize = 4;
const NOTHING = new Uint8Array(0);

/** Commands of the administration interface (ADM-01). They replace the length at the start of a connection. */
const FOUR_LETTER_WORDS: ReadonlySet<string> = new Set(
  'conf cons crst dirs dump envi gtmk hash isro mntr ruok srst srvr stat stmk wchc wchp wchs'.split(' '),
);
/** Bytes that an interrupted telnet client sends. FourLetterCommands calls them "telnet close". */
const TELNET_CLOSE = '\xff\xf4\xff\xfd';

export type Piece =
  /** The body may be a view of the current chunk. Use it before the chunk's memory is reused. */
  | { readonly type: 'frame'; readonly body: Uint8Array }
  | { readonly type: 'four-letter-word'; readonly word: string }
  /** The connection ends after an invalid length (WIRE-19). */
  | { readonly type: 'bad-length'; readonly length: number };

export interface Framer {
  readonly frameMax: number;
  /** Whether a four-letter word may follow. True only before the first frame. */
  expectsWord: boolean;
  /** Whether the stream has ended with a four-letter word or an invalid length. Later bytes are ignored. */
  isOver: boolean;
  /** Length of the current frame. Null while the length itself is incomplete. */
  length: number | null;
  /** Buffer with the received part of the current frame or length. Its first `heldLength` bytes are valid. */
  held: Uint8Array;
  heldLength: number;
}

/** Makes a framer. `frameMax` is the largest accepted frame in bytes. Only the server side accepts four-letter words. */
export function makeFramer(side: 'client' | 'server', frameMax = JUTE_MAXBUFFER): Framer {
  return { frameMax, expectsWord: side === 'server', isOver: false, length: null, held: NOTHING, heldLength: 0 };
}

/** Processes the next chunk and returns the pieces that it completes. */
export function piecesOf(framer: Framer, chunk: Uint8Array): Piece[] {
  const pieces: Piece[] = [];
  for (let at = 0; !framer.isOver;) {
    const size = framer.length ?? lengthSize;
    const part = chunk.subarray(at, at + size - framer.heldLength);
    at += part.length;
    const whole = wholeOf(framer, part, size);
    if (whole === null) break; // the chunk ends here

    if (framer.length === null) {
      onLength(framer, whole, pieces);
    } else {
      framer.length = null;
      pieces.push({ type: 'frame', body: whole });
    }
  }
  return pieces;
}

/** Returns `size` bytes if `part` completes them, otherwise null. */
function wholeOf(framer: Framer, part: Uint8Array, size: number): Uint8Array | null {
  if (framer.heldLength === 0 && part.length === size) return part;
  const length = framer.heldLength + part.length;
  if (framer.held.length < length) {
    // The size at least doubles, so that a frame in many small chunks is not copied for each of them.
    const larger = new Uint8Array(Math.min(size, Math.max(length, 2 * framer.held.length)));
    larger.set(framer.held.subarray(0, framer.heldLength));
    framer.held = larger;
  }

  framer.held.set(part, framer.heldLength);
  framer.heldLength = length;
  if (length < size) return null;

  const whole = framer.held.subarray(0, size);
  framer.held = NOTHING;
  framer.heldLength = 0;
  return whole;
}

function onLength(framer: Framer, bytes: Uint8Array, pieces: Piece[]): void {
  const word = framer.expectsWord ? wordOf(bytes) : null;
  framer.expectsWord = false;
  const length = readInt(readerOfFrame(bytes));
  if (word !== null) pieces.push({ type: 'four-letter-word', word });
  else if (length < 0 || length > framer.frameMax) pieces.push({ type: 'bad-length', length });
  else framer.length = length;

  framer.isOver = framer.length === null;
}

function wordOf(bytes: Uint8Array): string | null {
  const letters = String.fromCharCode(...bytes);
  if (letters === TELNET_CLOSE) return 'telnet close';
  return FOUR_LETTER_WORDS.has(letters) ? letters : null;
}
