/**
 * Identifies a saved trace of lab 7. This file is separate from the schema so that the web UI can recognize a trace
 * without loading the reader.
 */
export const TRACE_FORMAT = 'zablab trace';
export const TRACE_VERSION = 1;
export const TRACE_EXTENSION = '.trace.json';
export const TRACE_BYTES_MAX = 100_000_000;

const START = new RegExp(String.raw`\{\s*"format":\s*"${TRACE_FORMAT}"`);

/** Whether a file is meant to be a trace, based on its name or its first characters. */
export function isTraceFile(name: string, start: string): boolean {
  return name.toLowerCase().endsWith(TRACE_EXTENSION) || START.test(start);
}
