/** The inspector: shows whatever is selected in any pane, or else the step or event at the cursor. */
import { lazy, useState, type ReactElement } from 'react';
import type { Selection } from '../../../src/view/inspector/selection.ts';
import { Loading } from '../../browser/ui/Loading.tsx';
import { Disclosure } from '../../run/Disclosure.tsx';
import { setSelection } from '../../run/select.ts';
import { useQuery } from '../../run/use-query.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { getState, useStore } from '../../store/store.ts';
import './inspect.css';
import { INSPECT_TEXT } from '../../text/inspect.ts';
import { PANE_TITLES } from '../../text/page.ts';
import type { InspectRequest } from '../../worker/inspect.ts';
import { chartedRow } from '../story/contents.ts';
import { ZnodeCard } from './ZnodeCard.tsx';
import { EventView } from './EventView.tsx';
import { DetailsView } from './DetailsView.tsx';
import { Invariants } from './Invariants.tsx';
import { useUnstartedClients } from '../../store/unstarted-clients.ts';

const Protocol = lazy(async () => ({ default: (await import('../protocol/ProtocolPane.tsx')).ProtocolPane }));
const Election = lazy(async () => ({ default: (await import('../election/ElectionPane.tsx')).ElectionPane }));
const CursorChart = lazy(async () => ({ default: (await import('../messages/SequenceView.tsx')).CursorChart }));
const ClientConsole = lazy(async () => ({ default: (await import('../console/ConsolePane.tsx')).ClientConsole }));

export function InspectPane(): ReactElement {
  const selection = useStore((state) => state.selection);
  if (selection.kind === 'znode') return <ZnodeCard />;
  if (selection.kind !== 'invariants') return <Inspection selection={selection} />;
  return (
    <>
      <div className="inspector">
        <SubjectPicker selection={selection} shownEvent={null} />
      </div>
      <Invariants />
    </>
  );
}

function Inspection({ selection }: Pick<InspectRequest, 'selection'>): ReactElement {
  const isPlaying = useStore(isRunPlaying);
  const pausedAt = useStore(({ cursor }) => (isPlaying ? '' : String(cursor.time)));
  const found = useQuery('inspect', { selection, isFromNarration: isPlaying }, { dependsOn: pausedAt });
  return (
    <div className="inspector">
      <SubjectPicker selection={selection} shownEvent={found?.kind === 'event' ? found.event.event : null} />
      <Topic selection={selection} />
      <Exchange selection={selection} />
      {found === undefined && <Loading />}
      {found === null && (
        <p className="muted">{selection.kind === 'event' ? INSPECT_TEXT.notBegun : INSPECT_TEXT.gone}</p>
      )}
      {found && (found.kind === 'event' ? <EventView {...found} /> : <DetailsView details={found.details} />)}
    </div>
  );
}

/** The larger view that goes with the selection. */
function Topic({ selection }: Pick<InspectRequest, 'selection'>): ReactElement | null {
  const isSimulated = useStore(
    ({ run }) =>
      'node' in selection && run?.nodes.some(({ node, kind }) => node === selection.node && kind === 'client'),
  );

  if (selection.kind === 'event') {
    return (
      <Disclosure key="protocol" title={INSPECT_TEXT.protocol}>
        <Protocol />
      </Disclosure>
    );
  }

  if (selection.kind === 'server') {
    return (
      <Disclosure key="election" title={INSPECT_TEXT.election}>
        <Election />
      </Disclosure>
    );
  }

  if (selection.kind !== 'client' || isSimulated !== true) return null;
  return (
    <Disclosure key="console" title={INSPECT_TEXT.console}>
      <ClientConsole node={selection.node} />
    </Disclosure>
  );
}

/** The chart of a selected write or of the event's exchange, and the comparison behind a vote. */
function Exchange({ selection: { kind } }: Pick<InspectRequest, 'selection'>): ReactElement {
  // The chart starts folded if Story has one open. Once a write has unfolded it, it stays for that write's neighbors.
  const [isWanted, setWanted] = useState(() => chartedRow(getState()) === 0);
  if (kind === 'zxid' && !isWanted) setWanted(true);

  const isVoting = useStore(({ stage }) => stage.election.comparisons.some(({ isCurrent }) => isCurrent));
  return (
    <>
      {(kind === 'event' || kind === 'message') && isVoting && (
        <Disclosure key={kind} title={INSPECT_TEXT.election} startsOpen={kind === 'message'}>
          <Election />
        </Disclosure>
      )}
      {(kind === 'event' || kind === 'zxid') && (
        <Disclosure title={PANE_TITLES.messages} startsOpen={isWanted}>
          <CursorChart inside="inspect" />
        </Disclosure>
      )}
    </>
  );
}

/**
 * Maximum number of buttons for real clients. The others can be selected in the Ensemble pane, or through the sessions
 * of their servers.
 */
const REAL_CLIENTS_MAX = 6;

/** Buttons for the event, for each server and client, and for the invariants. */
function SubjectPicker({
  selection,
  shownEvent,
}: {
  readonly selection: Selection;
  readonly shownEvent: number | null;
}): ReactElement {
  const nodes = useStore((state) => state.run?.nodes ?? null);
  const clients = useStore((state) => state.stage.clients);
  const real = clients.filter(({ isReal }) => isReal).slice(0, REAL_CLIENTS_MAX);
  const event = useStore((state) => shownEvent ?? state.cursor.event);
  const unstarted = useUnstartedClients();
  const started = (nodes ?? []).filter(({ node }) => !unstarted.includes(node));
  return (
    <fieldset className="inspect-chooser" aria-label={INSPECT_TEXT.choose}>
      <button
        type="button"
        className="btn"
        aria-pressed={selection.kind === 'event'}
        onClick={() => setSelection({ kind: 'event' })}
      >
        {INSPECT_TEXT.event(event)}
      </button>
      {[...started, ...real].map((each) => {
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
      <button
        type="button"
        className="btn"
        aria-pressed={selection.kind === 'invariants'}
        onClick={() => setSelection({ kind: 'invariants' })}
      >
        {INSPECT_TEXT.invariants}
      </button>
    </fieldset>
  );
}
