// Runs axe accessibility checks in the page: the WCAG rules and axe's best practices.

import { readFileSync } from 'node:fs';
import type axe from 'axe-core';
import type { Page } from 'playwright-core';
import { IS_SOAK } from '../support/sample.ts';

const SOURCE = readFileSync('node_modules/axe-core/axe.min.js', 'utf8');

/**
 * Returns one line for each violation of these rules, by default all, in the whole page or in the part that the
 * selector matches. Waits until that part is there. Contrast takes most of a whole page's scan, so outside the full
 * run, such a scan checks it only if `rules` names it.
 */
export async function accessibilityViolations(
  page: Page,
  part: string | null = null,
  rules: string[] | null = null,
): Promise<string[]> {
  if (part !== null) await page.locator(part).first().waitFor({ state: 'attached' });
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(SOURCE);

  const skipsContrast = !IS_SOAK && part === null && rules === null;
  const options: axe.RunOptions = {
    resultTypes: ['violations'],
    ...(rules === null ? {} : { runOnly: rules }),
    rules: {
      // It wants a name to repeat all of a control's text, even a server's whole card or a menu item's description.
      'label-content-name-mismatch': { enabled: false },
      ...(skipsContrast && { 'color-contrast': { enabled: false } }),
    },
  };

  const { violations } = await page.evaluate(
    ([selector, chosen]) => {
      const context = selector === null ? document : { include: [[selector]] };
      return (globalThis as unknown as { readonly axe: typeof axe }).axe.run(context, chosen);
    },
    [part, options] as const,
  );

  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
}
