import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('no text-decoration shorthand has a thickness, because WebKit would drop the underline', () => {
  const sheets = readdirSync('web', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  expect(
    sheets.filter((file) => /text-decoration:[^;]* [\d.]+(?:px|r?em)/.test(readFileSync(join('web', file), 'utf8'))),
  ).toEqual([]);
});
