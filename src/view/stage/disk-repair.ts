/**
 * The script line that ends every fault of a disk. It has its own file because the page imports it without the
 * simulator.
 */

import type { FaultEndingLine } from './faults.ts';

export function diskRepairLine(server: string): FaultEndingLine {
  return ['disk', { server, full: 'false', slow: '1', lying: 'false', lateNames: 'false', fail: 'none' }];
}
