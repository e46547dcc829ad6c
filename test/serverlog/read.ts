// Reads logs the way the command and the browser do.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { makeLogByteDecoder } from '../../src/serverlog/decode/bytes.ts';
import { emptyLogs, openLog } from '../../src/serverlog/log-reader.ts';
import { buildIncidentReport, type IncidentReport } from '../../src/serverlog/report.ts';

export const SAMPLES = fileURLToPath(new URL('samples/', import.meta.url));
export const sample = (name: string): string => readFileSync(SAMPLES + name, 'utf8');

/**
 * Three real 3.8.0 servers, without stack frames. A minute apart, the leader is killed, both followers are killed, a
 * client freezes, the leader freezes, the leader is stopped while a follower is down, and a follower is killed.
 */
export const sixIncidents = (): string => gunzipSync(readFileSync(`${SAMPLES}six-incidents.txt.gz`)).toString();

/** The browser's example: the leader, s3, freezes for twelve seconds, and the others elect s2. */
export const FROZEN = ['s1', 's2', 's3'].map((name) =>
  fileURLToPath(new URL(`../../web/pages/incident/sample/${name}.txt`, import.meta.url)),
);

export function reportOn(files: readonly (string | Uint8Array)[], eventsMax?: number): IncidentReport {
  const logs = emptyLogs(eventsMax);
  for (const [i, content] of files.entries()) {
    const reader = makeLogByteDecoder(openLog(logs, `${i + 1}.log`));
    reader.push(Buffer.from(content));
    reader.end();
  }
  return buildIncidentReport(logs);
}

/** A line in ZooKeeper's default layout, at this many seconds after 09:00. */
export function logLine(seconds: number, sid: number, level: string, message: string): string {
  const time = new Date(Date.UTC(2025, 1, 11, 9) + seconds * 1000)
    .toISOString()
    .replace('T', ' ')
    .replace('.', ',')
    .slice(0, -1);
  return `${time} [myid:${sid}] - ${level}  [main:QuorumPeer@1] - ${message}\n`;
}
