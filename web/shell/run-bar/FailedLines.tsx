/** The run bar's verdict when a line of the scenario fails. A click goes there, and tells why. */
import { lazy, type ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { goToFailedLine } from '../../run/violation.ts';
import { FAILED_LINE_TEXT } from '../../text/failed-line.ts';

const Why = lazy(async () => ({ default: (await import('../../panes/story/LineWhy.tsx')).LineWhy }));

export function FailedLines({ count }: { readonly count: number }): ReactElement {
  return (
    <DialogTrigger>
      <Button variant="plain" className="run-status run-violated" icon="bad" onPress={goToFailedLine}>
        <span>{FAILED_LINE_TEXT.count(count)}</span>
      </Button>
      <Popover title={FAILED_LINE_TEXT.why} placement="bottom end">
        <LiveSuspense fallback={null}>
          <Why count={count} />
        </LiveSuspense>
      </Popover>
    </DialogTrigger>
  );
}
