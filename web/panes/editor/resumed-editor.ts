/** Gives a program's editor the cursor, scroll position, and undo history that it had when the user left its page. */
import { historyField, isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension, type StateEffect } from '@codemirror/state';
import { EditorView, type EditorViewConfig } from '@codemirror/view';
import {
  countProgramSwitches,
  isSameText,
  loadProgram,
  openProgram,
  type StoredProgram,
} from '../../store/saved-program.ts';
import { findTextChange } from './text-change.ts';

interface ClosedEditor {
  readonly state: EditorState;
  readonly scrollTo: StateEffect<unknown> | undefined;
  readonly switches: number;
}

const KEPT_FIELDS = { history: historyField };
const closedEditors = new Map<string, ClosedEditor>();

export function resumeEditor(
  program: StoredProgram,
  root: ShadowRoot,
  extensions: Extension,
): { readonly view: EditorView; readonly close: () => void } {
  const config = restoreConfig(program, extensions);
  const view = new EditorView({ ...config, root, parent: root });

  // By the time it closes, the editor has left the page and lost its scroll position.
  let { scrollTo } = config;
  view.scrollDOM.addEventListener('scroll', () => {
    if (view.dom.isConnected) scrollTo = view.scrollSnapshot();
  });

  const close = (): void => {
    closedEditors.set(program.name, { state: view.state, scrollTo, switches: countProgramSwitches() });
    view.destroy();
  };

  return { view, close };
}

function restoreConfig(program: StoredProgram, extensions: Extension): EditorViewConfig {
  const closed = closedEditors.get(program.name);
  const lastInTab = loadProgram(program);
  const doc = openProgram(program);
  if (closed === undefined) return { doc, extensions };

  const state = EditorState.fromJSON(closed.state.toJSON(KEPT_FIELDS), { extensions }, KEPT_FIELDS);
  const old = state.doc.toString();
  const isSameVersion = isSameText(old, doc) || (doc === lastInTab && closed.switches === countProgramSwitches());
  if (!isSameVersion) return { doc, extensions };

  // What the user changed in the workbench becomes one more step to undo.
  const edit = state.update({
    changes: findTextChange(old, state.toText(doc).toString()),
    annotations: isolateHistory.of('full'),
  });

  const { scrollTo } = closed;
  return { state: edit.state, ...(scrollTo && { scrollTo }) };
}
