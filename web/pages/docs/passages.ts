/** Splits the manual's pages into the pieces that the sidebar and the search link to. */
import { headingAnchor, type DocPage } from './pages.ts';

export interface DocPassage {
  /** `page` or `page#anchor`. */
  readonly target: string;
  readonly page: string;
  readonly heading: string;
  /** The heading's level: 1 for the page's title. */
  readonly level: number;
  /** Its paragraphs, list items, table rows, and code blocks, as plain text. */
  readonly paragraphs: readonly string[];
}

/** Keeps the cells of a table's row apart once they're running text. */
export const CELL_SEPARATOR = ' · ';

const TABLE_HEAD = /^\|.*\n\| ?---.*/;
/** A code block, a table's head, a heading or a row, or a paragraph or list item with its further lines. */
const BLOCK = /^```[^]*?^```|^\|.*\n\| ?---.*|^[#|].*|^.+(?:\n(?![#|]|```|[*-] |\d+\. ).+)*/gm;

/** Splits a page at its headings. */
export function splitIntoPassages({ id, title, text }: DocPage): DocPassage[] {
  let paragraphs: string[] = [];
  const passages: DocPassage[] = [{ target: id, page: title, heading: title, level: 1, paragraphs }];
  for (const [block] of text.replaceAll(/<!--[^]*?-->/g, '').matchAll(BLOCK)) {
    const [, marks, marked = ''] = /^(#+) (.+)/.exec(block) ?? [];
    const heading = stripMarkdown(marked);
    if (marks === undefined && !TABLE_HEAD.test(block)) paragraphs.push(toPlainText(block));
    if (marks === undefined || marks === '#') continue;

    paragraphs = [];
    passages.push({ target: `${id}#${headingAnchor(heading)}`, page: title, heading, level: marks.length, paragraphs });
  }
  return passages;
}

function toPlainText(block: string): string {
  const text = block.startsWith('|') ? block.replaceAll(' | ', CELL_SEPARATOR) : block.replace(/^```\w*|^- /, '');
  return stripMarkdown(text).replaceAll(/\s+/g, ' ').trim();
}

const stripMarkdown = (markdown: string): string =>
  markdown.replaceAll(/!?\[([^\]]*)\]\([^)]*\)/g, '$1').replaceAll(/[`*|]|-{3,}/g, '');
