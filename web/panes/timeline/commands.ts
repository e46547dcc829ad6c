/** The timeline's commands for the palette. */
import type { PaletteCommand } from '../../run/command.ts';
import { step } from '../../run/controller.ts';
import { showLanes } from '../../run/lanes.ts';
import { showPopup } from '../../run/navigate.ts';
import { playbackView } from '../../store/playback-bar.ts';
import type { State } from '../../store/state.ts';
import { RUN_UNTIL_TEXT, serverStepLabel, TIMELINE_TEXT } from '../../text/timeline.ts';
import { showWholeRun, zoomTimeline } from './zoom.ts';

export function timelineCommands(state: State): readonly PaletteCommand[] {
  const { run, selectedServer } = state;
  if (run === null) return [];

  const name = run.nodes[selectedServer]?.name ?? '';
  const isFolded = playbackView(state) === 'strip';
  return [
    {
      group: 'view',
      label: isFolded ? TIMELINE_TEXT.unfold : TIMELINE_TEXT.fold,
      icon: isFolded ? 'max' : 'min',
      run: () => showLanes(isFolded),
    },
    { group: 'go', label: RUN_UNTIL_TEXT.button, icon: 'flag', keys: '.', run: () => showPopup('until') },
    { group: 'view', label: TIMELINE_TEXT.zoomIn, icon: 'plus', keys: '+', run: () => zoomTimeline(2) },
    { group: 'view', label: TIMELINE_TEXT.zoomOut, icon: 'minus', keys: '-', run: () => zoomTimeline(0.5) },
    { group: 'view', label: TIMELINE_TEXT.wholeRun, icon: 'fit', keys: '0', run: showWholeRun },
    {
      group: 'run',
      label: serverStepLabel(name, 1),
      icon: 'nextOf',
      keys: 'Shift →',
      run: () => step(1, selectedServer),
    },
    {
      group: 'run',
      label: serverStepLabel(name, -1),
      icon: 'previousOf',
      keys: 'Shift ←',
      run: () => step(-1, selectedServer),
    },
  ];
}
