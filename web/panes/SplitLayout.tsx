/** Arranges groups of panes, with dividers that resize them. */
import { Fragment, useEffect, useRef, useState, type ComponentType, type ReactElement, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout, usePanelRef } from 'react-resizable-panels';
import { EMBEDDED } from '../store/embed.ts';
import { groupsIn, type PaneLayout, type PaneSplit, type TabGroup } from '../store/layout.ts';
import { readSetting, saveSetting } from '../store/saved-settings.ts';
import { WORKBENCH_TEXT } from '../text/page.ts';

/** An embedded page neither uses nor changes the sizes that were saved for the full page. */
const SIZE_STORAGE =
  EMBEDDED === null
    ? { getItem: readSetting, setItem: saveSetting }
    : { getItem: () => null, setItem: () => undefined };

interface Props<Name extends string> {
  readonly layout: PaneLayout<Name>;
  readonly Tabbed: ComponentType<{ readonly group: TabGroup<Name> }>;
  /** Names the region that holds a pane, for the label of its divider. */
  readonly regionOf: (pane: Name) => string;
}

export function SplitLayout<Name extends string>({ layout, Tabbed, regionOf }: Props<Name>): ReactElement {
  if ('panes' in layout) return <Tabbed group={layout} />;
  return (
    <SplitGroup
      key={[layout.id, ...layout.parts.map(({ id }) => id)].join()}
      layout={layout}
      Tabbed={Tabbed}
      regionOf={regionOf}
    />
  );
}

function SplitGroup<Name extends string>({
  layout,
  Tabbed,
  regionOf,
}: Props<Name> & { readonly layout: PaneSplit<Name> }): ReactElement {
  const { id, orientation, parts } = layout;
  const saved = useDefaultLayout({
    id,
    panelIds: parts.map((part) => part.id),
    storage: SIZE_STORAGE,
    onlySaveAfterUserInteractions: true,
  });

  // If the part that usually takes the remaining space is hidden, the first one takes it.
  const flexible = parts.find(({ size }) => size === undefined) ?? parts[0];
  const labelOf = (part: PaneLayout<Name>): string =>
    WORKBENCH_TEXT.resize(groupsIn(part)[0]?.panes.slice(-1).map(regionOf)[0] ?? '');
  return (
    <Group
      className="split"
      data-split={id}
      orientation={orientation}
      defaultLayout={saved.defaultLayout}
      onLayoutChanged={saved.onLayoutChanged}
    >
      {parts.map((part, i) => (
        <Fragment key={part.id}>
          {i > 0 && <Separator className="divider" aria-label={labelOf(part)} disabled={part.min === part.max} />}
          <SizedPanel id={part.id} min={part.min} max={part.max} size={part === flexible ? undefined : part.size}>
            <SplitLayout layout={part} Tabbed={Tabbed} regionOf={regionOf} />
          </SizedPanel>
        </Fragment>
      ))}
    </Group>
  );
}

interface SizedPanelProps {
  readonly id: string;
  readonly min: number;
  readonly max: number | undefined;
  readonly size: number | string | undefined;
  readonly children: ReactNode;
}

/**
 * When `size` changes, the panel is resized in place, so that it keeps the focus. Going back restores what the user had
 * made of that size.
 */
function SizedPanel({ id, min, max, size, children }: SizedPanelProps): ReactElement {
  const panel = usePanelRef();
  const [firstSize] = useState(size);
  const [pixelsBySize] = useState(() => new Map<typeof size, number>());
  const lastSize = useRef(size);
  useEffect(() => {
    if (size === lastSize.current || size === undefined || panel.current === null) return;
    pixelsBySize.set(lastSize.current, panel.current.getSize().inPixels);
    lastSize.current = size;
    panel.current.resize(pixelsBySize.get(size) ?? size);
  }, [panel, pixelsBySize, size]);

  const behavior = typeof firstSize === 'number' ? 'preserve-pixel-size' : 'preserve-relative-size';
  return (
    <Panel id={id} panelRef={panel} minSize={min} maxSize={max} defaultSize={firstSize} groupResizeBehavior={behavior}>
      {children}
    </Panel>
  );
}
