/** Loss, delay, and cuts of one link, for both directions together or for each on its own. */
import { useState, type ReactElement, type RefObject } from 'react';
import { isGrouped } from '../../../../src/view/stage/sizes.ts';
import type { FaultEndingLine } from '../../../../src/view/stage/faults.ts';
import type { LinkQualityViewModel, StageViewModel } from '../../../../src/view/stage/stage.ts';
import { Button } from '../../../browser/ui/Button.tsx';
import { Popover } from '../../../browser/ui/Popover.tsx';
import { Switch } from '../../../browser/ui/Switch.tsx';
import { useStore } from '../../../store/store.ts';
import { LINK_SETTINGS_TEXT, linkTitle, settingLabel } from '../../../text/network.ts';
import { performEnsembleActions } from '../actions.ts';
import { isLinkCut, findLink, nodeName, linkQuality } from '../lookups.ts';
import { isSameQuality, qualityToScriptKeys } from './quality.ts';
import { LinkQualityFields } from './QualityFields.tsx';

interface Props {
  readonly a: number;
  readonly b: number;
  readonly triggerRef: RefObject<Element | null>;
  readonly onClose: () => void;
}

export function LinkPopover({ a, b, triggerRef, onClose }: Props): ReactElement {
  const stage = useStore((state) => state.stage);
  const one = nodeName(stage, a);
  const other = nodeName(stage, b);
  const isEven =
    isSameQuality(linkQuality(stage, a, b), linkQuality(stage, b, a)) &&
    isLinkCut(stage, a, b) === isLinkCut(stage, b, a);
  const [isSplit, setSplit] = useState(!isEven);
  const isSame = isEven && !isSplit;
  const both = linkDirection(stage, a, b, true);
  const ways = isSame ? [both] : [linkDirection(stage, a, b, false), linkDirection(stage, b, a, false)];
  const changed = ways.filter(({ quality }) => !isSameQuality(quality, stage.network.usual));
  const cuts = ways.filter((way) => way.isCut);
  const equalize = async (): Promise<void> => {
    const [model] = changed; // copy the direction that has a fault
    const quality = model === undefined ? [] : [both.set(model.quality)];
    await performEnsembleActions([...quality, ...(cuts.length === 1 ? [both.cut(true)] : [])]);
  };

  const setSame = (isOn: boolean): void => {
    setSplit(!isOn);
    if (isOn && !isEven) void equalize();
  };

  const restore = [
    ...(changed.length > 0 ? [both.set(stage.network.usual)] : []),
    ...(cuts.length > 0 ? [both.cut(false)] : []),
  ];

  return (
    <Popover
      title={linkTitle(one, other)}
      className="settings"
      triggerRef={triggerRef}
      placement="end top"
      isOpen
      onOpenChange={onClose}
    >
      <div className="settings-block settings-row">
        <h2 className="settings-title">{linkTitle(one, other)}</h2>
        <Switch isSelected={isSame} onChange={setSame}>
          {LINK_SETTINGS_TEXT.same}
        </Switch>
      </div>
      {ways.map((way) => (
        <div key={way.name} className="settings-block">
          <div className="settings-row">
            <h3>{way.name}</h3>
            <Switch
              aria-label={settingLabel(LINK_SETTINGS_TEXT.cut, way.name)}
              isSelected={way.isCut}
              onChange={(isOn) => void performEnsembleActions([way.cut(isOn)])}
            >
              {LINK_SETTINGS_TEXT.cut}
            </Switch>
          </div>
          <LinkQualityFields
            subject={way.name}
            quality={way.quality}
            usual={stage.network.usual}
            onChange={(quality) => performEnsembleActions([way.set(quality)])}
          />
        </div>
      ))}
      <div className="settings-block">
        <div className="settings-row">
          <Button
            icon="bolt"
            isDisabled={!isGrouped(stage) && (findLink(stage, a, b)?.kind ?? null) === null}
            onPress={() => void performEnsembleActions([['break', `${one} - ${other}`]])}
          >
            {LINK_SETTINGS_TEXT.reset}
          </Button>
          <Button variant="plain" onPress={() => void performEnsembleActions(restore)}>
            {LINK_SETTINGS_TEXT.restore}
          </Button>
        </div>
        {[...changed.map((way) => way.set(way.quality)), ...cuts.map((way) => way.cut(true))]
          .map(lineText)
          .map((text) => (
            <code key={text}>{text}</code>
          ))}
      </div>
    </Popover>
  );
}

interface LinkDirection {
  readonly name: string;
  readonly quality: LinkQualityViewModel;
  readonly isCut: boolean;
  readonly set: (quality: LinkQualityViewModel) => FaultEndingLine;
  readonly cut: (isOn: boolean) => FaultEndingLine;
}

function linkDirection(stage: StageViewModel, a: number, b: number, isBoth: boolean): LinkDirection {
  const from = nodeName(stage, a);
  const to = nodeName(stage, b);
  const ends = isBoth ? { from: `${from}, ${to}`, to: `${from}, ${to}` } : { from, to };
  return {
    name: `${from} ${isBoth ? '↔' : '→'} ${to}`,
    quality: linkQuality(stage, a, b),
    isCut: isLinkCut(stage, a, b),
    set: (quality) => ['link', { ...ends, ...qualityToScriptKeys(quality, stage.network.usual) }],
    cut: (isOn) => [isOn ? 'cut' : 'mend', `${from} ${isBoth ? '<>' : '>'} ${to}`],
  };
}

/** The line as it would appear in a scenario. */
function lineText([verb, value]: FaultEndingLine): string {
  if (typeof value !== 'object' || value === null) return `${verb}: ${String(value)}`;
  const entries = Object.entries(value).map(
    ([key, text]) => `${key}: ${String(text).includes(',') ? `"${text}"` : text}`,
  );
  return `${verb}: { ${entries.join(', ')} }`;
}
