/**
 * Builds a small page for each bug, with the tags from which chat apps and social sites make a link's preview. They
 * can't see the part of an address after `#`, so the bug's real page can't have its own. The small page forwards
 * readers there.
 */

import { existsSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { escapeXml } from '../src/base/xml.ts';
import { MUTATIONS } from '../src/mutations/catalog.ts';
import type { Mutation } from '../src/mutations/mutation.ts';
import { readHeaderField } from '../src/scenario/header.ts';
import { bugScenarioId, makeBugCatalogEntry } from '../src/text/bugs/entry.ts';
import { addressOf, bugPreviewPath } from '../web/store/route.ts';

export const bugPreviews: Plugin = {
  name: 'zablab-bug-previews',
  generateBundle() {
    for (const mutation of MUTATIONS) {
      if (mutation.harm !== null && mutation.harm !== 'none') {
        this.emitFile({ type: 'asset', fileName: bugPreviewPath(mutation.id), source: previewPage(mutation) });
      }
    }
  },
};

function previewPage(mutation: Mutation): string {
  const file = `scenarios/${bugScenarioId(mutation)}.yaml`;
  const text = existsSync(file) ? readFileSync(file, 'utf8') : null;
  const summary = text === null ? null : { name: readHeaderField(text, 'name'), about: readHeaderField(text, 'about') };
  const entry = makeBugCatalogEntry(mutation, summary);
  const title = escapeXml(entry.title);
  const target = escapeXml(`../index.html${addressOf('bug', mutation.id)}`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>${title}</title>
<meta property="og:type" content="article">
<meta property="og:site_name" content="Zablab">
<meta property="og:title" content="${title}">
<meta property="og:description" content="${escapeXml(entry.symptom.replaceAll('`', ''))}">
<meta name="twitter:card" content="summary">
<meta http-equiv="refresh" content="0; url=${target}">
<a href="${target}">${title}</a>
</html>
`;
}
