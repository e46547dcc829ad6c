/** Escapes untrusted text for Markdown, so that it cannot create headings, links, images or HTML. */

import { escapeControlChars } from '../../base/text.ts';

/** Matches words that Markdown or the site that renders it may interpret: markup, addresses, mentions and emoji names. */
const MARKUP_PATTERN = /[\\`*_{}[\]<>#|~&@$^]|:\/\/|^www\.|:\w+:/i;
/** Matches words that start a list, a horizontal rule or the underline of a heading. */
const BLOCK_START_PATTERN = /^(?:[-+=]+|\d+[.)])$/;

/** Formats text as prose. Words that could be interpreted are written as code. */
export function escapeMarkdown(text: string): string {
  const words = text.split(/\s+/).filter((word) => word !== '');
  return words
    .map((word, i) =>
      MARKUP_PATTERN.test(escapeControlChars(word)) || (i === 0 && BLOCK_START_PATTERN.test(word))
        ? markdownInlineCode(word)
        : word,
    )
    .join(' ');
}

/** Formats text as inline code, delimited by more backticks than it contains. */
export function markdownInlineCode(text: string): string {
  const shown = escapeControlChars(text);
  const fence = backtickFenceFor(shown, '`');
  const isBare = !/^`|`$|^ .* $/.test(shown) && shown.trim() !== '';
  return isBare ? `${fence}${shown}${fence}` : `${fence} ${shown} ${fence}`;
}

/** Returns the lines of a fenced code block. */
export function markdownCodeBlock(language: string, text: string): string[] {
  const shown = escapeControlChars(text.replaceAll('\r\n', '\n'), '\n\t');
  const fence = backtickFenceFor(shown, '```');
  return [`${fence}${language}`, shown, fence];
}

function backtickFenceFor(text: string, least: string): string {
  let fence = least;
  while (text.includes(fence)) fence += '`';
  return fence;
}
