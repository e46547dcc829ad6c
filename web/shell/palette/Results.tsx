/** The palette's list of results. */
import { useMemo, useState, type ReactElement, type ReactNode } from 'react';
import { Header, Menu, MenuItem, MenuSection } from 'react-aria-components';
import { Icon } from '../../browser/icons.tsx';
import { showPopup } from '../../run/navigate.ts';
import { getState } from '../../store/store.ts';
import { PALETTE_TEXT } from '../../text/palette.ts';
import { labelWords } from './query-words.ts';
import '../../pages/docs/bundled-pages.ts';
import { buildPaletteSections } from './sections.ts';
import { useMatchingPaths } from './znode-commands.ts';
import { QueryNotes } from '../../pages/search/QueryNotes.tsx';

export function PaletteResults({ query }: { readonly query: string }): ReactElement {
  // Read the state only once, so that the list doesn't change while the run plays.
  const [state] = useState(getState);
  const paths = useMatchingPaths(state, query);
  const sections = useMemo(() => buildPaletteSections(state, query, paths), [state, query, paths]);
  return (
    <>
      <QueryNotes query={query} />
      <Menu
        // Znodes arrive a moment later, and the focus has to move to the new first result.
        key={paths.length > 0 ? 'with znodes' : 'without'}
        className="palette-results"
        aria-label={PALETTE_TEXT.results}
        autoFocus="first"
        renderEmptyState={() => <p>{PALETTE_TEXT.nothing(query)}</p>}
      >
        {sections.map(({ group, commands }) => (
          <MenuSection key={group} id={group}>
            <Header className="ui-menu-title">{PALETTE_TEXT.groups[group]}</Header>
            {commands.map(({ label, hint, icon = 'arrow', keys, run }, i) => {
              const id = `${query}/${group}/${i}`;
              const onAction = (): void => {
                showPopup(null);
                run();
              };
              return (
                <MenuItem key={id} id={id} className="ui-item" textValue={label} onAction={onAction}>
                  <Icon name={icon} />
                  <span slot="label">{highlightMatches(label, query)}</span>
                  <span slot="description">{highlightMatches(hint ?? '', query)}</span>
                  {keys !== undefined && <kbd>{keys}</kbd>}
                </MenuItem>
              );
            })}
          </MenuSection>
        ))}
      </Menu>
    </>
  );
}

/** Makes the words that match the query bold. A short word counts only while it's being typed. */
function highlightMatches(text: string, query: string): ReactNode {
  const wanted = labelWords(query).filter((word, i, all) => word.length > 2 || i === all.length - 1);
  return [...text.matchAll(/[\p{L}\p{N}]+|[^\p{L}\p{N}]+/gu)].map(({ 0: word, index }) =>
    wanted.some((start) => word.toLowerCase().startsWith(start)) ? <b key={index}>{word}</b> : word,
  );
}
