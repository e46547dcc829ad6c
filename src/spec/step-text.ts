/**
 * Stored runs have one line for each step, such as "s1 promise(s2, epoch 2, 1.3)". It's the text that `describeStep`
 * writes.
 */

import { assert } from '../base/assert.ts';
import { parseZxid } from '../base/zxid.ts';
import { isRuleName, type Step } from './step.ts';

export function parseStep(line: string): Step {
  const [, server, rule = '', rest = ''] = /^s(\d) (\w+)\((.*)\)$/.exec(line) ?? [];
  assert(isRuleName(rule), () => `a stored step names a rule: ${line}`);
  const find = (pattern: RegExp): string | undefined => pattern.exec(rest)?.[1];
  return {
    rule,
    server: Number(server) - 1,
    peer: Number(find(/s(\d)/) ?? 1) - 1,
    epoch: Number(find(/epoch (\d+)/) ?? 0),
    zxid: parseZxid(find(/(\d+\.\d+)/) ?? '') ?? 0,
  };
}
