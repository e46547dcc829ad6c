/** The scene of the open run, with its menus, its selection, and the marks of a violation. */
import {
  lazy,
  useCallback,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactElement,
  type RefObject,
} from 'react';
import { labeledStepsAt } from '../../../src/explain/steps/callouts.ts';
import { zxidText } from '../../../src/base/zxid.ts';
import { MenuItem, MenuSeparator } from '../../browser/ui/Menu.tsx';
import { useMediaQuery } from '../../browser/use-media.ts';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { onTick, shownTime } from '../../run/clock.ts';
import { stepFocus } from '../../run/highlight.ts';
import { showPane } from '../../run/navigate.ts';
import { setSelection } from '../../run/select.ts';
import { isEmbedded } from '../../store/embed.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { visibleMarks, type MenuTarget, labeledEvent } from '../../store/state.ts';
import { mayPerform } from '../../store/current-step.ts';
import { getState, update, useStore } from '../../store/store.ts';
import { isFollowingStep } from '../../store/story.ts';
import { COMMON_ACTIONS } from '../../text/menus.ts';
import { healPartition, openMenu, selectNodes, toggleNodeSelection } from './actions.ts';
import { boxStyle } from '../../robots/geometry.ts';
import { messageMenu } from './menus.ts';
import { elementId, HealContext } from './scene/context.tsx';
import { EnsembleScene } from './Scene.tsx';
import { runMenuShortcut, EnsembleContextMenu } from './SubjectMenu.tsx';
import { useBoxSelection } from './use-box-selection.ts';

const ApplicationScene = lazy(async () => ({
  default: (await import('./application/ApplicationScene.tsx')).ApplicationScene,
}));

function inspectZnode(path: string): void {
  setSelection({ kind: 'znode', path });
  showPane('inspect');
}

function onPress(subject: MenuTarget, isShifted: boolean): void {
  if (isShifted && 'node' in subject) return toggleNodeSelection(subject.node);
  if (isShifted && 'clients' in subject) return selectNodes([...getState().markedNodes, ...subject.clients]);
  // A real client's link has no settings of its own.
  const real = getState().stage.clients.find(({ node, isReal }) => isReal && 'a' in subject && subject.b === node);
  openMenu(real === undefined ? subject : { node: real.node });
}

function onKeyDown(event: KeyboardEvent): void {
  const { stage } = getState();
  const message = stage.messages.find(
    ({ key }) => event.target instanceof HTMLElement && event.target.dataset['message'] === key,
  );
  if (message !== undefined) runMenuShortcut(messageMenu(stage, message), event);
}

/** `beside` is where a link's settings open. */
export function LiveScene({ beside }: { readonly beside: RefObject<Element | null> }): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const box = useBoxSelection(root);
  const mayHeal = useStore((state) => mayPerform(state, 'heal', 'all'));
  const menu = useStore((state) => state.menu);
  return (
    <>
      <div className="live-scene" ref={root} role="presentation" onKeyDown={onKeyDown}>
        <HealContext value={mayHeal ? healPartition : null}>
          <CurrentScene />
        </HealContext>
        {box !== null && <div className="selection-box" style={boxStyle(box)} />}
      </div>
      {menu !== null && <OpenMenu key={JSON.stringify(menu)} subject={menu} root={root} beside={beside} />}
    </>
  );
}

function CurrentScene(): ReactElement {
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)');
  const clock = useMemo(() => ({ subscribe: onTick, now: shownTime, isStill }), [isStill]);
  const explanation = useStore((state) => state.explanation);
  const reached = useStore(labeledEvent);
  const whole = useStore((state) => state.stage);
  const pace = useStore((state) =>
    isRunPlaying(state) && (state.pace.factor >= 1 || state.speed === null) ? state.pace : null,
  );
  const isFollowing = useStore(isFollowingStep) || (pace !== null && pace.step !== null);
  const stage = useMemo(() => {
    if (pace === null && !isFollowing) return whole;
    // Background traffic is too fast to follow, and so is everything in real time.
    return {
      ...whole,
      messages: whole.messages.filter(({ isFollowed, held }) => held === 'rule' || (isFollowing && isFollowed)),
    };
  }, [whole, pace, isFollowing]);

  const live = useStore((state) => state.live);
  const chosen = useStore((state) => state.selection);
  const group = useStore((state) => state.markedNodes);
  const focus = useStore((state) => (state.markedNodes.length === 0 ? stepFocus(state) : undefined));
  const { selection, marked } = useMemo(
    () => ({
      selection: focus?.zxid === undefined ? chosen : ({ kind: 'zxid', zxid: zxidText(focus.zxid) } as const),
      marked: focus === undefined ? group : [focus.node],
    }),
    [chosen, group, focus],
  );

  const showsIdleLinks = useStore(({ popup, menu }) => popup === 'network' || (menu !== null && 'a' in menu));
  const showsServers = useStore((state) => state.showsServers || state.lessonProgress !== null);
  const shared = {
    stage,
    time: clock,
    marks: useStore(visibleMarks),
    hasPulses: pace?.step === null && !isStill,
    onPress,
  };

  if (stage.application !== null && !showsServers) {
    const selected = chosen.kind === 'client' || chosen.kind === 'server' ? [...group, chosen.node] : group;
    return (
      <LiveSuspense fallback={null}>
        <ApplicationScene
          {...shared}
          application={stage.application}
          selected={selected}
          selectedPath={chosen.kind === 'znode' ? chosen.path : null}
          onPressZnode={isEmbedded('inspect') ? inspectZnode : undefined}
        />
      </LiveSuspense>
    );
  }

  return (
    <EnsembleScene
      {...shared}
      live={live}
      selection={selection}
      marked={marked}
      steps={labeledStepsAt(explanation?.steps ?? [], reached)}
      showsIdleLinks={showsIdleLinks}
    />
  );
}

interface Props {
  readonly subject: MenuTarget;
  readonly root: RefObject<Element | null>;
  readonly beside: RefObject<Element | null>;
}

function OpenMenu({ subject, root, beside }: Props): ReactElement {
  const isMarked = useStore(({ markedNodes }) => 'node' in subject && markedNodes.includes(subject.node));
  const canMark = useStore(
    ({ stage }) => 'node' in subject && !stage.clients.some(({ node, isReal }) => isReal && node === subject.node),
  );
  const [triggerRef] = useState(() => {
    const selector =
      'a' in subject ? null : 'message' in subject ? `[data-message="${subject.message}"]` : `#${elementId(subject)}`;
    return {
      get current(): Element | null {
        return (selector === null ? null : root.current?.querySelector(selector)) ?? beside.current;
      },
    };
  });

  const close = useCallback(() => {
    if (getState().menu === subject) update((draft) => void (draft.menu = null));
  }, [subject]);

  const menu = { subject, triggerRef, onClose: close, onOpen: openMenu };
  if ('site' in subject || 'clients' in subject) return <EnsembleContextMenu {...menu} />;
  return (
    <EnsembleContextMenu {...menu}>
      <MenuSeparator />
      {canMark && 'node' in subject && (
        <MenuItem
          {...(isMarked ? COMMON_ACTIONS.deselect : COMMON_ACTIONS.select)}
          onAction={() => toggleNodeSelection(subject.node)}
        />
      )}
      <MenuItem {...COMMON_ACTIONS.inspect} onAction={() => showPane('inspect')} />
    </EnsembleContextMenu>
  );
}
