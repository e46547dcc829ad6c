import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withExamplePrograms } from '../../web/pages/docs/example-programs.ts';
import { NEW_APPLICATION_SOURCE } from '../../web/text/new-application.ts';
import { blocksOf, PAGES } from '../manual/blocks.ts';
import { runText } from './run-program.ts';

const EXAMPLES = PAGES.flatMap((page) =>
  blocksOf(page)
    .filter(({ language, code }) => language === 'yaml' && /^name:[^]*\bprogram:/m.test(code))
    .map(({ code }) => ({ page, text: withExamplePrograms(code, readFileSync(page, 'utf8')) })),
);

test.for(EXAMPLES)('the application in $page runs as Open in workbench opens it', ({ text }) => {
  expect(runText(text, { untilUs: 2_000_000 }).notes.map(({ type }) => type)).toContain('program-started');
});

test('the guide shows what New application opens', () => {
  expect(EXAMPLES.map(({ text }) => text.replaceAll(/^ *(?:#|\/\/) app\.\w+\n/gm, ''))).toContain(
    NEW_APPLICATION_SOURCE,
  );
});
