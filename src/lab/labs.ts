/** All labs, in the order of the course. */

import { BUG_FINDING_LAB } from './find-lab.ts';
import { SCRIPTING_LAB } from './happen-lab.ts';
import type { ApplicationLab, Lab } from './lab.ts';
import { LOCK_LAB } from './lock-lab.ts';
import { STEP_ORDER_LAB } from './order-lab.ts';
import { LOG_LAB } from './replicated-log/log-lab.ts';
import { SYNC_LAB } from './sync-lab.ts';
import { VOTE_LAB } from './vote-lab.ts';

/** Its directory defines the rest, like an instructor's. */
const REPAIR_LAB: ApplicationLab = {
  id: 'repair',
  number: 5,
  title: 'An exactly-once work queue',
  folder: '05-fix-a-work-queue',
  hunted: [],
  swept: [],
  sources: {},
  requiredExports: [],
  points: { public: 30, hidden: 70 },
};

export const LABS: readonly Lab[] = [
  SCRIPTING_LAB,
  VOTE_LAB,
  STEP_ORDER_LAB,
  SYNC_LAB,
  LOCK_LAB,
  REPAIR_LAB,
  BUG_FINDING_LAB,
  LOG_LAB,
];

export function findLab(id: string): Lab | null {
  return LABS.find((lab) => lab.id === id || String(lab.number) === id) ?? null;
}
