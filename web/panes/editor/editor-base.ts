/** What the scenario editor and the lab editor share: keys, editing aids, and appearance. */
import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { bracketMatching, HighlightStyle, indentOnInput, indentUnit, syntaxHighlighting } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
  tooltips,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { EDITOR_TEXT } from '../../text/editor.ts';
import { WRAPPED_LINES } from './wrapped-lines.ts';

/** Highlighting uses weight instead of color, because yellow and red have fixed meanings on the page. */
const HIGHLIGHTS = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName), tags.keyword], fontWeight: '700' },
  { tag: tags.comment, color: 'var(--muted)', fontStyle: 'italic' },
  { tag: [tags.punctuation, tags.separator, tags.squareBracket, tags.brace, tags.meta], color: 'var(--muted)' },
]);

/** In pixels. The cursor stays above the note that says how to leave. */
const WAY_OUT_HEIGHT = 18;

/**
 * Tab leaves after any Escape. CodeMirror alone allows two seconds, and ignores an Escape that ends a selection or a
 * completion.
 */
const WAY_OUT = EditorView.domEventObservers({
  keyup: ({ key }, view) => {
    if (key === 'Escape') view.setTabFocusMode(Infinity);
  },
  pointerdown: (_, view) => view.setTabFocusMode(0),
  blur: (_, view) => view.setTabFocusMode(0),
});

export function baseExtensions(label: string, onRun: () => void): Extension[] {
  return [
    lineNumbers(),
    history(),
    drawSelection(),
    highlightActiveLine(),
    highlightActiveLineGutter(),
    bracketMatching(),
    closeBrackets(),
    indentOnInput(),
    indentUnit.of('  '),
    syntaxHighlighting(HIGHLIGHTS),
    tooltips({ tooltipSpace: (view) => view.dom.getBoundingClientRect() }),
    keymap.of([
      { key: 'Mod-Enter', run: () => (onRun(), true) },
      { key: 'Tab', run: acceptCompletion },
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
      indentWithTab,
    ]),
    WAY_OUT,
    WRAPPED_LINES,
    EditorView.contentAttributes.of({
      'aria-label': label,
      'aria-description': EDITOR_TEXT.wayOut,
      spellcheck: 'false',
      tabindex: '0',
    }),
    EditorView.editorAttributes.of({ 'data-way-out': EDITOR_TEXT.shortWayOut }),
    EditorView.scrollMargins.of(() => ({ bottom: WAY_OUT_HEIGHT })),
    EditorView.domEventHandlers({ beforeinput: replaceSelected }),
  ];
}

/**
 * Replaces the selected text in place of the browser, which would insert an inline style that the content security
 * policy rejects. Brackets and quotes are left to the editor, which puts them around the selection.
 */
function replaceSelected(event: InputEvent, view: EditorView): boolean {
  const { inputType, data, isComposing } = event;
  if (
    inputType !== 'insertText' ||
    data === null ||
    isComposing ||
    view.state.selection.main.empty ||
    /^[([{"']$/.test(data)
  ) {
    return false;
  }

  event.preventDefault();
  view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}

/**
 * Shows another text. CodeMirror would go on using places in the old one, so this first ends any drag and finishes the
 * layout.
 */
export function replaceEditorState(view: EditorView, state: EditorState): void {
  view.dom.ownerDocument.dispatchEvent(new MouseEvent('mousemove', { buttons: 0 }));
  // Reading the layout runs the measurements that wait for a frame, such as a tooltip's.
  view.lineBlockAtHeight(0);
  view.setState(state);
}

export function createDomElement<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}
