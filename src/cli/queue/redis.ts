/** Connects to the Redis server that holds the queue, and keeps a list of the processes that use it. */

import { isIP } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Redis, type RedisOptions } from 'ioredis';
import { z } from 'zod';
import { escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Terminal } from '../io/terminal.ts';

/** Prefix of all keys in Redis. */
export const REDIS_KEY_PREFIX = 'zablab';
const CONNECT_MS = 5000;
/** Longest pause between two attempts to reconnect, in milliseconds. */
const RETRY_MS = 1000;
/** Time that closing waits for an unresponsive Redis, in milliseconds. */
const CLOSE_MS = 1000;

export interface RedisConnection {
  readonly redis: Redis;
  /** Address of the server, without the password. */
  readonly address: string;
  /** Prints why Redis refuses commands, for example because its disk is full. Each reason is printed once. */
  readonly complain: (error: unknown) => void;
  readonly close: () => void;
}

/**
 * Connects to Redis. Throws InputError if no server answers. After a lost connection it reconnects, and commands wait
 * meanwhile.
 */
export async function connectToRedis(url: string, blamed: string, terminal: Terminal): Promise<RedisConnection> {
  const parsed = parseRedisUrl(url, blamed);
  const address = `${parsed.protocol}//${parsed.host}${parsed.pathname === '/' ? '' : parsed.pathname}`;
  const options = {
    lazyConnect: true,
    connectTimeout: CONNECT_MS,
    maxRetriesPerRequest: null,
    retryStrategy: () => null,
  };

  const redis = new Redis(parsed.href, { ...options, ...tlsOptionsOf(parsed) });
  let why = 'no answer';
  redis.on('error', (error: Error) => (why = error.message || why));
  const answer = redis
    .connect()
    .then(() => redis.set(`${REDIS_KEY_PREFIX}:check`, '', 'EX', 1)) // fails if Redis is full or read-only
    .catch((error: unknown) => void (why = why === 'no answer' ? reasonOf(error) : why));

  if ((await Promise.race([answer, pause(CONNECT_MS, undefined, { ref: false })])) !== 'OK') {
    redis.disconnect();
    throw inputError(
      blamed,
      `can't use Redis at ${address} (${escapeControlChars(why)}). Check that it's running and accepts writes.`,
    );
  }

  redis.options.retryStrategy = (times) => Math.min(RETRY_MS, times * 100);
  let isLost = false;
  redis.on('close', () => {
    if (!isLost) terminal.err(`zablab: lost the connection to ${address}. Retrying; no work is lost.\n`);
    isLost = true;
  });

  redis.on('ready', () => {
    if (isLost) terminal.err(`zablab: reconnected to ${address}\n`);
    isLost = false;
  });

  const reported = new Set<string>();
  return {
    redis,
    address,
    complain: (error) => {
      const reason = reasonOf(error);
      // Redis errors begin with a word in capitals. Connection errors do not, and the handlers above report those.
      if (!/^(ReplyError: )?[A-Z]{3,} /.test(reason) || reported.has(reason)) return;
      reported.add(reason);
      terminal.err(`zablab: ${address} rejected a command (${escapeControlChars(reason)}). Retrying.\n`);
    },
    close: () => {
      redis.removeAllListeners('close');
      redis.disconnect();
    },
  };
}

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

const inputError = (blamed: string, message: string): InputError =>
  new InputError({ file: blamed, line: 0, column: 0 }, message);

/**
 * Parses the URL. Its `href` has the scheme in lowercase, which is the only form that ioredis takes for TLS. Errors
 * never quote the password.
 */
function parseRedisUrl(text: string, blamed: string): URL {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !/^rediss?:$/.test(url.protocol) || url.hostname === '') {
    throw inputError(blamed, "this isn't a Redis URL. For example: redis://localhost:6379");
  }
  try {
    decodeURIComponent(`${url.username}:${url.password}`);
  } catch {
    throw inputError(blamed, "the user name or password in the URL isn't percent-encoded. Write % as %25.");
  }
  return url;
}

/**
 * Hosted Redis services pick the certificate by the server name, which ioredis doesn't send by itself. An IP address
 * isn't a valid one.
 */
function tlsOptionsOf({ protocol, hostname }: URL): Pick<RedisOptions, 'tls'> {
  if (protocol !== 'rediss:') return {};
  return { tls: isIP(hostname.replace(/^\[|\]$/g, '')) === 0 ? { servername: hostname } : {} };
}

/** Waits for Redis commands, but only briefly, because they'd wait forever for a server that's gone. */
export async function withRedisTimeout({ complain }: RedisConnection, work: Promise<unknown>): Promise<void> {
  await Promise.race([work.catch(complain), pause(CLOSE_MS, undefined, { ref: false })]);
}

const participantSchema = z.object({
  role: z.enum(['worker', 'asker']),
  build: z.string(),
  /** Requirements besides the build: those that a submitter's tasks have, or those that a worker meets. Empty for none. */
  needs: z.string(),
  /** Number of tasks that a worker runs at once; 0 for a process that only submits tasks. */
  places: z.int().nonnegative(),
  /** Host name and process id, which identify the process. */
  id: z.string(),
});

/** A process that uses the queue: either a worker or a command that submits tasks. */
export type QueueParticipant = Readonly<z.output<typeof participantSchema>>;

const PARTICIPANTS_KEY = `${REDIS_KEY_PREFIX}:parties`;
/** Time after which a silent process is removed from the list, in seconds. */
const PARTICIPANT_TIMEOUT_S = 10;

/** Registers this process and returns all active ones. Times come from the Redis server's clock. */
export async function registerProcess(redis: Redis, own: QueueParticipant): Promise<QueueParticipant[]> {
  const [now] = await redis.time();
  await redis.zadd(PARTICIPANTS_KEY, Number(now), JSON.stringify(own));
  await redis.zremrangebyscore(PARTICIPANTS_KEY, '-inf', Number(now) - PARTICIPANT_TIMEOUT_S);
  const members = await redis.zrange(PARTICIPANTS_KEY, 0, -1);

  // Entries that a later version wrote in another form are skipped.
  return members.flatMap((text) => participantSchema.safeParse(JSON.parse(text)).data ?? []);
}

export async function unregisterProcess(redis: Redis, own: QueueParticipant): Promise<void> {
  await redis.zrem(PARTICIPANTS_KEY, JSON.stringify(own));
}
