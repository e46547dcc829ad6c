/** Counts the run's warnings beside its verdict, and lists them on a click. */
import type { ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { useQuery } from '../../run/use-query.ts';
import { WARNINGS_TEXT } from '../../text/run-bar.ts';
import './warnings.css';

export function Warnings(): ReactElement | null {
  const warnings = useQuery('warnings', null) ?? [];
  if (warnings.length === 0) return null;
  return (
    <DialogTrigger>
      <Button variant="plain" className="run-warnings" icon="warning" aria-label={WARNINGS_TEXT.count(warnings.length)}>
        {warnings.length}
      </Button>
      <Popover title={WARNINGS_TEXT.count(warnings.length)} placement="bottom end">
        <ul className="warning-list">
          {warnings.map(({ text, place: { line } }) => (
            <li key={`${line} ${text}`}>
              <b>{WARNINGS_TEXT.place(line)}</b> {text}
            </li>
          ))}
        </ul>
      </Popover>
    </DialogTrigger>
  );
}
