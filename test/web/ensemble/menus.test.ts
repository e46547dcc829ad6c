import { expect, test } from 'vitest';
import { narrowSubmenu } from '../../../web/panes/ensemble/menus.ts';
import { SUBMENUS } from '../../../web/text/menus.ts';
import { REQUEST_ACTIONS } from '../../../web/text/traffic.ts';

const items = ['a', 'b', 'c'].map((label) => ({ label, hint: '' }));
const more = { ...REQUEST_ACTIONS.moreFaults, items };

test('a lone fault stands in the menu itself, unless it needs its heading', () => {
  expect(narrowSubmenu(more, items.slice(2))).toEqual([items[2]]);
  expect(narrowSubmenu({ ...SUBMENUS.move, items }, items.slice(2))).toMatchObject([{ label: 'Move' }]);
});

test("a submenu's hint doesn't promise items that a lesson has removed", () => {
  expect(narrowSubmenu(more, items)).toEqual([more]);
  expect(narrowSubmenu(more, items.slice(1))).toEqual([{ ...more, hint: '', items: items.slice(1) }]);
  expect(narrowSubmenu(more, [])).toEqual([]);
});
