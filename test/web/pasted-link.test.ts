// A link in a search box opens here, and Share says what the receiver of a local one needs.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPastedLink } from '../../web/pages/search/pasted-link.ts';
import { SHARE_TEXT } from '../../web/text/share.ts';

const LOCAL = [
  'http://127.0.0.1:4173/',
  'http://localhost/',
  'http://[::1]:4174/?embed=',
  'file:///C:/site/index.html',
];
const PUBLIC = ['https://example.org/zablab/', 'https://localhost.example.org/', 'http://127.0.0.1.example.org/'];
const KEPT = readdirSync('test/kept')
  .filter((name) => /\.(link|fragment)$/.test(name))
  .map((name) => readFileSync(`test/kept/${name}`, 'utf8').trim());

test('every kept link and page is recognized on any host, also in brackets or quotes', () => {
  for (const fragment of [...KEPT, '#labs=vote', '#docs=tutorial#next-steps']) {
    for (const site of ['', 'localhost:4173/', ...LOCAL, ...PUBLIC]) {
      const link = site + fragment;
      expect([link, ` ${link}\n`, `<${link}>`, `'${link}'`].map(readPastedLink)).toEqual([
        fragment,
        fragment,
        fragment,
        fragment,
      ]);
    }
  }
});

test.for([
  '',
  '#',
  'C# client',
  'issue #s=1',
  'https://example.org/?s=apps/lock',
  'https://example.org/#section',
  'Leader#lead',
])('"%s" is an ordinary query', (query) => expect(readPastedLink(query)).toBeNull());

test('only a local address gets the advice for its receiver', () => {
  expect(
    [...LOCAL, ...PUBLIC].filter((site) => SHARE_TEXT.receiver(`${site}#s=apps/lock`).includes('search box')),
  ).toEqual(LOCAL);
});
