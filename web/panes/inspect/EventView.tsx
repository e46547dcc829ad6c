/** Details of one event: what it decided, what it changed, and what caused it. */
import { useState, type ReactElement, type ReactNode } from 'react';
import type { EventDetails } from '../../../src/view/inspector/event-details.ts';
import type { Inspection } from '../../../src/view/inspector/inspect.ts';
import { shortTimeText, timeText } from '../../../src/text/time.ts';
import { goTo } from '../../run/controller.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { useStore } from '../../store/store.ts';
import { INSPECT_TEXT, EVENT_ORIGIN_TEXT } from '../../text/inspect.ts';

type EventInspection = Extract<Inspection, { readonly kind: 'event' }>;

export function EventView(happened: EventInspection): ReactElement {
  const { event, headline, details, changed } = happened;
  const isPlaying = useStore(isRunPlaying);
  return (
    <>
      <header>
        <h3>
          {event.subject} {headline}
        </h3>
        <p className="muted small num">
          {[timeText(event.at), event.isNoteworthy && event.actor, isPlaying && INSPECT_TEXT.newest]
            .filter(Boolean)
            .join(' · ')}
        </p>
      </header>
      {details.length > 0 && (
        <ul className="inspect-details">
          {details.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      {changed.map(({ node, name, rows }) => (
        <section key={node}>
          <h4>{INSPECT_TEXT.changed(name)}</h4>
          <Facts rows={rows.map((row) => [row.name, <Change key={row.key} before={row.before} after={row.after} />])} />
        </section>
      ))}
      {!isPlaying && <Causes key={event.event} {...happened} />}
      <details>
        <summary>{INSPECT_TEXT.fields}</summary>
        <Fields event={event} />
      </details>
    </>
  );
}

function Facts({ rows }: { readonly rows: readonly (readonly [name: string, value: ReactNode])[] }): ReactElement {
  return (
    <dl className="inspect-facts">
      {rows.map(([name, value], i) => (
        <div key={`${name} ${i}`}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Change({ before, after }: { readonly before: string; readonly after: string }): ReactElement {
  return (
    <>
      {before !== '' && <del>{before}</del>} {before !== '' && after !== '' && '→'} {after !== '' && <ins>{after}</ins>}
    </>
  );
}

/** A long chain shows only this many causes at each end, until the user expands it. */
const LEADING_CAUSES = 3;
const TRAILING_CAUSES = 7;

function Causes({ why, origin }: EventInspection): ReactElement {
  const [isWhole, setWhole] = useState(why.length < LEADING_CAUSES + TRAILING_CAUSES + 2);
  const items = why.map(({ event, at, subject, text }) => (
    <li key={`${event} ${text}`}>
      <button type="button" onClick={() => goTo(event)} title={INSPECT_TEXT.event(event)}>
        <time>{shortTimeText(at)}</time>
        <span>
          <b>{subject}</b> {text}
        </span>
      </button>
    </li>
  ));
  const more = (
    <li key="more">
      <button type="button" className="muted" onClick={() => setWhole(true)}>
        <span>⋯</span> {INSPECT_TEXT.between(why.length - LEADING_CAUSES - TRAILING_CAUSES)}
      </button>
    </li>
  );
  return (
    <section className="inspect-why" aria-label={INSPECT_TEXT.why}>
      <h4>{INSPECT_TEXT.why}</h4>
      {why.length === 0 ? (
        <p className="muted">{EVENT_ORIGIN_TEXT[origin]}</p>
      ) : (
        <ol>{isWhole ? items : [...items.slice(0, LEADING_CAUSES), more, ...items.slice(-TRAILING_CAUSES)]}</ol>
      )}
    </section>
  );
}

function Fields({ event: { input, effect, notes, changes } }: { readonly event: EventDetails }): ReactElement {
  const nodes = useStore((state) => state.run?.nodes);
  const own: (readonly [string, string])[] = [
    [INSPECT_TEXT.got, input?.detail ?? ''],
    [INSPECT_TEXT.did, effect?.detail ?? ''],
    ...notes.map(
      ({ type, operands }) => [type, operands.map(({ name, text }) => `${name} ${text}`).join(' · ') || '–'] as const,
    ),
  ];
  return (
    <div className="small">
      <Facts rows={own.filter(([, text]) => text !== '')} />
      {changes.map(({ node, part, how, changes: fields }, i) => (
        <div key={`${part} ${i}`}>
          <b>
            {nodes?.find((each) => each.node === node)?.name ?? INSPECT_TEXT.network} {part}
          </b>{' '}
          {how !== 'changed' && (
            <span className="tag">{how === 'made' ? INSPECT_TEXT.created : INSPECT_TEXT.removed}</span>
          )}
          <Facts
            rows={fields.map(({ name, before, after }) => [name, <Change key={name} before={before} after={after} />])}
          />
        </div>
      ))}
    </div>
  );
}
