import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { readEvidence, saveEvidence } from './failure-evidence.ts';
import { workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { blank } = workbench(chromium);

  test("a failed test's page is saved as a picture and a structure", async () => {
    const [page, folder] = [await blank(), newFolder()];
    await page.setContent('<button>Next</button>');

    expect(await saveEvidence('a/b fails', () => readEvidence(page), folder)).toContain('button "Next"');
    expect(readFileSync(join(folder, 'a-b-fails.png'), 'latin1').slice(1, 4)).toBe('PNG');
    expect(readFileSync(join(folder, 'a-b-fails.txt'), 'utf8')).toContain('button "Next"');
  });
});
