/**
 * Submits tasks to a queue. Each task is a BullMQ job whose id is a hash of its content.
 *
 * This makes submission idempotent: a job that Redis lost is submitted again, and an existing job is not duplicated. A
 * resumed hunt finds the reports that were completed in its absence.
 */

import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { Queue, QueueEvents } from 'bullmq';
import * as devalue from 'devalue';
import type { ChunkReport } from '../../search/hunt/chunk.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExperimentReport, ExperimentTask } from '../workers/experiment-worker.ts';
import type { HuntTask } from '../workers/hunt-chunk.ts';
import type { TaskRunner } from '../workers/task-runner.ts';
import { currentBuildId } from './build-id.ts';
import { flagForRequirement, customMutationRequirement, queueName, type QueueJob } from './job.ts';
import {
  withRedisTimeout,
  connectToRedis,
  unregisterProcess,
  registerProcess,
  REDIS_KEY_PREFIX,
  type RedisConnection,
  type QueueParticipant,
} from './redis.ts';

type JobResult = string | Error | null;

/** A submitted job whose report has not arrived. */
interface PendingJob {
  readonly text: string;
  /** Callbacks of all tasks with this content, since they share one job. */
  readonly ends: ((answer: JobResult) => void)[];
}

interface Submitter {
  readonly link: RedisConnection;
  readonly own: QueueParticipant;
  readonly queue: Queue<string, string>;
  readonly events: QueueEvents;
  /** Open jobs by job id. */
  readonly open: Map<string, PendingJob>;
  /** Ids of jobs whose reports have arrived but are still stored in Redis. */
  readonly taken: string[];
  /** Total number of tasks that the available workers run at once; -1 before the first check. */
  places: number;
  readonly terminal: Terminal;
}

const POLL_MS = 2000;
/** Age in seconds from which a report that nobody fetched is deleted, once another job finishes in its queue. */
const REPORT_TTL_S = 86_400;
/** Number of events that Redis stores. A few suffice, because regular checks find reports whose event was missed. */
const EVENTS_KEPT = 100;

export function openHuntQueue(url: string, terminal: Terminal): Promise<TaskRunner<HuntTask, ChunkReport>> {
  return openWorkQueue(url, customMutationRequirement(), (hunt) => ({ hunt }), terminal);
}

export function openExperimentQueue(
  url: string,
  terminal: Terminal,
): Promise<TaskRunner<ExperimentTask, ExperimentReport>> {
  return openWorkQueue(url, customMutationRequirement(), (experiment) => ({ experiment }), terminal);
}

/**
 * Opens the queue. `needs` are the requirements that a worker must meet beyond the build. Throws InputError if no Redis
 * answers.
 */
export async function openWorkQueue<Task extends object, Report extends object>(
  url: string,
  needs: string,
  jobOf: (task: Task) => QueueJob,
  terminal: Terminal,
): Promise<TaskRunner<Task, Report>> {
  const submitter = await openSubmitter(url, needs, terminal);
  const { link, queue, open, taken } = submitter;
  const look = makeJobPoller(submitter);
  const timer = setInterval(() => void look(), POLL_MS);
  const remove = (id: string): void => void queue.remove(id).catch(link.complain);
  const ids = new Map<Task, string>();
  return {
    places: () => 2 * Math.max(1, submitter.places),
    run: async (task) => {
      const text = devalue.stringify(jobOf(task));
      const id = createHash('sha256').update(text).digest('hex').slice(0, 32);
      ids.set(task, id);
      const answer = await submitAndAwait(submitter, id, text);
      ids.delete(task);
      if (answer instanceof Error) throw answer;
      return answer === null ? null : (devalue.parse(answer) as Report);
    },
    drop: (task) => {
      const id = ids.get(task) ?? '';
      const entry = open.get(id);
      open.delete(id);
      remove(id); // fails for a running job, whose report expires after REPORT_TTL_S
      for (const end of entry?.ends ?? []) end(null);
    },
    forget: () => taken.splice(0).forEach(remove),
    stay: true,
    close: async () => {
      clearInterval(timer);
      await closeSubmitter(submitter);
    },
  };
}

