/** Selects the parts of a frame to request: only the visible ones. */
import type { FrameRequest } from '../../src/view/frame.ts';
import { isRunPlaying } from '../store/playback.ts';
import { selectedZxid } from './highlight.ts';
import { isPaneVisible } from '../store/visible-panes.ts';
import { showsEventList } from '../store/story.ts';
import { visibleMarks, type State } from '../store/state.ts';

const ROWS = 80;

export function buildFrameRequest(state: State): FrameRequest {
  const zxid = selectedZxid(state.selection);
  const logs = {
    ...state.logView,
    width: state.logWidth,
    pinned: pinnedZxids(state),
    ...(zxid !== null && { selected: zxid }),
  };
  return {
    logs: isPaneVisible(state, 'logs') ? logs : null,
    list: showsEventList(state) ? { mode: state.listMode, first: state.listFirst ?? 'cursor', count: ROWS } : null,
    timeline: {
      view: state.timelineView,
      cells: state.timelineCells,
      includesResult: !isRunPlaying(state) && state.resultChoice?.open !== 0,
      ...(zxid !== null && { pinned: zxid }),
    },
  };
}

/** The log entries involved in a violation, which must never be collapsed. */
function pinnedZxids(state: State): number[] {
  return visibleMarks(state).flatMap((mark) => (mark.on === 'record' && mark.zxid > 0 ? [mark.zxid] : []));
}
