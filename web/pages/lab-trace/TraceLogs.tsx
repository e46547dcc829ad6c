/** Each server's role and the entries that it has stored, applied, or deleted, drawn like the workbench's logs. */
import { Fragment, useMemo, useRef, type ReactElement } from 'react';
import { escapeControlChars, truncateText } from '../../../src/base/text.ts';
import { entryCommand, entryName, formatJsonValue } from '../../../src/lab/trace/payloads.ts';
import type { ServerState } from '../../../src/lab/trace/server-state.ts';
import { Icon } from '../../browser/icons.tsx';
import { PaneNote } from '../../browser/ui/Pane.tsx';
import { useSize } from '../../browser/use-size.ts';
import '../../panes/logs/logs.css';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { goTo, showLine, traceViewerStore } from '../../run/lab-trace/store.ts';
import { cutLinksText, entryTitle, serverStatusText, TRACE_TEXT } from '../../text/trace.ts';
import { ServerMenu } from './LiveActions.tsx';
import { buildLogTable, entriesAt, type LogEntry } from './log-table.ts';

const HEADER_PX = 216;
const ENTRY_PX = 66;
/** A narrower entry shows only its value. */
const FULL_NAME_PX = 84;

export function TraceLogs({ run }: { readonly run: TracedRun }): ReactElement {
  const { event } = traceViewerStore.use();
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box).width - HEADER_PX;
  const columnsMax = Math.floor(room / ENTRY_PX);
  const { rows, columns, epochs, deletions, sentence } = useMemo(
    () => buildLogTable(run, event, columnsMax),
    [run, event, columnsMax],
  );

  const conflict = event === run.steps.at(-1) ? run.story.verdict?.index : null;

  return (
    <div className="log-box" ref={box}>
      <PaneNote>{TRACE_TEXT.entries}</PaneNote>
      <table className="trace-logs">
        <thead>
          <tr>
            <th scope="col" rowSpan={2} className="trace-who">
              <span className="hidden">{TRACE_TEXT.server}</span>
            </th>
            {epochs.map(({ first, span, title }) => (
              <td key={first} colSpan={span} title={title}>
                {title !== '' && <div className="log-epoch">{title}</div>}
              </td>
            ))}
          </tr>
          <tr>
            {columns.map(({ index }) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <Fragment key={row.server.name}>
              {i > 0 && rows[i - 1]?.side !== row.side && (
                <tr className="trace-partition">
                  <td colSpan={columns.length + 1} aria-label={TRACE_TEXT.partition}>
                    <div className="log-barrier" />
                  </td>
                </tr>
              )}
              <tr className={row.server.isUp ? undefined : 'muted'}>
                <ServerHead run={run} server={row.server} isLeader={row.isLeader} />
                {columns.map(({ index, epoch }) => (
                  <Cell
                    key={index}
                    server={row.server}
                    index={index}
                    entries={entriesAt(row, index)}
                    width={room / columns.length}
                    showsEpoch={epoch === null}
                    isConflict={index === conflict}
                  />
                ))}
              </tr>
            </Fragment>
          ))}
        </tbody>
      </table>
      <p className="log-below">
        <b>{deletions}</b> {sentence}
      </p>
    </div>
  );
}

function ServerHead({
  run,
  server,
  isLeader,
}: {
  readonly run: TracedRun;
  readonly server: ServerState;
  readonly isLeader: boolean;
}): ReactElement {
  const role = describeRole(server);
  return (
    <th scope="row" title={role} data-leader={isLeader || undefined}>
      <div>
        <ServerMenu run={run} server={server} />
        {isLeader && <Icon name="crown" size={12} />}
        <span className="trace-role">{role}</span>
      </div>
    </th>
  );
}

function describeRole({ isUp, isIsolated, epoch, variables, cutLinks }: ServerState): string {
  const role = variables.get('role')?.value;
  const status = serverStatusText(
    isUp,
    isIsolated,
    epoch,
    typeof role === 'string' ? escapeControlChars(truncateText(role, 20)) : '',
  );
  return [status, cutLinks.size === 0 ? '' : cutLinksText([...cutLinks])].filter(Boolean).join(', ');
}

interface CellProps {
  readonly server: ServerState;
  readonly index: number;
  readonly entries: readonly LogEntry[];
  readonly width: number;
  readonly showsEpoch: boolean;
  readonly isConflict: boolean;
}

function Cell({ server, index, entries, width, showsEpoch, isConflict }: CellProps): ReactElement {
  const renderEntry = (entry: LogEntry): ReactElement => {
    const { status, value, epoch } = entry;
    const title = `${entryTitle(server.name, index, formatJsonValue(value))} (${TRACE_TEXT.entryStatuses[status]})`;
    const name = (width / entries.length < FULL_NAME_PX ? entryCommand(value) : null) ?? entryName(value);
    const isMarked = status === 'deleted' || (status === 'applied' && isConflict);
    return (
      <button key={status} type="button" title={title} aria-label={title} onClick={() => goToEntry(entry)}>
        <span className="record log-record" data-fill={status} data-mark={isMarked || undefined}>
          <span>{showsEpoch && epoch !== null && entries.length === 1 ? `${epoch}: ${name}` : name}</span>
        </span>
      </button>
    );
  };

  const isInSnapshot = index <= server.snapshot && entries.every(({ status }) => status === 'stored');
  return (
    <td>
      <div>
        {isInSnapshot ? (
          <span className="record log-record" data-fill="on-all">
            {TRACE_TEXT.inSnapshot}
          </span>
        ) : (
          entries.map(renderEntry)
        )}
        {!isInSnapshot && entries.length === 0 && <span className="record log-record" data-storage="absent" />}
      </div>
    </td>
  );
}

function goToEntry({ event, action }: LogEntry): void {
  goTo(event);
  if (action !== undefined) showLine(action);
}
