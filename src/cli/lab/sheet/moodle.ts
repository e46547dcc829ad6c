/** Writes the pool as Moodle XML, with a category for each group (question/format/xml/format.php reads it). */

import { element, tag, XML_DECLARATION, type Markup } from './markup.ts';
import type { PoolGroup, PoolItem } from './pool.ts';

export function writeMoodleXml(pool: readonly PoolGroup[]): string {
  const questions = pool.flatMap(({ title, items }) => {
    // A single slash would begin a subcategory.
    const path = `$course$/top/Zablab/${title.replaceAll('/', '//')}`;
    return [element('question', { type: 'category' }, tag('category', tag('text', path))), ...items.map(writeQuestion)];
  });
  return `${XML_DECLARATION}${tag('quiz', questions).source}\n`;
}

/** The right ticks add up to 100% and the wrong ones to −100%, so ticking everything earns nothing. */
function writeQuestion({ name, text, feedback, answers }: PoolItem): Markup {
  const written = answers.map((answer) => {
    const alike = answers.filter(({ isRight }) => isRight === answer.isRight);
    const share = shareOf(alike.indexOf(answer), alike.length);
    return element(
      'answer',
      { fraction: answer.isRight ? share : -share, format: 'html' },
      tag('text', answer.text),
      writeHtml('feedback', answer.feedback),
    );
  });

  return element('question', { type: 'multichoice' }, [
    tag('name', tag('text', name)),
    writeHtml('questiontext', text),
    writeHtml('generalfeedback', feedback),
    tag('defaultgrade', '1'),
    tag('single', 'false'),
    tag('shuffleanswers', 'true'),
    tag('answernumbering', 'none'),
    ...written,
  ]);
}

/** Returns a percentage. Moodle accepts a tenth and a twentieth, but nothing between them. */
function shareOf(index: number, count: number): number {
  if (count <= 10) return Number((100 / count).toFixed(5));
  return index < 20 - count ? 10 : 5;
}

function writeHtml(name: string, html: string): Markup {
  return element(name, { format: 'html' }, tag('text', html));
}
