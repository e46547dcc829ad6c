/** The page's addresses, such as `#raft=2&run=4&ms=1040`. One with a time shows the step's answer. */
import { addressOf } from '../../store/route.ts';
import { RAFT_STEPS } from '../../text/raft.ts';
import { BEFORE_START_MS, RUN_NUMBERS } from './recording.ts';

/** The closing screen follows the predictions. */
export const STEP_COUNT = RAFT_STEPS.length + 1;

export interface RaftPlace {
  /** Steps and runs count from 1. */
  readonly step: number;
  readonly run: number | null;
  readonly ms: number | null;
}

export function raftAddress(step: number, moment?: Readonly<Record<'run' | 'ms', number>>): string {
  return addressOf('raft', moment === undefined ? `${step}` : `${step}&run=${moment.run}&ms=${moment.ms}`);
}

/** Returns null if the page has no such place. */
export function parseRaftId(id: string): RaftPlace | null {
  const fields = new URLSearchParams(`step=${id === '' ? 1 : id}`);
  const isWellFormed = [...fields].every(([key, value]) => /^(step|run|ms)$/.test(key) && /^-?\d{1,9}$/.test(value));
  const read = (key: string): number | null => (fields.has(key) ? Number(fields.get(key)) : null);
  const [step, run, ms] = [Number(fields.get('step')), read('run'), read('ms')];

  const hasStep = step >= 1 && step <= STEP_COUNT;
  const hasRun = run === null || RUN_NUMBERS.includes(run);
  const hasTime = ms === null || ms >= BEFORE_START_MS;
  return isWellFormed && hasStep && hasRun && hasTime ? { step, run, ms } : null;
}
