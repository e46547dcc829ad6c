/** The Why? below a failed line. It replays the run, so it's fetched only when it's opened. */
import type { LineHistory } from '../../../src/explain/line/explain-line.ts';
import { shortTimeText } from '../../../src/text/time.ts';
import { FAILED_LINE_TEXT as TEXT } from '../../text/failed-line.ts';
import { createDomElement } from './editor-base.ts';
import { fetchLineWhy } from './worker-requests.ts';

export function createLineWhy(text: string, line: number): HTMLElement {
  const summary = createDomElement('summary', '', TEXT.why);
  const details = createDomElement('details', 'cm-why', summary);
  const load = async (): Promise<void> => {
    details.replaceChildren(summary, paragraph(TEXT.working));
    const why = await fetchLineWhy(text, line);
    details.replaceChildren(summary, ...(why === null ? [paragraph(TEXT.unknown)] : createParagraphs(why)));
  };

  details.addEventListener('toggle', () => void (details.open && load()));
  return details;
}

function paragraph(text: string): HTMLElement {
  return createDomElement('p', '', text);
}

function createParagraphs({ cause, steps, omitted, remarks }: LineHistory): HTMLElement[] {
  const history = steps.map(({ at, subject, text }) =>
    createDomElement(
      'li',
      '',
      createDomElement('time', '', shortTimeText(at)),
      createDomElement('span', '', `${subject} ${text}`.trim()),
    ),
  );
  return [
    ...(cause === null ? [] : [createDomElement('p', '', createDomElement('b', '', cause))]),
    ...(steps.length === 0 ? [] : [createDomElement('ol', '', ...history)]),
    ...(omitted === 0 ? [] : [paragraph(TEXT.omitted(omitted))]),
    ...(remarks.length === 0 ? [] : [paragraph(remarks.join(' '))]),
  ];
}
