/** Draws a problem's figure as a real table, so that screen readers can follow it. */
import type { ReactElement } from 'react';
import type { Grid } from '../../../src/practice/grid.ts';
import { smartQuotes } from '../learn/lesson/step.ts';

export function GridTable({ grid: { caption, head, rows } }: { readonly grid: Grid }): ReactElement {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard has to be able to scroll it.
    <section className="practice-figure" tabIndex={0} aria-label={caption}>
      <table>
        <caption>{smartQuotes(caption)}</caption>
        <thead>
          <tr>
            <th scope="col">{smartQuotes(head.name)}</th>
            {head.cells.map(({ text, span }, i) => (
              <th key={i} scope="col" colSpan={span}>
                {smartQuotes(text)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, cells }) => (
            <tr key={name}>
              <th scope="row">{smartQuotes(name)}</th>
              {cells.map(({ text, span, look }, i) => (
                <td key={i} colSpan={span} data-look={look}>
                  {smartQuotes(text)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
