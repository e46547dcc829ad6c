import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test("no invariant judges the servers with the servers' own quorum code", () => {
  const files = ['src/properties', 'src/spec'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap((name) =>
      name.endsWith('.ts') ? `${folder}/${name}` : [],
    ),
  );
  const borrowing = files.filter((file) =>
    /import \{[^}]*\b(isQuorum|contains\w*(Quorum|Majority)s?)\b/.test(readFileSync(file, 'utf8')),
  );
  expect(files.length).toBeGreaterThan(50);
  expect(borrowing).toEqual([]);
});