async function openSubmitter(url: string, needs: string, terminal: Terminal): Promise<Submitter> {
  const link = await connectToRedis(url, '--queue', terminal);
  const own: QueueParticipant = {
    role: 'asker',
    build: currentBuildId(),
    needs,
    places: 0,
    id: `${hostname()}:${process.pid}`,
  };

  const options = { connection: link.redis, prefix: REDIS_KEY_PREFIX };
  const queue = new Queue<string, string>(queueName(own), { ...options, streams: { events: { maxLen: EVENTS_KEPT } } });
  const events = new QueueEvents(queueName(own), options);
  const submitter: Submitter = { link, own, queue, events, open: new Map(), taken: [], places: -1, terminal };
  queue.on('error', link.complain);
  events.on('error', link.complain);
  events.on('completed', ({ jobId, returnvalue }) => settle(submitter, jobId, String(returnvalue)));
  events.on('failed', ({ jobId, failedReason }) => settle(submitter, jobId, new Error(failedReason)));
  await countWorkers(submitter);
  return submitter;
}

function submitAndAwait(submitter: Submitter, id: string, text: string): Promise<JobResult> {
  const { open, link } = submitter;
  return new Promise((resolve) => {
    const there = open.get(id);
    if (there !== undefined) {
      there.ends.push(resolve);
      return;
    }

    const entry = { text, ends: [resolve] };
    open.set(id, entry);

    // The report may already exist from an earlier hunt. No event would announce it.
    addJob(submitter, id, entry)
      .then(() => pollJob(submitter, id, entry))
      .catch(link.complain);
  });
}

/** Adds the job. Has no effect if Redis already has it. */
async function addJob({ queue }: Submitter, id: string, { text }: PendingJob): Promise<void> {
  await queue.add('task', text, { jobId: id, removeOnComplete: { age: REPORT_TTL_S }, removeOnFail: true });
}

function settle({ open, taken }: Submitter, id: string, answer: string | Error): void {
  const entry = open.get(id);
  if (entry === undefined) return;

  open.delete(id);
  taken.push(id);
  for (const end of entry.ends) end(answer);
}

async function pollJob(submitter: Submitter, id: string, entry: PendingJob): Promise<void> {
  const job = await submitter.queue.getJob(id);
  if (!submitter.open.has(id)) return;
  if (job === undefined) await addJob(submitter, id, entry);
  else if (job.finishedOn !== undefined) settle(submitter, id, String(job.returnvalue));
}

/** Returns a function that checks all open jobs for missed events. Calls during a running check are ignored. */
function makeJobPoller(submitter: Submitter): () => Promise<void> {
  let isLooking = false;
  return async () => {
    if (isLooking) return;
    isLooking = true;
    try {
      await countWorkers(submitter);
      await Promise.all([...submitter.open].map(([id, entry]) => pollJob(submitter, id, entry)));
    } catch (error) {
      submitter.link.complain(error);
    } finally {
      isLooking = false;
    }
  };
}

/** Counts the available workers and prints a message if there are none. */
async function countWorkers(submitter: Submitter): Promise<void> {
  const { link, own, terminal } = submitter;
  const workers = (await registerProcess(link.redis, own)).filter(({ role }) => role === 'worker');
  const ours = workers.filter((each) => queueName(each) === queueName(own));
  const places = ours.reduce((sum, each) => sum + each.places, 0);
  if (places === 0 && submitter.places !== 0) terminal.err(`zablab: ${noWorkerText(workers, own, link.address)}\n`);
  submitter.places = places;
}

/** Returns the message that no suitable worker is available, with the command that starts one. */
function noWorkerText(
  workers: readonly QueueParticipant[],
  { build, needs }: QueueParticipant,
  address: string,
): string {
  const others = [...new Set(workers.flatMap((each) => (each.build === build ? [] : each.build)))].join(', ');
  const why =
    others === ''
      ? ''
      : ` The workers there run another build (${others}), so install the same Zablab on every machine.`;
  return `no worker for this build (${build}) is connected to ${address}.${why} Start one on any machine: zablab work ${address}${flagForRequirement(needs)}`;
}

/** Removes the waiting jobs and disconnects. Workers finish the jobs that they have started. */
async function closeSubmitter({ link, own, queue, events, open }: Submitter): Promise<void> {
  const begun = [...open.keys()];
  open.clear();
  const withdraw = async (id: string): Promise<void> => {
    const job = await queue.getJob(id);
    if (job?.finishedOn === undefined) await queue.remove(id);
  };

  await withRedisTimeout(link, Promise.all([unregisterProcess(link.redis, own), ...begun.map(withdraw)]));
  await withRedisTimeout(link, Promise.all([queue.close(), events.close()]));
  link.close();
}
