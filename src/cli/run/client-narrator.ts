/**
 * Prints what happened to clients: one client's history for `--client NAME`, and otherwise the warnings about real
 * clients.
 */

import { closestMatch, escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { CLIENT_HISTORY_TEXT } from '../../text/client-history.ts';
import { CLIENT_WARNING_TEXT as WORDS } from '../../text/client-warnings.ts';
import { shortTimeText } from '../../text/time.ts';
import { makeClientActivityLog, recordClientActivity, type ClientActivityLog } from '../../view/client/activity-log.ts';
import { condenseHistory } from '../../view/client/condense-history.ts';
import {
  clientHistory,
  clientNameOf,
  clientNames,
  clientSessions,
  type NarrationLine,
} from '../../view/client/history.ts';
import { findMistakes, type ClientWarning } from '../../view/client/mistakes.ts';
import { shellQuote } from '../io/run-options.ts';
import type { Colors, Terminal } from '../io/terminal.ts';
import type { Narrator } from './narrator.ts';
import { formatRunHeader } from './run-report.ts';

const NAMES_MAX = 20;
const WARNINGS_MAX = 3;

/** Its `finish` throws an InputError if no client matches the name. */
export function makeClientNarrator(run: Run, name: string, terminal: Terminal): Narrator {
  const { out, colors } = terminal;
  const ledger = makeClientActivityLog();
  return {
    onEvent: (ensemble) => recordClientActivity(ledger, ensemble),
    finish: (opening) => {
      const lines = historyOfClient(ledger, name);
      const sessions = clientSessions(ledger, name);
      const warnings = findMistakes(ledger, sessions);
      const count = (kind: NarrationLine['kind']): number => lines.filter((line) => line.kind === kind).length;
      const summary = CLIENT_HISTORY_TEXT.summary(name, sessions.size, count('call'), count('loss'), warnings.length);
      out(
        withNews(opening, [escapeControlChars(summary), ...headlines(ledger, warnings, colors)]) +
          formatRunHeader(run, terminal),
      );

      for (const line of condenseHistory(lines)) {
        out(`${colors.dim(shortTimeText(line.at).padStart(10))}  ${paint(line, colors)}\n`);
        for (const reason of line.reasons) out(colors.dim(`${' '.repeat(14)}${escapeControlChars(reason)}\n`));
      }
    },
  };
}

/** Adds the warnings about all clients to a narration's opening, so that nobody has to guess which client to ask about. */
export function withClientWarnings(narrator: Narrator, named: string, { colors }: Terminal): Narrator {
  const ledger = makeClientActivityLog();
  return {
    onEvent: (ensemble) => {
      recordClientActivity(ledger, ensemble);
      narrator.onEvent(ensemble);
    },
    finish: (opening, ending) => {
      const warnings = findMistakes(ledger, ledger.sessions.keys());
      const [first] = warnings;
      if (first === undefined) return narrator.finish(opening, ending);

      const command = `zablab run ${shellQuote(named)} --client ${shellQuote(clientNameOf(ledger, first.session))}`;
      narrator.finish(
        withNews(opening, [...headlines(ledger, warnings, colors), escapeControlChars(WORDS.evidence(command))]),
        ending,
      );
    },
  };
}

function headlines(ledger: ClientActivityLog, warnings: readonly ClientWarning[], { yellow }: Colors): string[] {
  const shown = warnings
    .slice(0, WARNINGS_MAX)
    .map(({ session, at, text }) => WORDS.headline(clientNameOf(ledger, session), at, text));
  const more = warnings.length > WARNINGS_MAX ? [WORDS.more(warnings.length - WARNINGS_MAX)] : [];
  return [...shown, ...more].map((line) => yellow(escapeControlChars(line)));
}

function withNews(opening: string, lines: readonly string[]): string {
  return `${[...(opening === '' ? [] : [opening.trimEnd()]), ...lines].join('\n')}\n\n`;
}

/** Returns one client's history. Throws an InputError if no client matches the name. */
export function historyOfClient(ledger: ClientActivityLog, name: string): readonly NarrationLine[] {
  const lines = clientHistory(ledger, name);
  if (lines === null) throw unknownClient(name, clientNames(ledger));
  return lines;
}

function paint({ kind, text }: NarrationLine, { red, yellow, dim }: Colors): string {
  const shown = escapeControlChars(text);
  if (kind === 'expiry' || kind === 'successor') return red(shown);
  return kind === 'missed' || kind === 'warning' ? yellow(shown) : kind === 'more' ? dim(shown) : shown;
}

function unknownClient(name: string, names: readonly string[]): InputError {
  const near = closestMatch(name, names);
  const known =
    names.length === 0
      ? 'This run has no clients.'
      : `The clients are ${names.slice(0, NAMES_MAX).join(', ')}${names.length > NAMES_MAX ? ', and others' : ''}.`;
  return new InputError(
    { file: '--client', line: 0, column: 0 },
    `no client matches "${name}".${near === null ? '' : ` Did you mean ${near}?`} Use a client's name, address, session ID, or ephemeral znode. ${known}`,
  );
}
