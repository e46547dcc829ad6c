/** The field that finds znodes, and the buttons that step through matches and differences. */
import { useEffect, type KeyboardEvent, type ReactElement } from 'react';
import type { ZnodeResults } from '../../../src/view/znodes/results.ts';
import { sendQuery } from '../../run/connection.ts';
import type { FindRequest } from '../../worker/znode.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { SEARCH_LENGTH_MAX } from '../../protocol/protocol.ts';
import { selectZnode } from '../../run/select-znode.ts';
import { OUTSIDE_FRAMES, useQuery } from '../../run/use-query.ts';
import { matchCountText, ZNODES_TEXT } from '../../text/znodes.ts';
import { browse, reveal } from './browsing.ts';

function step({ next, previous }: ZnodeResults, isBackward: boolean): void {
  const path = isBackward ? previous : next;
  if (path === null) return;
  reveal([path]);
  selectZnode(path);
}

export function FindField({ value, request }: { readonly value: string; readonly request: FindRequest }): ReactElement {
  const onKeyDown = (event: KeyboardEvent): void => {
    // The matches on the screen may be a keystroke behind.
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) {
      void sendQuery('findZnodes', request).then((results) => results && step(results, event.shiftKey));
    } else if (event.key === 'Escape' && value !== '') {
      event.preventDefault();
      browse({ find: '' });
    }
  };
  return (
    <label className="text-field znode-find">
      <Icon name="find" />
      <input
        type="search"
        value={value}
        maxLength={SEARCH_LENGTH_MAX}
        placeholder={ZNODES_TEXT.find}
        aria-label={ZNODES_TEXT.findLabel}
        autoCapitalize="off"
        spellCheck={false}
        onChange={(event) => browse({ find: event.target.value })}
        onKeyDown={onKeyDown}
      />
    </label>
  );
}

export function Matches({ request }: { readonly request: FindRequest }): ReactElement {
  const results = useQuery('findZnodes', request, OUTSIDE_FRAMES);
  const paths = results?.paths;
  useEffect(() => {
    browse({ matches: paths ?? [] });
    reveal(paths ?? []);
    return () => browse({ matches: [] });
  }, [paths]);
  return <output>{results && <Stepper results={results} text={matchCountText(results)} />}</output>;
}

export function Stepper({ results, text }: { readonly results: ZnodeResults; readonly text: string }): ReactElement {
  if (results.count === 0) return <span>{text}</span>;
  return (
    <Button className="znode-stepper" onPress={({ shiftKey }) => step(results, shiftKey)}>
      <span>{text}</span>
      <Icon name="right" />
    </Button>
  );
}
