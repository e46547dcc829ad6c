/** The run's branches, with undo, redo, and compare. */
import { useRef, useState, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSection, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { BRANCH_NAME_MAX } from '../../protocol/protocol.ts';
import { canRedo, chooseBranch, deleteBranch, redo, renameBranch, undo, undoHint } from '../../run/branches.ts';
import { showPage } from '../../run/navigate.ts';
import { currentPosition } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { BRANCH_TEXT, branchName, branchSpanText, branchTitle } from '../../text/branches.ts';
import { TextForm } from './TextForm.tsx';
import { usePopup } from '../../run/use-popup.ts';

/** With `isOptional`, the button appears only once there are two branches, or when a shortcut opens its menu. */
export function BranchMenu({ isOptional = false }: { readonly isOptional?: boolean }): ReactElement | null {
  const isNeeded = useStore((state) => state.branches.branches.length > 1 || state.popup === 'branches');
  const popup = usePopup('branches');
  const active = useStore((state) => currentPosition(state).branch);
  const name = useStore(({ branches }) => branchName(branches.active, branches.branches[branches.active]));
  const [isRenaming, setRenaming] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const rename = (text: string): void => {
    setRenaming(false);
    renameBranch(active, text);
  };
  if (isOptional && !isNeeded && !isRenaming) return null;
  return (
    <>
      <MenuTrigger {...popup}>
        <Button ref={button} variant="plain" hasMenu>
          <span className="muted">{BRANCH_TEXT.label}</span> <span className="run-value">{name}</span>
        </Button>
        <Menu title={BRANCH_TEXT.title}>
          <Items onRename={() => setRenaming(true)} />
        </Menu>
      </MenuTrigger>
      <Popover title={BRANCH_TEXT.name} triggerRef={button} isOpen={isRenaming} onOpenChange={setRenaming}>
        <TextForm
          label={BRANCH_TEXT.name}
          initial={name}
          maxLength={BRANCH_NAME_MAX}
          submit={BRANCH_TEXT.save}
          onSubmit={rename}
        />
      </Popover>
    </>
  );
}

function Items({ onRename }: { readonly onRename: () => void }): ReactElement {
  const { active, branches } = useStore((state) => state.branches);
  const last = useStore(undoHint);
  const isRedoable = useStore(canRedo);
  return (
    <>
      <MenuSection title={branches.length > 1 ? BRANCH_TEXT.title : BRANCH_TEXT.howToBranch}>
        {branches.map((branch, i) => (
          <MenuItem
            key={branch.id}
            label={branchTitle(i, branch)}
            hint={branchSpanText(branch)}
            isChecked={i === active}
            onAction={() => chooseBranch(branch.id)}
          />
        ))}
      </MenuSection>
      <MenuSeparator />
      <MenuItem
        icon="undo"
        label={BRANCH_TEXT.undo}
        hint={last}
        keys={BRANCH_TEXT.undoKeys}
        isDisabled={last === undefined}
        onAction={undo}
      />
      <MenuItem
        icon="redo"
        label={BRANCH_TEXT.redo}
        keys={BRANCH_TEXT.redoKeys}
        isDisabled={!isRedoable}
        onAction={redo}
      />
      <MenuItem icon="branch" label={BRANCH_TEXT.compare} keys="C" onAction={() => showPage('compare')} />
      <MenuSeparator />
      <MenuItem label={BRANCH_TEXT.rename} onAction={onRename} />
      {branches.length > 1 && (
        <Submenu label={BRANCH_TEXT.delete}>
          {branches.map(
            (branch, i) =>
              i > 0 && (
                <MenuItem key={branch.id} label={branchTitle(i, branch)} onAction={() => deleteBranch(branch.id)} />
              ),
          )}
        </Submenu>
      )}
    </>
  );
}
