/** The latency of each request with the faults shaded, and what each fault cost. */
import { useRef, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import type { PlottedRequest } from '../../../src/experiment/plot/latency-data.ts';
import { createStore } from '../../browser/create-store.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSeparator } from '../../browser/ui/Menu.tsx';
import { OutcomeMark } from '../../browser/ui/OutcomeMark.tsx';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import { PlotView } from '../../browser/ui/PlotView.tsx';
import { useSize } from '../../browser/use-size.ts';
import { sendQuery } from '../../run/connection.ts';
import { showRequest } from '../../run/playback/show-request.ts';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import { REQUEST_METRICS_TEXT as TEXT, type RequestKind } from '../../text/metrics.ts';
import type { RequestFilter } from '../../worker/live/request-metrics.ts';
import { downloadBlob, scenarioFileName } from '../editor/download.ts';
import { RequestTable } from './RequestTable.tsx';

/** The client is kept by name, so the choice carries over to another run that has it. */
const choice = createStore<{ readonly client: string | null; readonly kind: RequestKind | null }>({
  client: null,
  kind: null,
});

const FILE_TYPES = { svg: 'image/svg+xml', csv: 'text/csv' } as const;

export function ClientMetrics(): ReactElement {
  const room = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(room);
  const { client: name, kind } = choice.use();
  const client = useStore(
    ({ run }) => run?.nodes.find((each) => each.kind === 'client' && each.name === name)?.node ?? null,
  );
  const metrics = useQuery('requestMetrics', { client, kind, width, height });
  const shownKind = metrics?.kind ?? 'write';
  return (
    // The section scrolls, so keyboards must be able to focus it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section className="metrics metrics-clients" aria-label={TEXT.title(shownKind)} tabIndex={0}>
      <Controls client={client} kind={shownKind} />
      <div className="metrics-plot" ref={room}>
        {metrics !== undefined && metrics.plot.width > 0 && (
          <PlotView
            plot={metrics.plot}
            label={TEXT.marks}
            keyOf={({ request }) => `${request.client} ${request.dueAt} ${request.event}`}
            groupOf={({ request }) => request.outcome}
            renderTooltip={({ request }) => (
              <RequestTooltip key={`${request.dueAt} ${request.event}`} request={request} kind={shownKind} />
            )}
            onOpen={({ request }) => showRequest(request.event)}
          />
        )}
        {metrics?.plot.points.length === 0 && <p className="metrics-none">{TEXT.none(shownKind)}</p>}
      </div>
      {metrics !== undefined && metrics.plot.points.length > 0 && (
        <RequestTable report={metrics.report} kind={shownKind} />
      )}
    </section>
  );
}

function Controls({ client, kind }: RequestFilter & { readonly kind: RequestKind }): ReactElement {
  const nodes = useStore((state) => state.run?.nodes) ?? [];
  const download = async (format: keyof typeof FILE_TYPES): Promise<void> => {
    const text = await sendQuery('requestsFile', { format, client, kind });
    if (text !== undefined) {
      downloadBlob(new Blob([text], { type: FILE_TYPES[format] }), scenarioFileName(`-${kind}s.${format}`));
    }
  };
  const chosen = client === null ? TEXT.allClients : (nodes[client]?.name ?? '');
  return (
    <PaneControls>
      <MenuTrigger>
        <Button hasMenu>{kind === 'write' ? chosen : `${chosen}, ${TEXT.kinds.read.toLowerCase()}`}</Button>
        <Menu title={TEXT.filter} placement="bottom end">
          {(['write', 'read'] as const).map((each) => (
            <MenuItem
              key={each}
              label={TEXT.kinds[each]}
              isChecked={each === kind}
              onAction={() => choice.set({ kind: each })}
            />
          ))}
          <MenuSeparator />
          <MenuItem label={TEXT.allClients} isChecked={client === null} onAction={() => choice.set({ client: null })} />
          {nodes
            .filter((each) => each.kind === 'client')
            .map(({ name, node }) => (
              <MenuItem
                key={name}
                label={name}
                isChecked={node === client}
                onAction={() => choice.set({ client: name })}
              />
            ))}
        </Menu>
      </MenuTrigger>
      {(['svg', 'csv'] as const).map((format) => (
        <Button key={format} className="metrics-export" icon="download" onPress={() => void download(format)}>
          {format.toUpperCase()}
        </Button>
      ))}
    </PaneControls>
  );
}

function RequestTooltip({
  request,
  kind,
}: {
  readonly request: PlottedRequest;
  readonly kind: RequestKind;
}): ReactElement {
  const { outcome, latencyUs, client, dueAt, event } = request;
  const details = useQuery('requestDetails', { event, dueAt }) ?? null;
  return (
    <>
      <p>
        <OutcomeMark outcome={outcome} /> <b>{TEXT.result(outcome, latencyUs)}</b>
      </p>
      <p className="muted">{details?.error}</p>
      <p>
        <b>{client}</b> {details === null ? TEXT.began(kind) : TEXT.called}{' '}
        <code>{details?.operation.slice(0, 60)}</code> {TEXT.at(dueAt)}
      </p>
      <p className="muted">{TEXT.jump}</p>
    </>
  );
}
