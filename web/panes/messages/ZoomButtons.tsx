/** Buttons that zoom the space-time diagram, and return to the cursor after the user has scrolled away. */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { SPACE_TIME_TEXT } from '../../text/messages.ts';
import { centerOnCursor, fitWholeRun, zoomCamera } from './camera.ts';
import type { SpaceTimeChart } from './chart.ts';

export function ZoomButtons({
  chart,
  isAway,
}: {
  readonly chart: SpaceTimeChart | null;
  readonly isAway: boolean;
}): ReactElement {
  const onCamera = (act: (camera: SpaceTimeChart['camera']) => void) => (): void => {
    if (chart !== null) act(chart.camera);
  };
  return (
    <>
      {isAway && <Button onPress={onCamera(centerOnCursor)}>{SPACE_TIME_TEXT.toCursor}</Button>}
      <Button
        variant="plain"
        icon="minus"
        label={SPACE_TIME_TEXT.zoomOut}
        onPress={onCamera((camera) => zoomCamera(camera, 1 / 1.5))}
      />
      <Button
        variant="plain"
        icon="plus"
        label={SPACE_TIME_TEXT.zoomIn}
        onPress={onCamera((camera) => zoomCamera(camera, 1.5))}
      />
      <Button variant="plain" icon="fit" label={SPACE_TIME_TEXT.zoomAll} onPress={onCamera(fitWholeRun)} />
    </>
  );
}
