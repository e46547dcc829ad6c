/** Shows where the open run is in the editor's text: marks the running line, and fades the results that lie ahead. */
import { StateEffect, StateField, RangeSet, type EditorState, type Extension } from '@codemirror/state';
import { Decoration, EditorView, GutterMarker, gutterLineClass } from '@codemirror/view';
import type { ScenarioCheckResult } from '../../protocol/assist.ts';
import type { State } from '../../store/state.ts';

/** Lines of the text, from 1. */
export interface Playhead {
  readonly running: number | null;
  readonly ahead: readonly number[];
}

export const NO_PLAYHEAD: Playhead = { running: null, ahead: [] };

class RunningMarker extends GutterMarker {
  override elementClass = 'cm-running-gutter';
}

const RUNNING = Decoration.line({ class: 'cm-running' });
const AHEAD = Decoration.line({ class: 'cm-ahead' });
const MARKER = new RunningMarker();

const setPlayhead = StateEffect.define<Playhead>();

/** Any edit may move the lines, so it clears the marks until they're shown again. */
const playheadField = StateField.define<Playhead>({
  create: () => NO_PLAYHEAD,
  update: (playhead, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setPlayhead))?.value ?? (docChanged ? NO_PLAYHEAD : playhead),
});

export const RUNNING_LINE: Extension = [
  playheadField,
  EditorView.decorations.compute([playheadField], (state) => {
    const ahead = startsOf(state, state.field(playheadField).ahead).map((from) => AHEAD.range(from));
    return Decoration.set([...runningStart(state).map((from) => RUNNING.range(from)), ...ahead], true);
  }),
  gutterLineClass.compute([playheadField], (state) =>
    RangeSet.of(runningStart(state).map((from) => MARKER.range(from))),
  ),
];

/**
 * `checked` must be a trial of the text that's running. The story can end before the run does, and then nothing lies
 * ahead.
 */
export function findPlayhead({ results, scriptLines }: ScenarioCheckResult, { cursor, outlook }: State): Playhead {
  const isOver = cursor.event >= (outlook.end?.event ?? Infinity);
  const ahead = results.filter(
    ({ moment }) => !isOver && moment !== null && (moment.event > cursor.event || moment.time > cursor.time),
  );
  return { running: scriptLines[cursor.scriptLine] ?? null, ahead: ahead.map(({ line }) => line) };
}

/**
 * Does nothing if the marks stay the same, as they do for most frames. With `follows`, an editor that isn't in use
 * scrolls to the line.
 */
export function showPlayhead(view: EditorView, playhead: Playhead, follows: boolean): void {
  const shown = view.state.field(playheadField);
  if (shown.running === playhead.running && shown.ahead.join() === playhead.ahead.join()) return;

  const scrolls =
    follows &&
    playhead.running !== null &&
    playhead.running !== shown.running &&
    !view.dom.matches(':focus-within, :hover');

  const targets = scrolls ? startsOf(view.state, [playhead.running]) : [];
  view.dispatch({
    effects: [setPlayhead.of(playhead), ...targets.map((from) => EditorView.scrollIntoView(from, { yMargin: 40 }))],
  });
}

function runningStart(state: EditorState): number[] {
  const { running } = state.field(playheadField);
  return startsOf(state, running === null ? [] : [running]);
}

function startsOf({ doc }: EditorState, lines: readonly number[]): number[] {
  return lines.filter((line) => line >= 1 && line <= doc.lines).map((line) => doc.line(line).from);
}
