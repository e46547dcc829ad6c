/** The run's verdict. A click leads to its failure, or else lists the invariants. */
import type { ReactElement } from 'react';
import type { IconName } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { goTo } from '../../run/controller.ts';
import { showInvariants, showStory } from '../../run/navigate.ts';
import { showViolation } from '../../run/violation.ts';
import { runStatus, type RunStatusKind } from '../../store/run-status.ts';
import { useStore } from '../../store/store.ts';
import { healthLabel } from '../../text/application-health.ts';
import { invariantStatusText, RUN_STATUS_TEXT } from '../../text/run-bar.ts';
import { ApplicationHealth } from './ApplicationHealth.tsx';
import { FailedLines } from './FailedLines.tsx';

const ICONS: Readonly<Record<RunStatusKind, IconName>> = {
  violated: 'bad',
  'violation-ahead': 'bad',
  'failed-lines': 'bad',
  'violation-missing': 'bad',
  pending: 'clock',
  partial: 'clock',
  past: 'ok',
  whole: 'ok',
  passed: 'ok',
};

export function RunStatus(): ReactElement | null {
  const status = useStore(runStatus);
  const violated = useStore((state) => state.invariants.violated);
  const { failedLines, scripted } = useStore((state) => state.verdict);
  const health = useStore((state) => state.live.application?.health);
  if (status === 'failed-lines') return failedLines && <FailedLines count={failedLines.count} />;

  const icon = ICONS[status];
  const hasHealth = health !== undefined && health.items.length > 0;
  if (hasHealth && (icon === 'ok' || (icon === 'clock' && healthLabel(health) !== null))) {
    return <ApplicationHealth health={health} />;
  }

  const onPress = (): void => {
    if (icon !== 'bad') return showInvariants();
    if (status !== 'violation-missing') return void showViolation();

    if (scripted !== null) goTo(scripted.lastEvent);
    showStory();
  };

  const isRed = status === 'violated' || status === 'violation-missing';
  return (
    <Button variant="plain" className={`run-status ${isRed ? 'run-violated' : ''}`} icon={icon} onPress={onPress}>
      <span>{status === 'violated' ? invariantStatusText(violated) : RUN_STATUS_TEXT[status]}</span>
    </Button>
  );
}
