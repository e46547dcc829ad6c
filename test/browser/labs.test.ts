// A student solves a lab in the page alone: from the starter code, through a run that shows the mistake, to full marks.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { ELECTION_TEXT } from '../../web/text/election.ts';
import { STARTER } from '../lab/repair/fixes.ts';
import { solutionOf } from '../lab/solutions.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { openPanel, saveScreenshot, region, workbench } from './workbench.ts';

/** Uses the browser's Back button once the run has its own history entry, which the page adds a moment after it opens. */
async function returnFromRun(page: Page): Promise<void> {
  await region(page, 'Logs').waitFor();
  await page.waitForURL(/[#&]s=/);
  await page.goBack();
}

/** The diagram is a canvas, so this clicks along a row between two servers until a message opens Inspect. */
async function clickMessage(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Servers' }).click();
  await page.getByRole('button', { name: /^Messages to show/ }).click();
  await page.getByRole('menuitem', { name: 'All messages' }).click();
  const box = (await page.locator('.space-time-box').boundingBox())!;
  let x = 0;
  const tryNext = async (): Promise<number> => {
    x = (x + 11) % 300;
    await page.mouse.click(box.x + 150 + x, box.y + 0.5 * box.height);
    return page.getByRole('tab', { name: 'Inspect', selected: true }).count();
  };

  await expect.poll(tryNext).toBe(1);
}

async function run(page: Page, scenario: string): Promise<void> {
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.getByRole('menuitem').filter({ hasText: scenario }).click();
}

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test('lab 1 can be tried, inspected, finished, and saved', { tags: ['release'] }, async () => {
    const page = await open('#labs=vote');
    const verdict = page.getByRole('region', { name: 'Results' });
    await page.getByRole('button', { name: 'Grade' }).click();
    await verdict
      .getByText(/Your voteBeats preferred s3/)
      .first()
      .waitFor();

    await page.getByRole('heading', { name: 'Your task', level: 2 }).waitFor();
    await saveScreenshot(page, 'labs');
    expect(await accessibilityViolations(page)).toEqual([]);
    await verdict.getByRole('button', { name: 'Open the failing run' }).first().click();
    await page.getByText('This is where the run goes wrong').waitFor();
    await page.getByText('Your code', { exact: true }).waitFor();
    await page.waitForURL(/[#&]s=/);
    expect(await page.getByText(ELECTION_TEXT.legend).count()).toBe(0);
    await saveScreenshot(page, 'labs-run');
    await page.getByRole('link', { name: 'Back to the lab' }).click();
    expect(await page.getByText(/Compare three fields/).count()).toBe(0);
    await page.getByRole('button', { name: 'Show hint 1 of 3' }).click();
    await page.getByRole('button', { name: 'Show hint 2 of 3' }).click();
    await page.getByText(/Compare three fields/).waitFor();
    expect(await page.getByText(/Compare the epoch, then/).count()).toBe(0);
    const program = page.getByRole('textbox', { name: 'Your program' });
    await program.click();
    await program.press('ControlOrMeta+a');
    await page.keyboard.insertText(solutionOf('vote'));
    await program.press('ControlOrMeta+Enter');
    await verdict.getByText('100 of 100 points').waitFor();
    await page.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('button', { name: 'Undo Start over' }).waitFor();
    await program.press('ControlOrMeta+z');
    await page.getByRole('button', { name: 'Start over', exact: true }).click();
    await page.reload();
    await page.getByRole('button', { name: 'Undo Start over' }).click();
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save', exact: true }).click(),
    ]);

    expect(saved.suggestedFilename()).toBe('vote.ts');
    expect(readFileSync(await saved.path(), 'utf8')).toBe(solutionOf('vote'));
  });

  test(
    'lab 7: the narration and the trace show that the starter code never replies',
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=log');
      await page.getByRole('button', { name: 'All steps' }).click();
      await page.getByRole('menuitem', { name: 'Step 1' }).click();
      await page.getByRole('button', { name: 'Grade' }).click();
      const verdict = page.getByRole('region', { name: 'Results' });
      await verdict.getByText('0 of 5 points', { exact: true }).waitFor();
      await verdict.getByRole('button', { name: 'Select step 1' }).click();
      await verdict.getByText(/never gets a reply/).waitFor();
      const score = (await verdict.getByText('0 of 5 points').boundingBox())!;
      expect(score.y + 100).toBeLessThan(page.viewportSize()!.height);
      await saveScreenshot(page, 'labs-log');
      await verdict.getByRole('button', { name: 'Open the failing run' }).first().click();
      await region(page, 'Story')
        .getByText(/no reply/)
        .first()
        .waitFor();

      await page.getByRole('slider', { name: 'Position in the run' }).fill('3');
      await page.getByRole('button', { name: 'Take over from here' }).click();
      await page.getByText(/you choose the faults/).waitFor();
      await page.goBack();
      await verdict.getByText('0 of 5 points').waitFor();
    },
  );

  test("lab 7 draws the requests behind a reply that isn't linearizable", { tags: ['release'] }, async () => {
    const page = await open('#labs=log', { viewport: { width: 1366, height: 650 } });
    const mistake = "if (r.op === 'get') return answer(r, '');";
    await page.getByRole('textbox', { name: 'Your program' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(solutionOf('log', [['    this.waiting[r.client] = r;', `${mistake}\n$&`]]));
    await page.getByRole('button', { name: 'All steps' }).click();
    await page.getByRole('menuitem', { name: 'Step 1' }).click();
    await page.getByRole('button', { name: 'Grade' }).click();

    const figure = page.getByRole('figure', { name: 'History of the requests' });
    await figure.getByText(/No order explains c\d's get \w → "", which began after/).waitFor();
    expect(await figure.locator('.history-bar').count()).toBe(2);
    expect(await accessibilityViolations(page)).toEqual([]);
    await saveScreenshot(page, 'labs-history');
  });

  test(
    'lab 7 runs live: a crash of the leader loses a write, the reply leads to its line, and the fix survives the same faults',
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=log', { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
      const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
      const program = page.getByRole('textbox', { name: 'Your program' });
      const mistake = "if (r.op === 'get' && this.term > 1) return answer(r, '');";
      await program.press('ControlOrMeta+a');
      await page.keyboard.insertText(solutionOf('log', [['    this.waiting[r.client] = r;', `${mistake}\n$&`]]));
      await press('Run');
      await press('Play');
      expect(await page.locator('.site-nav [aria-current]').textContent()).toBe('Labs');
      await region(page, 'Logs').getByText('won epoch 1').waitFor();
      await press('Write');
      await page.getByRole('button', { name: /^s1, entry 2/ }).waitFor();
      await press('Crash the leader');
      await region(page, 'Logs')
        .getByText(/won epoch [2-9]/)
        .waitFor();

      await region(page, 'Story')
        .getByText(/s\d crashes/)
        .waitFor();

      await region(page, 'Story')
        .getByText(/becomes the leader of epoch [2-9]/)
        .first()
        .waitFor();

      await press('Read');
      await page.getByText('Broken rule: linearizability').waitFor();
      await page.reload();
      await expect.poll(() => page.locator('.cm-waiting').allTextContents()).toEqual([mistake]);
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.locator('.cm-waiting').click();
      await program.press('ControlOrMeta+Shift+K');
      await press('Replay with my changes');
      await page.getByText('Replayed with the same faults: no violation so far.', { exact: true }).waitFor();
      await region(page, 'Logs').getByText('Down').waitFor();
      expect(await page.evaluate(() => Object.values(localStorage).join())).toContain(
        JSON.stringify(solutionOf('log')),
      );

      await clickMessage(page);
      await expect
        .poll(() => page.locator('.cm-waiting').allTextContents())
        .toEqual([expect.stringContaining('send(')]);
    },
  );

  test(
    "lab 5: an edit in the workbench reaches the lab, and the page warns if it can't be stored",
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=repair', { reducedMotion: 'reduce' });
      await run(page, 'public-1');
      await page.waitForURL(/[#&]s=/);
      await openPanel(page, 'Code');
      await page.evaluate(() => Object.defineProperty(window, 'localStorage', { value: null }) && undefined);
      await page.getByRole('textbox', { name: "The application's code" }).press('ControlOrMeta+Home');
      await page.keyboard.insertText('// my fix\n');
      await page.getByRole('button', { name: 'Replay with my changes' }).waitFor();
      await page.goBack();
      await page.getByText('This browser blocks storage').waitFor();
      await page.getByText('// my fix').waitFor();
      const prompt = page.waitForEvent('dialog').then(async (dialog) => (await dialog.accept(), dialog.type()));
      await page.reload();
      expect(await prompt).toBe('beforeunload');
    },
  );

  test(
    "lab 5: the last prints stand with the failure, and a Stat's fields complete",
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=repair');
      const program = page.getByRole('textbox', { name: 'Your program' });
      await program.press('ControlOrMeta+a');
      await page.keyboard.insertText(
        STARTER.replace("zk.report({ role: 'booking' });", "console.log('BOOKING', job); $&"),
      );

      await program.press('ControlOrMeta+Enter');
      await page.locator('.first-mistake pre', { hasText: /repair\.ts:\d+: BOOKING/ }).waitFor();
      await saveScreenshot(page, 'labs-prints');

      await program.press('ControlOrMeta+End');
      await page.keyboard.insertText('stat.');
      await program.press('Control+Space');
      await page.getByRole('option', { name: 'numChildren' }).waitFor();
      expect(await page.getByRole('option', { name: /^string/ }).count()).toBe(0);
    },
  );

  test(
    "an instructor's lab opens from data in the page, and shows what the failing call printed",
    { tags: ['release'] },
    async () => {
      const page = await open('#learn');
      await page.reload();
      const files = {
        'lab.yaml': 'id: quorum\ntitle: Count to two\nexports: [containsQuorum]\nservers: []',
        'handout.md': 'Count **servers**. <script>x</script>',
        'starter.ts': "export function containsQuorum() { console.log('counting'); return false; }",
        'public-1.yaml': 'name: a\nscript:\n  - until: all serving\n    within: 2s',
      };

      await page.evaluate(
        (json) => {
          document.head.append(
            Object.assign(document.createElement('script'), {
              type: 'application/json',
              id: 'zablab-labs',
              textContent: json,
            }),
          );
          location.hash = '#labs=mine';
        },
        JSON.stringify({ mine: files, broken: {}, exam: { 'lab.yaml': 'extends: vote' } }),
      );

      await page.getByText('Count servers. <script>x</script>').waitFor();
      await page.getByText(/broken\/lab.yaml: this file is missing/).waitFor();
      await page.getByRole('button', { name: 'Grade' }).click();
      await page.getByText(/^All tests/).click();
      await page.getByText('0 of 60 practice runs passed').waitFor();
      await page
        .getByText(/Your code printed:\s+counting/)
        .first()
        .waitFor();

      await page.getByRole('link', { name: 'All labs' }).click();
      await page.getByRole('link', { name: 'Leader election and quorums (exam)' }).waitFor();
      await page.reload();
    },
  );

  test('lab 6: a bug runs, and an invalid script is reported', { tags: ['release'] }, async () => {
    const page = await open('#labs=find');
    await run(page, 'bug-2');
    await returnFromRun(page);
    const program = page.getByRole('textbox', { name: 'Your program' });
    await program.click();
    await program.press('ControlOrMeta+a');
    await page.keyboard.insertText('bug-2: nothing');
    await run(page, 'bug-2');
    const problem = page.locator('.lab-marks .error');
    await problem.waitFor();
    await page.getByRole('link', { name: 'All labs' }).click();
    await page.getByRole('link', { name: /^1 / }).click();
    await program.waitFor();
    await problem.waitFor({ state: 'detached', timeout: 5_000 });
  });
});
