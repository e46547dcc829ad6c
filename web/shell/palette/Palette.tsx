/**
 * The command palette. Its field is ready at once, so that no keystroke is lost while the commands and the search index
 * load.
 */
import { lazy, useState, type ReactElement } from 'react';
import { Autocomplete, Input, TextField } from 'react-aria-components';
import { Icon } from '../../browser/icons.tsx';
import { Modal } from '../../browser/ui/Modal.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { hasRunBar } from '../../store/visible-panes.ts';
import { useStore } from '../../store/store.ts';
import { PALETTE_TEXT } from '../../text/palette.ts';
import { usePopup } from '../../run/use-popup.ts';
import { withLibrary } from '../../run/load-library.ts';
import { readPastedLink } from '../../pages/search/pasted-link.ts';

/** A link may be much longer. */
const QUERY_LENGTH_MAX = 500;

const Results = lazy(async () => ({ default: (await withLibrary(import('./Results.tsx'))).PaletteResults }));

export function CommandPalette(): ReactElement {
  return (
    <Modal title={PALETTE_TEXT.title} className="palette" {...usePopup('palette')}>
      <Search />
    </Modal>
  );
}

function Search(): ReactElement {
  const [query, setQuery] = useState('');
  const showsRun = useStore(hasRunBar);
  return (
    <Autocomplete inputValue={query} onInputChange={setQuery}>
      <TextField className="palette-field" aria-label={PALETTE_TEXT.prompt} autoFocus>
        <Icon name="find" />
        {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role, jsx-a11y/role-has-required-aria-props -- Input is an input, and Autocomplete adds aria-controls. */}
        <Input role="combobox" aria-expanded placeholder={PALETTE_TEXT.prompt} />
      </TextField>
      <LiveSuspense fallback={null}>
        <Results query={readPastedLink(query) === null ? query.slice(0, QUERY_LENGTH_MAX) : query} />
      </LiveSuspense>
      {showsRun && (
        <p className="palette-foot">
          {PALETTE_TEXT.examples.map(([text, example]) => (
            <span key={example}>
              {text} <kbd>{example}</kbd>
            </span>
          ))}
        </p>
      )}
    </Autocomplete>
  );
}
