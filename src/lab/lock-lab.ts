/**
 * Lab 4: a distributed lock. The student's async functions run as programs of simulated clients, and are graded by what
 * they do.
 */

import { utf8OfBytes } from '../base/bytes.ts';
import type { CodeLab } from './lab.ts';
import { EFFICIENCY_QUESTIONS } from './lock/efficiency.ts';
import { FIXED_SCENARIOS, sweepRequests } from './lock/hidden-scenarios.ts';
import { findLockFailure, passesWithRecipe } from './lock/judge.ts';
import { acquireWithStudentCode, releaseWithStudentCode, writeWithStudentCode } from './lock/programs.ts';
import { traceLockFunction } from './lock/trace.ts';

export const LOCK_LAB: CodeLab = {
  id: 'lock',
  number: 4,
  title: 'A distributed lock',
  folder: '04-a-lock-worth-its-name',
  exports: ['acquire', 'release', 'guardedSet'],
  editsOf: (code) => [
    { layer: 'client', set: 'acquires', to: (path, tag) => acquireWithStudentCode(code, path, tag) },
    { layer: 'client', set: 'releases', to: (held) => releaseWithStudentCode(code, held) },
    {
      layer: 'client',
      set: 'writesGuarded',
      to: (target, data, held) => writeWithStudentCode(code, target, utf8OfBytes(data), held),
    },
  ],
  tracerOf: (code) => (sequence) => traceLockFunction(code, sequence),
  compared: () => ({}),
  properties: ['I-MUTEX', 'I-RECIPE', 'I-LIVE'],
  grounds: FIXED_SCENARIOS,
  points: { public: 30, hidden: 50 },
  hidden: { groundsFor: sweepRequests, findFailure: findLockFailure, passesWithReference: passesWithRecipe },
  countsMessages: false,
  questions: EFFICIENCY_QUESTIONS,
};
