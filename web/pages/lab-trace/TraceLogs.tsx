/** Each server's role and the entries that it has stored or applied, drawn like the workbench's logs. */
import { useMemo, useRef, type ReactElement } from 'react';
import { escapeControlChars, truncateText } from '../../../src/base/text.ts';
import { Icon } from '../../browser/icons.tsx';
import { PaneNote } from '../../browser/ui/Pane.tsx';
import { useSize } from '../../browser/use-size.ts';
import '../../panes/logs/logs.css';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { goTo, showLine, traceViewerStore } from '../../run/lab-trace/store.ts';
import { entryCommand, entryLabel, formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import { cutLinksText, entryTitle, serverStatusText, TRACE_TEXT } from '../../text/trace.ts';
import { ServerMenu } from './LiveActions.tsx';
import { latestLeader, serverStatesAfter, type ServerState } from '../../../src/lab/trace/server-state.ts';
import { entryEpoch, findStoredEntries, type StoredEntry } from '../../../src/lab/trace/stored-entries.ts';

const HEADER_PX = 280;
const ENTRY_PX = 66;

export function TraceLogs({ run }: { readonly run: TracedRun }): ReactElement {
  const { event } = traceViewerStore.use();
  const box = useRef<HTMLDivElement>(null);
  const columns = Math.max(3, Math.floor((useSize(box).width - HEADER_PX) / ENTRY_PX));
  const servers = useMemo(() => serverStatesAfter(run, event), [run, event]);
  const logs = useMemo(() => servers.map(findStoredEntries), [servers]);
  const lastStored = logs.flatMap((log) => [...log.keys()]).reduce((a, b) => Math.max(a, b), 0);
  const conflict = conflictingIndex(run, event);
  const last = Math.min(Math.max(lastStored, ...servers.map(({ applied }) => applied)), (conflict ?? Infinity) + columns - 1);
  const indexes = Array.from({ length: columns }, (_, i) => Math.max(0, last - columns) + i + 1);
  return (
    <div className="log-box" ref={box}>
      <PaneNote>{TRACE_TEXT.entries}</PaneNote>
      <table className="trace-logs">
        <thead>
          <tr>
            {[TRACE_TEXT.server, TRACE_TEXT.status, ...indexes].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {servers.map((server, row) => (
            <tr key={server.name} className={server.isUp ? undefined : 'muted'}>
              <th scope="row">
                <ServerMenu run={run} server={server} />
              </th>
              <td title={describeRole(server)}>
                {server === latestLeader(servers) && <Icon name="crown" size={12} />} {describeRole(server)}
              </td>
              {indexes.map((index) => (
                <td key={index}>
                  <Entry server={server} index={index} stored={logs[row]?.get(index)} isConflict={index === conflict} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function conflictingIndex({ violation, steps, events }: TracedRun, event: number): number | undefined {
  if (violation?.rule !== 'state machine safety' || event !== steps.at(-1)) return undefined;
  return events[event - 1]?.actions.findLast((action) => action.do === 'apply')?.index;
}

function describeRole({ isUp, isIsolated, epoch, variables, cutLinks }: ServerState): string {
  const role = variables.get('role')?.value;
  const status = serverStatusText(
    isUp,
    isIsolated,
    epoch,
    typeof role === 'string' ? escapeControlChars(truncateText(role, 20)) : undefined,
  );
  return cutLinks.size === 0 ? status : `${status}, ${cutLinksText([...cutLinks])}`;
}

function Entry({
  server,
  index,
  stored,
  isConflict,
}: {
  readonly server: ServerState;
  readonly index: number;
  readonly stored: StoredEntry | undefined;
  readonly isConflict: boolean;
}): ReactElement {
  const { action, event = 0 } = server.entries.get(index) ?? {};
  if (action === undefined && index > server.snapshot) return <UnappliedEntry server={server.name} index={index} stored={stored} />;
  if (action === undefined)
    return (
      <span className="record log-record" data-fill="on-all">
        {TRACE_TEXT.inSnapshot}
      </span>
    );
  // A program may apply only the command, and keep its term on the disk.
  const isStored = entryCommand(stored?.value) === entryCommand(action.entry);
  const epoch = entryEpoch(action.entry) ?? (isStored ? entryEpoch(stored?.value) : null);
  const title = entryTitle(server.name, index, formatJsonValue(action.entry));
  return (
    <button type="button" title={title} aria-label={title} onClick={() => (goTo(event), showLine(action))}>
      <span className="record log-record" data-fill="applied" data-mark={isConflict || undefined}>
        <span>{entryLabel(action.entry, epoch)}</span>
      </span>
    </button>
  );
}

function UnappliedEntry({
  server,
  index,
  stored,
}: {
  readonly server: string;
  readonly index: number;
  readonly stored: StoredEntry | undefined;
}): ReactElement {
  if (stored === undefined) return <span className="record log-record" data-storage="absent" />;
  const title = `${entryTitle(server, index, formatJsonValue(stored.value))} (${TRACE_TEXT.notApplied})`;
  return (
    <button type="button" title={title} aria-label={title} onClick={() => goTo(stored.event)}>
      <span className="record log-record" data-storage="fsynced">
        <span>{entryLabel(stored.value, entryEpoch(stored.value))}</span>
      </span>
    </button>
  );
}
