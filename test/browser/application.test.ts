// An application on the stage of the built page.

import { expect, test } from 'vitest';
import { APPLICATION_TEXT } from '../../web/text/application.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { dropText, node, region, runCommand, workbench } from './workbench.ts';

const MARKUP = '<img src=x>';

suite('browser', findChromium(), (chromium) => {
  const { openAt, problems } = workbench(chromium);

  test('by keyboard, the active master is paused, replaced, resumed, and fenced out', async () => {
    const page = await openAt(900, 'apps/master-failover');
    await node(page, /^master1, active, owns \/active/).press('Enter');
    await page.getByRole('menuitem', { name: /^Pause/ }).press('Enter');
    await node(page, /^master1, active, paused, its silent session owns \/active/).waitFor();
    await page.locator('.app-tie-label', { hasText: /session ends in\s*[\d.]+\ss/ }).waitFor();
    await runCommand(page, '22s');
    expect(await region(page, 'Result').innerText()).toMatch(/Edits stopped for [\d.]+ s\.\s+master2 took over \/active/);
    await page.getByRole('button', { name: 'Resume master1' }).press('Enter');
    await page.getByRole('button', { name: 'Resume master1' }).waitFor({ state: 'detached' });
    await runCommand(page, '24s');
    await page.getByTitle('journal refused master1: fenced').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: APPLICATION_TEXT.showServers }).press('Enter');
    for (const part of ['.scene-server', '[data-lane="s1"]']) await page.locator(part).first().waitFor();
    expect(problems).toEqual([]);
  });

  test('what a program reports stays text', async () => {
    const page = await openAt(5);
    const source = `export function app(zk) { zk.report({ role: '${MARKUP}', value: '${MARKUP}' }); }`;
    await dropText(page, `name: Markup\nclients: [{ name: app, run: app }]\nprogram: { app.js: "${source}" }\nscript: [{ wait: 5s }]\n`);
    expect(await page.locator('.app-role').textContent()).toBe(MARKUP);
    expect(await page.locator('img[src="x"]').count()).toBe(0);
  });
});
