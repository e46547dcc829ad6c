/** The one place that shows a znode. It's in Inspect, or under the tree where Inspect can't be beside it. */
import { useState, type ReactElement } from 'react';
import type { ShownValue, ZnodeDetails } from '../../../src/view/inspector/znode-details.ts';
import type { ZnodeVersion } from '../../../src/view/znodes/znode-facts.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { sendQuery } from '../../run/connection.ts';
import { goTo } from '../../run/controller.ts';
import { notify } from '../../run/notify.ts';
import { deselectZnode } from '../../run/select-znode.ts';
import { OUTSIDE_FRAMES, useQuery } from '../../run/use-query.ts';
import { visibleMarks } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { ZNODE_CARD_TEXT as TEXT } from '../../text/inspect.ts';
import {
  excerptText,
  namesText,
  pendingWriteText,
  uncommittedText,
  versionStatusText,
  ZNODES_TEXT,
} from '../../text/znodes.ts';
import { ServersWithVersion } from '../znodes/Holders.tsx';
import { MarkedText, VALUE_LOOKS } from '../znodes/Value.tsx';
import { Rows } from './DetailsView.tsx';
import { EditButtons, EditPrompt, type StartedEdit } from './ZnodeEdits.tsx';
import './inspect.css';
import './znode-card.css';

export function ZnodeCard(): ReactElement | null {
  const path = useStore(({ selection }) => (selection.kind === 'znode' ? selection.path : null));
  return path === null ? null : <Card key={path} path={path} />;
}

function Card({ path }: { readonly path: string }): ReactElement {
  const [isWhole, setWhole] = useState(false);
  const [edit, setEdit] = useState<StartedEdit | null>(null);
  const details = useQuery('znode', { path, isWhole }, OUTSIDE_FRAMES);
  const [mark] = useStore(visibleMarks).flatMap((each) => (each.on === 'znode' && each.path === path ? [each] : []));
  const [state] = details?.facts.versions.flatMap((version) => version.state ?? []) ?? [];
  const down = details?.servers.flatMap(({ name, isUp }) => (isUp ? [] : [name])) ?? [];
  return (
    <fieldset className="znode-card" aria-label={TEXT.label(path)}>
      <div className="znode-card-body">
        <header>
          <h3>{path}</h3>
          <Button variant="plain" icon="x" label={TEXT.close} onPress={deselectZnode} />
        </header>
        <EditButtons path={path} state={state} onStart={setEdit} />
        {mark !== undefined && <p className="error">{mark.label}</p>}
        {details?.facts.versions.map((version, i) => (
          <Version
            key={version.nodes[0]}
            details={details}
            version={version}
            value={details.values[i] ?? null}
            isBad={mark?.nodes.some((node) => version.nodes.includes(node)) === true}
          />
        ))}
        {(isWhole || details?.values.some((value) => value?.isShortened)) && (
          <button type="button" className="link" onClick={() => setWhole(!isWhole)}>
            {isWhole ? TEXT.showLess : TEXT.showAll}
          </button>
        )}
        {details?.facts.pending.map((write, i) => (
          <p key={`${write.zxid} ${i}`} className="muted">
            {pendingWriteText(write, state !== undefined)}
          </p>
        ))}
        {down.length > 0 && <p className="muted">{TEXT.down(namesText(down), down.length)}</p>}
        {details !== undefined && <Rows rows={details.rows} />}
        {details !== undefined && <StatTable stats={details.stats} />}
      </div>
      {edit !== null && <EditPrompt edit={edit} />}
    </fieldset>
  );
}

interface VersionProps {
  readonly details: ZnodeDetails;
  readonly version: ZnodeVersion;
  readonly value: ShownValue | null;
  readonly isBad: boolean;
}

function Version({ details: { servers, facts }, version, value, isBad }: VersionProps): ReactElement {
  const { state, nodes, uncommitted } = version;
  const status = versionStatusText(version);
  const namesOf = (some: readonly number[]): string =>
    namesText(servers.flatMap(({ node, name }) => (some.includes(node) ? [name] : [])));

  return (
    <div
      className="znode-card-version"
      data-standing={VALUE_LOOKS[state?.status ?? 'current']}
      data-bad={isBad || undefined}
    >
      <p>
        <ServersWithVersion servers={servers} versions={facts.versions} version={version} />
        {status !== '' && <b>{TEXT.statusOn(status, namesOf(uncommitted?.nodes ?? nodes))}</b>}
        <span className="muted gap">
          {state === null ? TEXT.statusOn(ZNODES_TEXT.missing, namesOf(nodes)) : TEXT.version(state.version)}
        </span>
        {value?.isBinary === true && <span className="tag">{TEXT.binary}</span>}
        {state !== null && state.mzxid > 0 && (
          <button
            type="button"
            className="link"
            title={TEXT.jump}
            onClick={() => void jumpToWrite(facts.path, state.mzxid)}
          >
            {TEXT.written(state.mzxid)}
          </button>
        )}
      </p>
      {state !== null && value !== null && (
        <pre>
          {excerptText(state) === '' ? (
            <i>{state.excerpt === null ? TEXT.nullData : TEXT.emptyData}</i>
          ) : (
            <MarkedText pieces={value.pieces} />
          )}
        </pre>
      )}
      {uncommitted !== null && <p className="muted">{uncommittedText(uncommitted)}</p>}
    </div>
  );
}

async function jumpToWrite(path: string, zxid: number): Promise<void> {
  const event = await sendQuery('znodeWrittenAt', { path, zxid });
  if (event === null) {
    notify({ id: 'act', of: 'branch', kind: 'info', title: TEXT.written(zxid), text: TEXT.beforeRun, offers: [] });
  } else if (event !== undefined) goTo(event);
}

function StatTable({ stats }: Pick<ZnodeDetails, 'stats'>): ReactElement | null {
  const [first] = stats;
  if (first === undefined) return null;
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{TEXT.stat}</th>
          {stats.map(({ names }) => (
            <th key={names[0]} scope="col" title={names.join(', ')}>
              {namesText(names)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {first.fields.map(([field, value], i) => {
          const differs = stats.some(({ fields }) => fields[i]?.[1] !== value);
          return (
            <tr key={field}>
              <th scope="row">{field}</th>
              {stats.map(({ names, fields }) => (
                <td key={names[0]}>{differs ? <mark>{fields[i]?.[1]}</mark> : value}</td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
