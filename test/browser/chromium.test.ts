import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { findChromium } from './chromium.ts';

describe('the search for Chromium', () => {
  let folder: string;

  beforeEach(() => {
    folder = newFolder();
  });

  function put(...parts: string[]): string {
    const path = join(folder, ...parts);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
    return path;
  }

  test('checks CHROME_PATH before PATH', () => {
    const path = put('given', 'anything');
    put('bin', 'chromium');
    expect(findChromium({ CHROME_PATH: path, PATH: join(folder, 'bin') }, folder)).toEqual({ found: path });
  });

  test('checks only CHROME_PATH when it is set, even if it is wrong', () => {
    put('bin', 'chromium');
    const result = findChromium({ CHROME_PATH: join(folder, 'nothing'), PATH: join(folder, 'bin') }, folder);
    expect(result).toMatchObject({ install: expect.stringContaining('does not exist') });
  });

  test('checks every directory in PATH', () => {
    const found = put('bin', 'google-chrome');
    expect(findChromium({ PATH: [join(folder, 'none'), join(folder, 'bin')].join(delimiter) }, folder)).toEqual({
      found,
    });
  });

  test('prefers the headless shell, except for measurements', () => {
    const shell = put('bin', 'chromium-headless-shell');
    const whole = put('bin', 'chromium');
    const PATH = join(folder, 'bin');
    expect(findChromium({ PATH }, folder)).toEqual({ found: shell });
    expect(findChromium({ PATH, ZABLAB_MEASURE: '1' }, folder)).toEqual({ found: whole });
  });

  test("picks the newest version in Playwright's cache", () => {
    const cache = ['.cache', 'ms-playwright'];
    put(...cache, 'chromium-999', 'chrome-linux', 'chrome');
    const found = put(...cache, 'chromium-1200', 'chrome-linux64', 'chrome');
    put(...cache, 'chromium_headless_shell-1300', 'chrome-linux', 'chrome');
    expect(findChromium({ PATH: '' }, folder)).toEqual({ found });
  });

  test('says what to install when it finds nothing', () => {
    expect(findChromium({ PATH: '' }, folder)).toMatchObject({ install: expect.stringContaining('install chromium') });
  });
});
