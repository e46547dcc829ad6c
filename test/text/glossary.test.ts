// Lesson texts, the page's help and the manual share one glossary.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { GLOSSARY, splitAtGlossaryTerms } from '../../src/text/glossary.ts';
import { ZABLAB_TERMS } from '../generated/glossary.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

test("Concepts defines each of Zablab's terms", () => {
  const concepts = readFileSync('docs/concepts.md', 'utf8');
  expect(Object.keys(ZABLAB_TERMS).filter((word) => !concepts.includes(`**${word}**`))).toEqual([]);
});

test('the terms are in alphabetical order', () => {
  const words = GLOSSARY.map(({ word }) => word.toLowerCase());
  expect(words).toEqual(words.toSorted());
});

test('each term is marked once, in any inflection, and the text is preserved', () => {
  const text =
    'Quorums decide: a quorum, then quorums. It commits /sync and applied it; they watch for a watch, in a sync-point.';
  const pieces = splitAtGlossaryTerms(text);
  expect(pieces.map((piece) => piece.text + piece.end).join('')).toBe(text);
  expect(pieces.flatMap((piece) => (piece.term === null ? [] : [[piece.text, piece.term.word, piece.end]]))).toEqual([
    ['quorum', 'quorum', ','],
    ['commits', 'commit', ''],
    ['applied', 'apply', ''],
    ['watch', 'watch', ','],
  ]);

  const before = pieces.slice(
    0,
    pieces.findIndex(({ term }) => term?.word === 'watch'),
  );

  expect(text.indexOf('a watch')).toBe(before.map((piece) => piece.text + piece.end).join('').length - 2);
});

test('every glossary term appears in a built-in scenario', () => {
  const used = new Set(
    SHIPPED.flatMap(([, text]) =>
      splitAtGlossaryTerms(text.replaceAll(/\s+/g, ' ')).flatMap(({ term }) => term?.word ?? []),
    ),
  );
  expect(GLOSSARY.map(({ word }) => word).filter((word) => !used.has(word))).toEqual([]);
});
