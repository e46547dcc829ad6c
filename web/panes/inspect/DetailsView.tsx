/** Details of a server, a client, a session, a transaction, a link, or a message. */
import type { ReactElement } from 'react';
import {
  detailRowText,
  type DetailRow,
  type DetailSection,
  type InspectorDetails,
  type DetailLinkTarget,
} from '../../../src/view/inspector/details.ts';
import { listZxidsInHex } from '../../../src/text/zxid.ts';
import { setSelection } from '../../run/select.ts';
import { goTo } from '../../run/controller.ts';
import { INSPECT_TEXT } from '../../text/inspect.ts';

export function DetailsView({
  details: { title, about, sections },
}: {
  readonly details: InspectorDetails;
}): ReactElement {
  return (
    <>
      <header>
        <h3>{title}</h3>
        <p className="muted small">{about}</p>
      </header>
      {sections.map((section) => (
        <DetailsSection key={section.key} section={section} />
      ))}
    </>
  );
}

function DetailsSection({
  section: { key, title, rows, isFolded },
}: {
  readonly section: DetailSection;
}): ReactElement {
  if (isFolded) {
    return (
      <details className={`of-${key}`}>
        <summary>{INSPECT_TEXT.unfold(title, rows.length)}</summary>
        <Rows rows={rows} />
      </details>
    );
  }
  return (
    <section className={`of-${key}`}>
      <h4>{title}</h4>
      <Rows rows={rows} />
    </section>
  );
}

export function Rows({ rows }: { readonly rows: readonly DetailRow[] }): ReactElement {
  return (
    <dl className="inspect-facts">
      {rows.map((row) => (
        <div key={row.key} title={listZxidsInHex(`${row.name} ${detailRowText(row)}`)}>
          <dt>{row.name}</dt>
          <dd>
            {row.value.map(({ text, to }, i) =>
              to === null ? (
                text
              ) : (
                <button key={`${i} ${text}`} type="button" className="link" onClick={() => follow(to)}>
                  {text}
                </button>
              ),
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function follow(to: DetailLinkTarget): void {
  setSelection(to.kind === 'moment' ? { kind: 'event' } : to);
  if (to.kind === 'moment') goTo(to.event);
}
