import { expect, test } from 'vitest';
import type { ZnodeRow } from '../../src/view/application/picture/tree.ts';
import { fitRowName } from '../../web/text/application-picture.ts';

test.for([
  ['/orders/b83c4ee0-0000000002', 30, 'b83c4ee0-…2'],
  ['/orders/b83c4ee0-0000000012', 8, 'b83c4…12'],
  ['/orders/a-rather-long-name', 9, 'a-ra…name'],
] as const)("%s in %i characters of an application's picture is %s", ([path, length, name]) => {
  expect(fitRowName({ path, depth: 1 } as ZnodeRow, length)).toBe(name);
});
