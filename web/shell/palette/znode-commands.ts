/** Offers the znodes whose paths contain the query. */
import { useEffect, useState } from 'react';
import { SEARCH_LENGTH_MAX } from '../../protocol/protocol.ts';
import type { PaletteCommand } from '../../run/command.ts';
import { sendQuery } from '../../run/connection.ts';
import { showPane } from '../../run/navigate.ts';
import { selectZnode } from '../../run/select-znode.ts';
import type { State } from '../../store/state.ts';
import { hasRunBar } from '../../store/visible-panes.ts';
import { COMMAND_LABELS } from '../../text/palette.ts';

const ZNODES_MAX = 6;
const NONE: readonly string[] = [];

export function useMatchingPaths(state: State, query: string): readonly string[] {
  const text = query.trim();
  const [found, setFound] = useState({ text: '', paths: NONE });
  useEffect(() => {
    if (!hasRunBar(state) || state.run === null || text.length < 2 || text.length > SEARCH_LENGTH_MAX) return;
    void sendQuery('findZnodes', { node: -1, text, selected: text }).then(
      (results) => results !== undefined && results.count > 0 && setFound({ text, paths: results.paths }),
    );
  }, [state, text]);
  return found.text === text ? found.paths : NONE;
}

/** A typed path comes first if it exists. Otherwise it comes last, since it may exist at another moment. */
export function znodeCommands(query: string, matches: readonly string[]): PaletteCommand[] {
  const text = query.trim();
  const isPath = /^(?:\/|(?:\/[^\s/]+)+)$/.test(text);
  const paths = new Set([
    ...matches.filter((path) => path === text),
    ...matches.slice(0, ZNODES_MAX),
    ...(isPath ? [text] : []),
  ]);
  return Array.from(paths, (path) => ({
    group: 'go',
    icon: 'find',
    label: COMMAND_LABELS.znode(path),
    run: () => {
      showPane('znodes');
      selectZnode(path);
    },
  }));
}
