/**
 * Writes plots as one SVG file that needs no fonts, scripts, or other files. It follows the viewer's light or dark
 * scheme.
 */

import { escapeXml } from '../../base/xml.ts';
import { FONT_PX, textWidth, type Plot, type Point, type Shape } from './shapes.ts';

export interface SvgPanel {
  readonly title: string;
  readonly note: string;
  readonly plot: Plot;
}

export interface SvgDocument {
  readonly title: string;
  /** Paragraphs under the title. */
  readonly notes: readonly string[];
  readonly panels: readonly SvgPanel[];
}

const MARGIN = 24;
const LINE_HEIGHT = 18;

interface Palette {
  readonly page: string;
  readonly ink: string;
  readonly muted: string;
  readonly grid: string;
  readonly good: string;
  readonly bad: string;
  readonly lost: string;
}

const LIGHT: Palette = {
  page: '#fff',
  ink: '#1c1b18',
  muted: '#5c5a53',
  grid: '#dfddd6',
  good: '#2563eb',
  bad: '#b45309',
  lost: '#dc2626',
};
const DARK: Palette = {
  page: '#1c1b18',
  ink: '#f2f0e9',
  muted: '#b3b0a6',
  grid: '#3d3b36',
  good: '#7aa7ff',
  bad: '#f0a94b',
  lost: '#ff7b72',
};

export function formatSvg({ title, notes, panels }: SvgDocument): string {
  const width = Math.max(480, ...panels.map(({ plot }) => plot.width));
  const body: string[] = [];
  let y = MARGIN - 4;
  const write = (role: string, text: string, scale = 1): void => {
    for (const line of wrap(text, width / scale)) {
      y += LINE_HEIGHT * scale;
      body.push(`<text class="${role}" x="${MARGIN}" y="${y - 4}">${escapeXml(line)}</text>`);
    }
  };

  write('title', title, 1.5);
  for (const note of notes) write('text', note);
  for (const { title: heading, note, plot } of panels) {
    y += 14;
    write('strong', heading);
    write('muted', note);
    y += 6;
    body.push(
      `<g transform="translate(${MARGIN} ${y})">`,
      ...plot.shapes.flatMap(formatShape),
      ...plot.points.map(formatPoint),
      ...plot.overlay.flatMap(formatShape),
      '</g>',
    );

    y += plot.height;
  }

  const [outerWidth, outerHeight] = [width + 2 * MARGIN, y + MARGIN - 8];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${outerWidth}" height="${outerHeight}" viewBox="0 0 ${outerWidth} ${outerHeight}" role="img" data-zablab="plot">`,
    `<title>${escapeXml(title)}</title>`,
    `<desc>${escapeXml(notes.join(' '))}</desc>`,
    `<style>text{font:${FONT_PX}px Helvetica,Arial,sans-serif}.strong,.title{font-weight:bold}.title{font-size:18px}path{fill:none}`,
    `.dashed{stroke-dasharray:3 3}.median{stroke-width:2}${formatColors(LIGHT)}`,
    `@media (prefers-color-scheme:dark){${formatColors(DARK)}}</style>`,
    `<rect class="page" width="${outerWidth}" height="${outerHeight}"/>`,
    ...body,
    '</svg>\n',
  ].join('\n');
}

function formatColors({ page, ink, muted, grid, good, bad, lost }: Palette): string {
  return [
    `.page{fill:${page}}.text,.strong,.title{fill:${ink}}.muted{fill:${muted}}.grid{stroke:${grid}}.axis{stroke:${muted}}`,
    `.median,.dashed,.ring{stroke:${ink}}.shade{fill:${bad};fill-opacity:.09}.filled{fill:${good};fill-opacity:.8}`,
    `.hollow{fill:${page}}.hollow,.cross,.triangle,.arrow{stroke:${bad}}.dash{stroke:${muted}}.square{fill:${lost}}`,
    `.area{fill:${good};fill-opacity:.25;stroke:${good}}`,
  ].join('');
}

function formatShape(shape: Shape): string[] {
  if (shape.kind !== 'text') {
    return [`<path class="${shape.kind === 'path' ? shape.role : shape.marker}" d="${shape.d}"/>`];
  }
  const { role, x, y, anchor, text } = shape;
  return text === ''
    ? []
    : [`<text class="${role}" x="${x}" y="${y}" text-anchor="${anchor}">${escapeXml(text)}</text>`];
}

function formatPoint({ marker, d, label }: Point): string {
  return `<path class="${marker}" d="${d}"><title>${escapeXml(label)}</title></path>`;
}

function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter((each) => each !== '')) {
    const longer = `${lines.at(-1)} ${word}`;
    // `textWidth` overestimates running text, so its result is scaled by 0.9.
    if (lines.length > 0 && textWidth(longer) * 0.9 <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
