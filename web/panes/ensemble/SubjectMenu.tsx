/** The menu of a server, client, group, site, or message, or the settings of a link, beside any element. */
import { Fragment, lazy, useEffect, useState, type ReactElement, type ReactNode, type RefObject } from 'react';
import { LazyPopup } from '../../run/LazyPopup.tsx';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import { Menu, MenuItem, MenuSection, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { useStillAnchor } from '../../browser/ui/use-still-anchor.ts';
import { stepNarration } from '../../run/next-step.ts';
import type { MenuTarget } from '../../store/state.ts';
import { isInChallenge, mayChangeLinks, mayPerform } from '../../store/current-step.ts';
import { isPaneVisible } from '../../store/visible-panes.ts';
import { getState } from '../../store/store.ts';
import { clientGroupName } from '../../text/client-groups.ts';
import { linkTitle } from '../../text/network.ts';
import { siteHeading } from '../../text/sites.ts';
import { siteMenu } from './site-menu.ts';
import { arrivalText, clientStatus, messageTitle } from '../../text/ensemble.ts';
import {
  clientSubtitle,
  injectFaultLabel,
  REAL_CLIENT_SUBTITLE,
  serverSubtitle,
  serverTitle,
} from '../../text/menus.ts';
import { clientHeading } from '../../text/traffic.ts';
import { performEnsembleActions, type EnsembleAction } from './actions.ts';
import {
  clientMenu,
  linkMenu,
  messageMenu,
  narrowSubmenu,
  packetsMenu,
  requestMenuItems,
  serverMenu,
  type ActionMenuItem,
  type MenuSections,
} from './menus.ts';
import { nodeName } from './lookups.ts';

const LinkPopover = lazy(async () => ({ default: (await import('./settings/LinkPopover.tsx')).LinkPopover }));

interface Props {
  readonly subject: MenuTarget;
  readonly triggerRef: RefObject<Element | null>;
  readonly onClose: () => void;
  /** Opens a link's settings. By default they take the menu's place. */
  readonly onOpen?: (subject: MenuTarget) => void;
  /** More items for the end of the menu. */
  readonly children?: ReactNode;
}

export function EnsembleContextMenu({
  subject: first,
  triggerRef,
  onClose,
  onOpen,
  children,
}: Props): ReactElement | null {
  const [subject, setSubject] = useState(first);
  // The items stay as they were when the menu opened, so they don't shift under the pointer during playback.
  const [content] = useState(() => buildMenuContent(getState().stage, first));
  const anchor = useStillAnchor();
  const [closing, setClosing] = useState<MenuTarget | null>(null);

  // Picking an item always asks to close the menu, even if the item has just opened a link in its place.
  useEffect(() => (closing === subject ? onClose() : undefined), [closing, subject, onClose]);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (content !== null && (runMenuShortcut(content.sections, event) || ('message' in first && takeStep(event)))) {
        onClose();
      }
    };
    document.addEventListener('keydown', onKeyDown, true);
    return () => document.removeEventListener('keydown', onKeyDown, true);
  }, [content, first, onClose]);

  if ('a' in subject && (content === null || subject !== first)) {
    return (
      <LazyPopup onClose={onClose}>
        <LinkPopover a={subject.a} b={subject.b} triggerRef={triggerRef} onClose={onClose} />
      </LazyPopup>
    );
  }

  if (content === null) return null;
  const { title, subtitle, heading, sections } = content;
  const groups = sections.map(allowedItems).filter((items) => items.length > 0);
  return (
    <Menu
      title={title}
      subtitle={subtitle}
      className="subject-menu"
      triggerRef={triggerRef}
      getTargetRect={anchor}
      placement="end top"
      offset={10}
      isOpen
      onOpenChange={() => setClosing(subject)}
    >
      {groups.map((items, i) => {
        const list = (
          <ActionMenuItems items={items} onOpen={'a' in first ? setSubject : (onOpen ?? setSubject)} onDone={onClose} />
        );
        const name = items[0]?.group ?? (i === 0 ? heading : null);
        return (
          <Fragment key={items[0]?.label}>
            {i > 0 && <MenuSeparator />}
            {name === null ? list : <MenuSection title={name}>{list}</MenuSection>}
          </Fragment>
        );
      })}
      {children}
    </Menu>
  );
}

/** Leaves out what a lesson's step doesn't let the reader do. */
function allowedItems(items: readonly ActionMenuItem[]): ActionMenuItem[] {
  const state = getState();
  const isAllowed = (action: EnsembleAction): boolean => {
    if ('command' in action) return mayPerform(state, action.client ?? '', action.command);
    if (!('by' in action)) return mayPerform(state, ...action);
    return action.request === null
      ? state.lessonProgress === null || isPaneVisible(state, 'console')
      : mayPerform(state, action.by, action.request);
  };
  return items.flatMap((item) => {
    const inner = item.items && allowedItems(item.items);
    if (inner !== undefined) return narrowSubmenu(item, inner);
    return (item.opens === undefined ? (item.actions ?? []).every(isAllowed) : mayChangeLinks(state)) ? [item] : [];
  });
}

