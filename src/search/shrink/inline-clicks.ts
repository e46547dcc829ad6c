/**
 * Converts clicks (recorded user actions) to timed script lines, which can be removed and moved. The run may change
 * slightly, so the caller must rerun it to confirm the violation.
 */

import { isVerb } from '../../actions/catalog.ts';
import { parseDuration } from '../../base/duration.ts';
import { modifiersOf } from '../../scenario/modifiers.ts';
import { clicksOf, scriptLinesOf, asText, lineVerb, withKey, withScriptLines, type PlainMapping } from './document.ts';

export function convertClicksToScript(document: PlainMapping): PlainMapping {
  const clicks = clicksOf(document).filter((click) => asText(click['off']) !== 'true');
  const lines = clicks.map(clickToLine).reduce(insertByTime, scriptLinesOf(document));
  return withKey(clicks.length === 0 ? document : withScriptLines(document, lines), 'clicks', null);
}

/** Converts a click to a script line. It's asynchronous, because a click doesn't wait for its client. */
export function clickToLine(click: PlainMapping): PlainMapping {
  const line = withKey(withKey(click, 'after', null), 'off', null);
  const verb = lineVerb(line);
  return isVerb(verb) && !modifiersOf(verb).includes('async') ? line : { ...line, async: 'true' };
}

/** Inserts the line before the first one with a later time. */
function insertByTime(lines: readonly PlainMapping[], line: PlainMapping): readonly PlainMapping[] {
  const at = timeOf(line);
  const index = lines.findIndex((other) => timeOf(other) > at);
  return index === -1 ? [...lines, line] : lines.toSpliced(index, 0, line);
}

export function timeOf(line: PlainMapping): number {
  return parseDuration(asText(line['at']) ?? '') ?? 0;
}
