/**
 * Clicks: actions that a person performed by hand during a run. A scenario file stores them as lines under `clicks`,
 * beside the script.
 */

import { formatDuration } from '../base/duration.ts';
import { contentStart, FLOW_TOKEN, indentOfKeys } from './header.ts';
import { alignWhitespace } from './whitespace.ts';

export interface ManualAction {
  readonly after: number;
  readonly at: number;
  /** Script line as JSON, such as {"kill":"s3"}. A line with "off":"true" is skipped. */
  readonly line: string;
}

/** Who made a run's clicks. That changes how the page tells them, but not the run. */
export interface ActionOrigins {
  /** The indexes of those that were made by hand, among the run's inputs. */
  readonly own: readonly number[];
  /** The periods in which the chaos switch was on, in virtual microseconds. */
  readonly chaos: readonly (readonly [from: number, to: number])[];
}

/** Replaces the `clicks` section of a scenario file. The rest of the text stays unchanged, even if it has syntax errors. */
export function replaceClicksSection(text: string, clicks: readonly ManualAction[]): string {
  const start = contentStart(text);
  if (text[start] === '{' && text.includes('}')) {
    return text.slice(0, start + 1) + withFlowClicks(text.slice(start + 1), clicks);
  }

  const source = alignWhitespace(text);
  const { from, to } = locateClicks(source);
  const [before, after] = [text.slice(0, from), text.slice(to)];
  if (clicks.length === 0) return before + after;

  const head = from === 0 || source[from - 1] === '\n' ? before : `${before}\n`;
  const lines = ['clicks:', ...clicks.map((click) => `  - ${formatClick(click)}`)];
  return head + lines.map((line) => `${indentOfKeys(source)}${line}\n`).join('') + after;
}

/** In a flow mapping such as JSON, the clicks take the first line after the brace. */
function withFlowClicks(entries: string, clicks: readonly ManualAction[]): string {
  const others = withoutFlowClicks(entries.replace(/^\r?\n {2}clicks: \[.*\],\r?\n/, ''));
  return clicks.length === 0 ? others : `\n  clicks: [${clicks.map(formatClick).join(', ')}],\n${others}`;
}

/** Removes the `clicks` entry from what follows a flow mapping's opening brace. */
function withoutFlowClicks(entries: string): string {
  let depth = 0;
  let from: number | null = null;
  let isKey = true;

  for (const { 0: token, index } of entries.matchAll(FLOW_TOKEN)) {
    if (token.startsWith('#')) continue;
    if (depth === 0 && isKey && /^["']?clicks["']?$/.test(token)) from = index;
    isKey = token === ',';

    const endsEntry = depth === 0 && (token === ',' || token === '}');
    if (endsEntry && from !== null) return entries.slice(0, from) + entries.slice(token === ',' ? index + 1 : index);

    if (token === '[' || token === '{') depth += 1;
    if (token === ']' || token === '}') depth -= 1;
  }

  return entries;
}

/** Finds the `clicks` section, which ends before the next top-level key. Without one, it finds where the document ends. */
function locateClicks(text: string): { readonly from: number; readonly to: number } {
  const indent = indentOfKeys(text);
  const lines = text.split(/(?<=\n)/);

  const first = lines.findIndex(
    (line) => line.startsWith(indent) && /^["']?clicks["']?[ \t]*:/.test(line.slice(indent.length)),
  );
  if (first === -1) {
    const end = text.search(/^\.\.\.\s*$|$(?![^])/m);
    return { from: end, to: end };
  }

  let end = first + 1;
  for (let i = end; i < lines.length; i++) {
    const line = lines[i]?.slice(indent.length) ?? '';
    // A blank line or an unindented comment belongs to the section only if more of it follows.
    if (line.trim() === '' || line.startsWith('#')) continue;
    if (!/^[ \t\]-]/.test(line)) break;
    end = i + 1;
  }

  return { from: lines.slice(0, first).join('').length, to: lines.slice(0, end).join('').length };
}

/** Formats a click as a line of a scenario file, such as `{ at: 2.5s, after: 650, kill: s3 }`. */
export function formatClick({ at, after, line }: ManualAction): string {
  const own: unknown = JSON.parse(line);
  const fields = typeof own === 'object' && own !== null ? Object.entries(own) : [];
  return formatFlowYaml(Object.fromEntries([['at', formatDuration(at)], ['after', String(after)], ...fields]));
}

export function formatFlowYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatFlowYaml).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return formatScalar(String(value));
  const entries = Object.entries(value).map(([key, each]) => `${formatScalar(key)}: ${formatFlowYaml(each)}`);
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

/** Formats a scalar: plain if YAML reads it unchanged, otherwise as a JSON string, which is valid YAML. */
function formatScalar(text: string): string {
  return /^[\w/.][\w/.<>-]*(?: [\w/.<>-]+)*$/.test(text) ? text : JSON.stringify(text);
}

/** Edits everything but the `clicks` section, which then comes last. */
export function editAroundClicks(text: string, edit: (rest: string) => string): string {
  const { from, to } = locateClicks(alignWhitespace(text));
  const rest = edit(text.slice(0, from) + text.slice(to));
  return from === to || /(?:^|[\r\n])$/.test(rest) ? rest + text.slice(from, to) : `${rest}\n${text.slice(from, to)}`;
}
