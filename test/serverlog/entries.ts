// Builds the log entries of small incidents.

import { logLine } from './read.ts';

export const warn = (seconds: number, sid: number, message: string): string => logLine(seconds, sid, 'WARN', message);
export const info = (seconds: number, sid: number, message: string): string => logLine(seconds, sid, 'INFO', message);
export const fsync = (seconds: number, sid: number, ms: number): string =>
  warn(seconds, sid, `fsync-ing the write ahead log in SyncThread:${sid} took ${ms}ms`);
export const heapFull = (seconds: number, sid: number): string =>
  warn(seconds, sid, 'Failed\njava.lang.OutOfMemoryError: Java heap space');
export const leads = (seconds: number, sid: number): string =>
  info(seconds, sid, 'LEADING') +
  info(
    seconds,
    sid,
    'Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x100000000',
  );
export const follows = (seconds: number, sid: number): string =>
  info(seconds, sid, 'FOLLOWING') + info(seconds, sid, 'Learner received UPTODATE message');
export const losesLeader = (seconds: number, sid: number, exception = 'java.io.EOFException'): string =>
  warn(seconds, sid, `Exception when following the leader\n${exception}`) + info(seconds, sid, 'LOOKING');
export const refusedBy = (seconds: number, sid: number, peer: number): string =>
  warn(
    seconds,
    sid,
    `Cannot open channel to ${peer} at election address /192.0.2.3:3888\njava.net.ConnectException: Connection refused`,
  );
export const opens = (seconds: number, sid: number): string =>
  info(seconds, sid, `Committing global session 0x1${seconds}`);
export const starts = (seconds: number, sid: number): string => info(seconds, sid, 'Starting quorum peer');
export const restarts = (seconds: number, sid: number): string => starts(seconds, sid) + follows(seconds + 1, sid);
export const followerTimesOut = (seconds: number): string =>
  warn(seconds, 3, 'Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out');
export const expires = (seconds: number, sid = 3): string =>
  info(seconds, sid, 'Expiring session 0x7a, timeout of 6000ms exceeded');
export const closesSocket = (seconds: number): string =>
  info(seconds, 3, 'Unable to read additional data from client sessionid 0x7a, likely client has closed socket');
export const timeAt = (seconds: number): string => info(seconds, 1, '').slice(0, 23);

/** s3 leads until its process ends at 100 s. */
export const killed = ({ s1 = '', s3 = '', after = leads(101, 2) }): string[] => [
  follows(0, 1) + s1 + losesLeader(100, 1) + refusedBy(100, 1, 3),
  follows(0, 2) + losesLeader(100, 2) + after,
  leads(0, 3) + s3,
];

/** s3 leads until it freezes from 90 s to 120 s. */
export const frozen = ({ s1 = '', before = '', after = '' }): string[] => {
  const timeout = 'java.net.SocketTimeoutException: Read timed out';
  return [
    follows(0, 1) + losesLeader(100, 1, timeout) + s1,
    follows(0, 2) + losesLeader(100, 2, timeout) + leads(101, 2),
    leads(0, 3) + before + opens(90, 3) + after + info(120, 3, 'LOOKING'),
  ];
};
