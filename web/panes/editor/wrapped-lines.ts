/** Wraps long lines, and indents the rest of each beyond its start, so that the code keeps its shape. */
import { countColumn, type Extension, type Range } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

const EXTRA_COLUMNS = 2;
/** A deeper indent would leave a narrow pane no room. */
const COLUMNS_MAX = 20;

export const WRAPPED_LINES: Extension = [EditorView.lineWrapping, EditorView.decorations.of(indentVisibleLines)];

function indentVisibleLines({ state: { doc, tabSize }, viewport }: EditorView): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  const last = doc.lineAt(viewport.to).number;
  for (let number = doc.lineAt(viewport.from).number; number <= last; number++) {
    const { from, text } = doc.line(number);
    // Tab stops move with the indent, unless it's a whole number of them.
    const extra = text.startsWith('\t') ? tabSize : EXTRA_COLUMNS;
    const columns = Math.min(countColumn(text, tabSize, text.search(/\S|$/)) + extra, COLUMNS_MAX);
    ranges.push(Decoration.line({ attributes: { style: `--wrap-indent: ${columns}ch` } }).range(from));
  }
  return Decoration.set(ranges);
}
