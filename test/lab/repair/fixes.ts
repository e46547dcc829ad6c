// The fixes for lab 5's three mistakes, in the order of its scenarios.

import { readFileSync } from 'node:fs';
import { edited } from '../log/edits.ts';

export const STARTER = readFileSync('docs/labs/05-fix-a-work-queue/starter.ts', 'utf8');

export const FIXES = [
  ['zk.create(path, zk.session)', 'zk.create(path, zk.session, { ephemeral: true })'],
  [
    "zk.set('/balance', String(Number(text) + price), stat.version);\n  await zk.delete(`/queue/${job}`);",
    "zk.multi([{ set: '/balance', data: String(Number(text) + price), version: stat.version }, { delete: `/queue/${job}` }]);",
  ],
  [
    "zk.create('/queue/job-', order, { sequential: true })",
    "zk.multi([{ create: `/state/${order}` }, { create: '/queue/job-', data: order, sequential: true }]).catch(ignore('NODEEXISTS'))",
  ],
] as const;

export const REPAIRED = edited(STARTER, FIXES);
