/** The inspector: shows whatever is selected in any pane, or else the event at the cursor. */
import type { ReactElement } from 'react';
import type { Selection } from '../../../src/view/inspector/selection.ts';
import { setSelection } from '../../run/select.ts';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import './inspect.css';
import { INSPECT_TEXT } from '../../text/inspect.ts';
import type { InspectRequest } from '../../worker/inspect.ts';
import { ZnodeCard } from './ZnodeCard.tsx';
import { EventView } from './EventView.tsx';
import { DetailsView } from './DetailsView.tsx';

export function InspectPane(): ReactElement {
  const selection = useStore((state) => state.selection);
  return selection.kind === 'znode' ? <ZnodeCard /> : <Inspection selection={selection} />;
}

function Inspection({ selection }: Pick<InspectRequest, 'selection'>): ReactElement {
  const isPlaying = useStore((state) => state.isPlaying);
  const found = useQuery('inspect', { selection, isFromNarration: isPlaying });
  return (
    <div className="inspector">
      <SubjectPicker selection={selection} />
      {found === null && <p className="muted">{selection.kind === 'event' ? INSPECT_TEXT.notBegun : INSPECT_TEXT.gone}</p>}
      {found && (found.kind === 'event' ? <EventView {...found} /> : <DetailsView details={found.details} />)}
    </div>
  );
}

/**
 * Maximum number of buttons for real clients. The others can be selected in the Ensemble pane, or through the sessions of their servers.
 */
const REAL_CLIENTS_MAX = 6;

/** Buttons for the event and for each server and client. */
function SubjectPicker({ selection }: { readonly selection: Selection }): ReactElement {
  const nodes = useStore((state) => state.run?.nodes ?? null);
  const clients = useStore((state) => state.stage.clients);
  const real = clients.filter(({ isReal }) => isReal).slice(0, REAL_CLIENTS_MAX);
  const event = useStore((state) => state.cursor.event);
  return (
    <fieldset className="inspect-chooser" aria-label={INSPECT_TEXT.choose}>
      <button type="button" className="btn" aria-pressed={selection.kind === 'event'} onClick={() => setSelection({ kind: 'event' })}>
        {INSPECT_TEXT.event(event)}
      </button>
      {[...(nodes ?? []), ...real].map((each) => {
        const { node, name } = each;
        const kind = 'kind' in each && each.kind === 'server' ? 'server' : 'client';
        return (
          <button
            key={node}
            type="button"
            className="btn"
            aria-pressed={selection.kind === kind && selection.node === node}
            onClick={() => setSelection({ kind, node })}
          >
            {name}
          </button>
        );
      })}
    </fieldset>
  );
}