interface ActionMenuItemsProps {
  readonly items: readonly ActionMenuItem[];
  readonly onOpen: (subject: MenuTarget) => void;
  /** Called after an action. A menu without a `MenuTrigger` doesn't close by itself when the item is in a submenu. */
  readonly onDone?: (() => void) | undefined;
}

export function ActionMenuItems({ items, onOpen, onDone }: ActionMenuItemsProps): ReactElement[] {
  const run = (actions: readonly EnsembleAction[]): void => {
    void performEnsembleActions(actions);
    onDone?.();
  };
  return items.map(({ items: inner, actions = [], opens, label, hint, icon, keys }) =>
    inner === undefined ? (
      <MenuItem
        key={label}
        {...{ label, hint, icon, keys }}
        onAction={() => (opens === undefined ? run(actions) : onOpen(opens))}
      />
    ) : (
      <Submenu key={label} {...{ label, hint, icon }}>
        <ActionMenuItems items={inner} onOpen={onOpen} onDone={onDone} />
      </Submenu>
    ),
  );
}

type Key = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'preventDefault' | 'stopPropagation'>;

/** Performs the item that has this key as its shortcut. Returns whether there is one. */
export function runMenuShortcut(sections: MenuSections, event: Key): boolean {
  const found = sections.flat().find(({ keys }) => keys === event.key.toUpperCase());
  if (found === undefined || event.ctrlKey || event.metaKey) return false;

  event.preventDefault();
  event.stopPropagation();
  void performEnsembleActions(found.actions ?? []);
  return true;
}

/** An open menu takes every key, but someone who looks at a step's message and presses N wants the next step. */
function takeStep(event: Key): boolean {
  if (event.key !== 'n' || event.ctrlKey || event.metaKey) return false;
  event.preventDefault();
  event.stopPropagation();
  stepNarration(1);
  return true;
}

interface MenuContent {
  readonly title: string;
  readonly subtitle: string;
  readonly heading: string;
  readonly sections: MenuSections;
}

const GROUP_TITLE_LENGTH = 32;

function buildMenuContent(stage: StageViewModel, subject: MenuTarget): MenuContent | null {
  if ('a' in subject) {
    const title = linkTitle(nodeName(stage, subject.a), nodeName(stage, subject.b));
    return isInChallenge(getState())
      ? { title, subtitle: '', heading: title, sections: linkMenu(stage, subject.a, subject.b) }
      : null;
  }

  if ('message' in subject) {
    const message = stage.messages.find(({ key }) => key === subject.message);
    if (message === undefined) return null;

    const title = messageTitle(message, nodeName(stage, message.from), nodeName(stage, message.to));
    const subtitle = arrivalText(message, getState().cursor.time);
    return {
      title,
      subtitle,
      heading: `${title} · ${subtitle}`,
      sections: [...messageMenu(stage, message), packetsMenu(stage, message)],
    };
  }

  if ('site' in subject) {
    const site = stage.sites[subject.site];
    if (site === undefined) return null;
    const heading = siteHeading(
      site.name,
      site.servers.map((node) => nodeName(stage, node)),
    );
    return { title: heading, subtitle: '', heading, sections: [siteMenu(stage, site)] };
  }

  if ('clients' in subject) {
    const clients = stage.clients.filter(({ node }) => subject.clients.includes(node));
    const items = clients.map((client) => ({
      label: client.name,
      hint: clientStatus(client),
      items: buildMenuContent(stage, { node: client.node })?.sections.flat() ?? [],
    }));
    const title = clientGroupName(clients, GROUP_TITLE_LENGTH);
    return { title, subtitle: '', heading: title, sections: [items] };
  }

  const server = stage.servers.find(({ node }) => node === subject.node);
  if (server !== undefined) {
    return {
      title: serverTitle(server),
      subtitle: serverSubtitle(server),
      heading: injectFaultLabel(server.name),
      sections: serverMenu(stage, server),
    };
  }

  const client = stage.clients.find(({ node }) => node === subject.node);
  if (client === undefined) return null;

  const requests =
    stage.application?.hasPrograms === true
      ? []
      : requestMenuItems(
          client,
          getState().live.clients.find(({ node }) => node === client.node),
        );

  const connectedTo = client.state.startsWith('CONNECTED') ? nodeName(stage, client.server) : null;
  return {
    title: client.name,
    subtitle: client.isReal ? REAL_CLIENT_SUBTITLE : clientSubtitle(client, getState().cursor.time),
    heading: requests.length === 0 ? injectFaultLabel(client.name) : clientHeading(client.name, connectedTo),
    sections: [requests, ...clientMenu(stage, client)].filter((items) => items.length > 0),
  };
}
