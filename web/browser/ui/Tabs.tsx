/** Tabs above the content of the selected one. Those beyond the first few are in a menu, until one is selected. */
import type { ReactElement, ReactNode } from 'react';
import { MenuTrigger, Tab, TabList, TabPanel, Tabs as AriaTabs } from 'react-aria-components';
import { CONTROLS_TEXT } from '../../text/controls.ts';
import { Button } from './Button.tsx';
import { Menu, MenuItem } from './Menu.tsx';
import './ui.css';

const TABS_MAX = 4;

interface Props<Id extends string> {
  readonly label: string;
  readonly tabs: readonly { readonly id: Id; readonly label: string; readonly isBad?: boolean }[];
  readonly value: Id;
  /** Another tab, which stays mounted behind the selected one. */
  readonly covered?: { readonly id: Id; readonly content: ReactNode } | undefined;
  readonly onChange: (id: Id) => void;
  /** Shown in the same row, after the tabs. */
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

export function Tabs<Id extends string>({
  label,
  tabs,
  value,
  covered,
  onChange,
  controls,
  children,
}: Props<Id>): ReactElement {
  const last = Math.max(
    TABS_MAX - 1,
    tabs.findIndex(({ id }) => id === value),
  );
  const shown = tabs.filter((_, i) => i < TABS_MAX - 1 || i === last);
  const others = tabs.filter((tab) => !shown.includes(tab));
  return (
    <AriaTabs
      className="ui-tabs"
      selectedKey={value}
      onSelectionChange={(key) => {
        const tab = tabs.find(({ id }) => id === key);
        if (tab !== undefined) onChange(tab.id);
      }}
    >
      <div className="pane-head">
        <div className="ui-tab-row">
          <TabList className="ui-tab-list" aria-label={label}>
            {shown.map((tab) => (
              <Tab
                key={tab.id}
                id={tab.id}
                className={`ui-tab ${tab.isBad === true ? 'ui-bad' : ''}`}
                {...(tab.id === value && { ref: scrollToTab })}
              >
                <>{tab.label}</>
              </Tab>
            ))}
          </TabList>
          {others.length > 0 && (
            <MenuTrigger>
              <Button variant="plain" hasMenu aria-label={CONTROLS_TEXT.moreTabs}>
                {CONTROLS_TEXT.more}
              </Button>
              <Menu title={CONTROLS_TEXT.moreTabs}>
                {others.map((tab) => (
                  <MenuItem key={tab.id} label={tab.label} onAction={() => onChange(tab.id)} />
                ))}
              </Menu>
            </MenuTrigger>
          )}
        </div>
        {controls}
      </div>
      <div className="ui-tab-panels">
        {[...(covered === undefined ? [] : [covered]), { id: value, content: children }].map(({ id, content }) => (
          <TabPanel key={id} id={id} className="pane-body" shouldForceMount>
            {content}
          </TabPanel>
        ))}
      </div>
    </AriaTabs>
  );
}

/** Scrolls the tab list to a tab. `scrollIntoView` would also scroll a page that embeds this one. */
function scrollToTab(tab: HTMLDivElement | null): void {
  const list = tab instanceof HTMLElement ? tab.parentElement : null;
  if (tab !== null && list !== null) list.scrollLeft = tab.offsetLeft - (list.clientWidth - tab.offsetWidth) / 2;
}
