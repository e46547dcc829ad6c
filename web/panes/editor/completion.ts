/** Completion and hover help in the scenario editor. Both come from the scenario's schema. */
import {
  autocompletion,
  closeCompletion,
  selectedCompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, keymap, type EditorView, type Tooltip } from '@codemirror/view';
import type { Suggestion } from '../../../src/scenario/completion.ts';
import { EDITOR_TEXT } from '../../text/editor.ts';
import { fetchHoverHint, fetchSuggestions } from './worker-requests.ts';
import { createDomElement } from './editor-base.ts';

const examples = new WeakMap<Completion, string>();

export const COMPLETION_EXTENSION: Extension = [
  // The help is laid out beside the list by CSS, so that it can't be clipped.
  autocompletion({ override: [complete], icons: false, positionInfo: () => ({}) }),
  hoverTooltip(hoverHelp),
  keymap.of([{ key: 'Tab', run: insertExample }]),
];

async function complete({ state, pos, explicit }: CompletionContext): Promise<CompletionResult> {
  const suggestions = await fetchSuggestions(state.doc.toString(), pos);
  if (suggestions === null || (!explicit && suggestions.from === pos && suggestions.isNeeded !== true)) {
    // After an empty list, the editor asks again about anything that was typed meanwhile. After null, it doesn't.
    return { from: pos, options: [] };
  }
  return { from: suggestions.from, options: suggestions.options.map(toCompletion), validFor: /^[\w.-]*$/ };
}

function toCompletion({ label, apply, info, kind = '', example }: Suggestion, index: number): Completion {
  const help = (): HTMLElement => {
    const sample =
      example === undefined
        ? []
        : [
            createDomElement('pre', '', example),
            createDomElement(
              'small',
              '',
              createDomElement('kbd', '', EDITOR_TEXT.tab),
              ` ${EDITOR_TEXT.insertsExample}`,
            ),
          ];
    return createDomElement('div', 'cm-help', ...(info === '' ? [] : [createDomElement('p', '', info)]), ...sample);
  };
  const option = {
    label,
    apply,
    detail: kind,
    boost: Math.max(-99, -index),
    ...(info === '' && example === undefined ? {} : { info: help }),
  };
  if (example !== undefined) examples.set(option, example);
  return option;
}

function insertExample(view: EditorView): boolean {
  const option = selectedCompletion(view.state);
  const insert = option === null ? undefined : examples.get(option);
  if (insert === undefined) return false;

  const { head } = view.state.selection.main;
  const from =
    head - (/[\w.][\w.-]*$/.exec(view.state.sliceDoc(view.state.doc.lineAt(head).from, head))?.[0].length ?? 0);
  view.dispatch({
    changes: { from, to: head, insert },
    selection: { anchor: from + insert.length },
    userEvent: 'input.complete',
  });

  closeCompletion(view);
  return true;
}

async function hoverHelp(view: EditorView, pos: number): Promise<Tooltip | null> {
  const { doc } = view.state;
  const hint = await fetchHoverHint(doc.toString(), pos);
  // Another scenario may have opened while the worker was busy.
  if (view.state.doc !== doc) return null;

  // The editor takes a result for part of its line.
  if (hint === null || view.dom.querySelector(':is(.cm-notice, .cm-step):hover') !== null) return null;
  const { from, to, title, text, form } = hint;

  // A condition's forms follow the description, and are too many to show at once.
  const [description = '', ...details] = `${text}\n${form}`.trim().split('\n');
  const dom = createDomElement(
    'div',
    'cm-help',
    createDomElement('p', '', createDomElement('b', '', title), ` ${description}`),
    ...(details.length === 0 ? [] : [createDomElement('small', '', details.join('\n'))]),
  );

  return { pos: from, end: to, above: true, create: () => ({ dom }) };
}
