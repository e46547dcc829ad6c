// The files that the page exports about a run are identical to those of `npx zablab report` for the same link, byte for
// byte.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { EXPORT_FILES } from '../../web/protocol/export-files.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { exportFile } from '../../web/worker/export.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { sessionAt } from './moment.ts';

test.for(['basics/first-steps', 'bugs/zookeeper-4643'])(
  '%s: the page exports the same files as zablab report after a manual pause',
  async (name) => {
    const session = sessionAt(name, 300, '7');
    performClick(session, '{"pause":"s1"}', session.time);
    performClick(session, '{"resume":"s1"}', session.time);
    const link = {
      scenario: { name, hasSimpleTiming: true },
      choices: { seed: '7' },
      clicks: clicksOf(activeBranch(session)),
      event: null,
      hash: null,
      marks: [],
      lesson: null,
      engine: null,
    };

    const out = newFolder();
    const { err } = await zablab([
      'report',
      `http://127.0.0.1/${await writeFragment(link)}`,
      '--out',
      out,
      '--no-onset',
    ]);

    expect(err).toBe('');
    for (const file of EXPORT_FILES) {
      expect(exportFile(session, file), file).toBe(readFileSync(join(out, file), 'utf8'));
    }
  },
);
