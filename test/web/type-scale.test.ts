import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { repositoryFiles } from '../tidy/repository.ts';

/** Illustrations scale as a whole. */
const ILLUSTRATIONS = /^web\/(robots|pages\/home|pages\/learn\/handshake)\/|step-figure/;

test('stylesheets take their font sizes from the tokens, and use three weights', () => {
  const strays = repositoryFiles()
    .filter((path) => /^web\/.*\.css$/.test(path))
    .flatMap((path) => {
      const css = readFileSync(path, 'utf8');
      const sizes = ILLUSTRATIONS.test(path) ? [] : css.matchAll(/font(-size)?: (\d+ )?(clamp|[\d.]+px)/g);
      return [...sizes, ...css.matchAll(/font(-weight)?: (?![456]00)\d{3}/g)].map(([rule]) => `${path} ${rule}`);
    });
  expect(strays).toEqual([
    // The caption has one line, so it shrinks between two tokens until its sentence fits.
    'web/panes/timeline/timeline.css font: clamp',
    // A phone zooms in on a field with smaller text.
    'web/style/base.css font-size: 16px',
  ]);
});
