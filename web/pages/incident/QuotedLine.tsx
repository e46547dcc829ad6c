/** A log line with a link that shows it in its file. */
import { createContext, use, useEffect, useState, type ReactElement } from 'react';
import { Button, DialogTrigger } from 'react-aria-components';
import type { LogQuote } from '../../../src/serverlog/source.ts';
import { formatLogTime } from '../../../src/serverlog/timeline.ts';
import { Popover } from '../../browser/ui/Popover.tsx';
import { INCIDENT_TEXT } from '../../text/incident.ts';
import type { LogExcerpt } from '../../worker/jobs/read-files.ts';
import { shortestUniqueName } from './file-names.ts';
import { readExcerpt, useOpenedFiles } from './opened-files.ts';

type LogLocation = Pick<LogQuote, 'file' | 'line'>;

/** Whether the logs cover more than one date. */
export const SpansDays = createContext(false);

export function LogTime({ atMs }: { readonly atMs: number }): ReactElement {
  const spansDays = use(SpansDays);
  return <time>{atMs === 0 ? '' : formatLogTime(atMs, { spansDays })}</time>;
}

export function QuotedLogLine({ quote }: { readonly quote: LogQuote }): ReactElement {
  const { atMs, message, exception } = quote;
  return (
    <div className="incident-quote" translate="no">
      <LogLocationLink place={quote} />
      <LogTime atMs={atMs} />
      <span>{[message, exception ?? ''].filter((text) => text !== '').join('\n')}</span>
    </div>
  );
}

export function LogLocationLink({ place }: { readonly place: LogLocation }): ReactElement {
  const { file, line } = place;
  const paths = useOpenedFiles().files.map(({ path }) => path);
  return (
    <DialogTrigger>
      <Button className="incident-link incident-place">
        <>{`${shortestUniqueName(file, paths)}:${line}`}</>
      </Button>
      <Popover title={`${file}:${line}`}>
        <ExcerptLines place={place} />
      </Popover>
    </DialogTrigger>
  );
}

function ExcerptLines({ place: { file, line } }: { readonly place: LogLocation }): ReactElement {
  const [excerpt, setExcerpt] = useState<LogExcerpt | null | 'reading'>('reading');
  useEffect(() => void readExcerpt(file, line).then(setExcerpt, () => setExcerpt(null)), [file, line]);
  if (excerpt === null || excerpt === 'reading') {
    return <p className="muted">{excerpt === null ? INCIDENT_TEXT.failed : INCIDENT_TEXT.reading}</p>;
  }

  const numbered = excerpt.lines.map((text, i) => ({ text, number: excerpt.first + i }));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
    <ol className="incident-excerpt" translate="no" start={excerpt.first} tabIndex={0}>
      {numbered.map(({ text, number }) => (
        <li key={number} aria-current={number === line ? 'true' : undefined}>
          {text}
        </li>
      ))}
    </ol>
  );
}
