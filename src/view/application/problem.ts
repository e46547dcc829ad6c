/**
 * Which states of an application count as a problem. It imports only types, because the page loads it without the
 * simulator.
 */

import type { HealthItem } from './health.ts';

export function hasProblem({ state }: HealthItem): boolean {
  return state === 'lapsed' || state === 'failing' || state === 'stalled';
}
