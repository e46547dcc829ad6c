/** Loss and delay for all links, and a table of the links between servers. */
import type { KeyboardEvent, ReactElement } from 'react';
import type { LinkQualityViewModel, StageViewModel } from '../../../../src/view/stage/stage.ts';
import { SegmentedControl } from '../../../browser/ui/Segmented.tsx';
import { useStore } from '../../../store/store.ts';
import { NETWORK_TEXT, NETWORK_PRESET_LABELS, tcpRetransmissionText, toServerLabel } from '../../../text/network.ts';
import { openMenu, performEnsembleActions } from '../actions.ts';
import { classNames } from '../scene/context.tsx';
import { isLinkCut, linkQuality } from '../lookups.ts';
import { delayText, isSameQuality, qualityToScriptKeys, lossText } from './quality.ts';
import { LinkQualityFields } from './QualityFields.tsx';

export function NetworkSettings(): ReactElement {
  const stage = useStore((state) => state.stage);
  const { usual, initial } = stage.network;
  const presets = [
    { id: 'initial', label: NETWORK_PRESET_LABELS.initial, quality: initial },
    { id: 'far', label: NETWORK_PRESET_LABELS.far, quality: { lossPerMillion: 1000, lowUs: 30_000, highUs: 80_000 } },
    {
      id: 'flaky',
      label: NETWORK_PRESET_LABELS.flaky,
      quality: { lossPerMillion: 100_000, lowUs: 1000, highUs: 50_000 },
    },
  ];

  const set = (quality: LinkQualityViewModel): Promise<void> =>
    performEnsembleActions([['network', qualityToScriptKeys(quality, initial)]]);
  return (
    <div>
      <div className="settings-block">
        <h2 className="settings-title">{NETWORK_TEXT.title}</h2>
        <SegmentedControl
          label={NETWORK_TEXT.presets}
          options={presets}
          value={presets.find(({ quality }) => isSameQuality(quality, usual))?.id ?? null}
          isWide
          onChange={(id) => void set(presets.find((preset) => preset.id === id)?.quality ?? initial)}
        />
        <LinkQualityFields subject={NETWORK_TEXT.allLinks} quality={usual} usual={initial} onChange={set} />
        <p>{tcpRetransmissionText(stage.network)}</p>
      </div>
      {stage.servers.length > 1 && (
        <div className="settings-block">
          <div className="settings-row">
            <h3>{NETWORK_TEXT.perLink}</h3>
            <p>{NETWORK_TEXT.perLinkHint}</p>
          </div>
          <LinkTable stage={stage} />
        </div>
      )}
    </div>
  );
}

/** Rows are senders and columns are receivers. The table is one Tab stop, and the arrow keys move within it. */
function LinkTable({ stage }: { readonly stage: StageViewModel }): ReactElement {
  const { servers, network } = stage;
  const isDense = servers.length > 7;
  return (
    <table className={classNames('link-table', isDense && 'is-dense')} aria-label={NETWORK_TEXT.perLink}>
      <thead>
        <tr>
          <th scope="col">
            <span className="hidden">{NETWORK_TEXT.from}</span>
          </th>
          {servers.map(({ node, name, sid }) => (
            <th key={node} scope="col" aria-label={toServerLabel(name)}>
              {isDense ? sid : toServerLabel(name)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {servers.map((from, row) => (
          <tr key={from.node}>
            <th scope="row">{from.name}</th>
            {servers.map((to, column) => {
              if (row === column) return <td key={to.node} aria-label={from.name} />;
              const quality = linkQuality(stage, from.node, to.node);
              const cut = isLinkCut(stage, from.node, to.node);
              const isOwn = quality !== network.usual;
              const text = cut
                ? NETWORK_TEXT.cut
                : isOwn && quality.lossPerMillion === 0
                  ? delayText(quality)
                  : lossText(quality);

              return (
                <td key={to.node}>
                  <button
                    type="button"
                    className={classNames(cut && 'is-cut', !cut && isOwn && 'is-own')}
                    data-cell={`${row} ${column}`}
                    tabIndex={row === 0 && column === 1 ? 0 : -1}
                    aria-label={`${from.name} → ${to.name}: ${text}`}
                    title={`${from.name} → ${to.name}: ${text}`}
                    onKeyDown={(event) => moveFocus(event, row, column)}
                    onClick={({ altKey }) =>
                      altKey
                        ? void performEnsembleActions([[cut ? 'mend' : 'cut', `${from.name} > ${to.name}`]])
                        : openMenu({ a: from.node, b: to.node })
                    }
                  >
                    {!isDense && text}
                  </button>
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const ARROW_KEY_OFFSETS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

function moveFocus(event: KeyboardEvent<HTMLElement>, row: number, column: number): void {
  const step = ARROW_KEY_OFFSETS[event.key];
  if (step === undefined) return;

  event.preventDefault();
  const cellAt = (far: number): HTMLElement | null | undefined =>
    event.currentTarget
      .closest('table')
      ?.querySelector<HTMLElement>(`[data-cell="${row + step[0] * far} ${column + step[1] * far}"]`);

  // The diagonal has no buttons.
  (cellAt(1) ?? cellAt(2))?.focus();
}
