/** Turns the bytes of a log, gzipped or not, into lines. */

import { Gunzip } from 'fflate';
import { textDecoderFor } from '../../scenario/share/decode-text.ts';
import type { LogFileSummary } from '../log-reader.ts';
import { makeLineSplitter } from '../read/lines.ts';

export interface LogByteDecoder {
  readonly push: (bytes: Uint8Array) => void;
  readonly end: () => void;
  /** Says why the file isn't a log; null if it is one. Call it after `end`. */
  readonly refusal: () => string | null;
}

interface Sink {
  readonly push: (bytes: Uint8Array) => void;
  readonly end: () => void;
}

interface Log {
  readonly file: LogFileSummary;
  readonly push: (line: string) => void;
  readonly end: () => void;
}

export function makeLogByteDecoder(log: Log): LogByteDecoder {
  const lines = makeLineSplitter(log.push);
  let start = '';
  const text = afterPeeking((first) => {
    start = String.fromCharCode(...first.subarray(0, 300));
    const decoder = textDecoderFor(first);
    return { push: (bytes) => lines.push(decoder.decode(bytes, { stream: true })), end: lines.end };
  });

  const input = afterPeeking(([a, b]) => (a === 0x1f && b === 0x8b ? gunzipSink(text, log.file) : text));
  return {
    push: input.push,
    end: () => {
      input.end();
      log.end();
    },
    refusal: () => rejectionReason(log.file, start),
  };
}

/** Enough for a byte order mark, and for gzip's magic number. */
const PEEK_BYTES = 3;

/** Chooses a sink by the first bytes, which a pipe may deliver one at a time. */
function afterPeeking(choose: (first: Uint8Array) => Sink): Sink {
  let sink: Sink | null = null;
  let first: Uint8Array = new Uint8Array(0);
  const open = (): Sink => {
    sink = choose(first);
    sink.push(first);
    return sink;
  };
  return {
    push: (bytes) => {
      if (sink !== null) return sink.push(bytes);
      first = first.length === 0 ? bytes : Uint8Array.from([...first, ...bytes]);
      if (first.length >= PEEK_BYTES) open();
    },
    end: () => (sink ?? open()).end(),
  };
}

/** Decompresses this much at a time, which yields at most about 16 MB. */
const GUNZIP_CHUNK_BYTES = 0x4000;

function gunzipSink(sink: Sink, file: LogFileSummary): Sink {
  const made: Uint8Array[] = [];
  const stream = new Gunzip((piece) => made.push(piece));
  const feed = (bytes: Uint8Array, isLast: boolean): void => {
    try {
      if (!file.isTruncated) stream.push(bytes, isLast);
    } catch {
      file.isTruncated = true;
    }
    for (const piece of made.splice(0)) sink.push(piece);
  };
  return {
    push: (bytes) => {
      for (let at = 0; at < bytes.length; at += GUNZIP_CHUNK_BYTES) {
        feed(bytes.subarray(at, at + GUNZIP_CHUNK_BYTES), false);
      }
    },
    end: () => {
      feed(new Uint8Array(0), true);
      sink.end();
    },
  };
}

const GC_LOG = /\]\[gc[\] ,]|\[GC \(|^Memory: \d+k page/m;

function rejectionReason({ isLog, isTruncated, firstUnread }: LogFileSummary, start: string): string | null {
  if (/^ZK(?:LG|SN)/.test(start)) {
    return "This is a transaction log or snapshot, not a server's text log. Use `zablab inspect` to read it.";
  }

  if (
    ['PK\x03', 'BZh9', '\xfd7zXZ', '(\xb5/\xfd'].some((magic) => start.startsWith(magic)) ||
    start.startsWith('ustar', 257)
  ) {
    return 'This is an archive. Extract the logs first. Only gzip can be read directly.';
  }

  if (isLog) return null;
  if (isTruncated) return 'This gzip file is truncated or damaged, and no log line could be read from it.';
  if (GC_LOG.test(start)) return "This is the JVM's GC log, which Zablab can't read. Use the server's own log instead.";
  if (firstUnread === null && start.trim() === '') return 'This file has no log lines.';

  const example = firstUnread === null ? '' : ` Line ${firstUnread.line} is "${firstUnread.text}".`;
  return `This doesn't look like a ZooKeeper log. No line has a log level such as INFO or WARN, an exception, or a known message.${example}`;
}
