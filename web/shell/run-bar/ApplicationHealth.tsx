/** An application's verdict in the run bar. A click lists its rules and its progress. */
import type { ReactElement } from 'react';
import { DialogTrigger } from 'react-aria-components';
import type { ApplicationStatus } from '../../../src/view/application/status.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { showInvariants } from '../../run/navigate.ts';
import { HEALTH_TEXT, healthAdvice, healthItemText, healthLabel } from '../../text/application-health.ts';
import { RUN_STATUS_TEXT } from '../../text/run-bar.ts';
import './warnings.css';

export function ApplicationHealth({ health }: Pick<ApplicationStatus, 'health'>): ReactElement {
  const isBroken = health.items.some((item) => item.isBroken);
  const [label, advice] = [healthLabel(health), healthAdvice(health)];
  return (
    <DialogTrigger>
      <Button
        variant="plain"
        className={`run-status ${isBroken ? 'run-violated' : ''}`}
        icon={isBroken ? 'bad' : label === null ? 'ok' : 'clock'}
      >
        <span>{label ?? RUN_STATUS_TEXT.past}</span>
      </Button>
      <Popover title={HEALTH_TEXT.title} placement="bottom end">
        <ul className="warning-list">
          {health.items.map((item) => (
            <li key={item.subject}>
              {healthItemText(item)}
              <div className="muted">{item.found}</div>
            </li>
          ))}
          {advice !== '' && <li className="muted">{advice}</li>}
          <li>
            <Button slot="close" onPress={showInvariants}>
              {HEALTH_TEXT.invariants}
            </Button>
          </li>
        </ul>
      </Popover>
    </DialogTrigger>
  );
}
