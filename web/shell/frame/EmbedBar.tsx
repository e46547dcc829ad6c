/**
 * The header of an embedded page: the scenario's name, the controls that the address asks for, and a link to the full
 * page.
 */
import type { ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { closeEditor, showPage, openEditor } from '../../run/navigate.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { useStore } from '../../store/store.ts';
import { BRANCH_TEXT } from '../../text/branches.ts';
import { EMBED_TEXT } from '../../text/embed.ts';
import { PRODUCT_NAME } from '../../text/page.ts';
import { RUN_BAR_TEXT } from '../../text/run-bar.ts';
import { BranchMenu } from '../run-bar/BranchMenu.tsx';
import { CaptionBar } from './CaptionBar.tsx';

export function EmbedBar(): ReactElement {
  const name = useStore((state) => state.run?.name ?? '');
  const isComparing = useStore((state) => state.route.page === 'compare');
  const isEditing = useStore((state) => state.isEditing);
  const names = EMBEDDED?.names ?? [];
  if (names.includes('caption') || names.includes('next')) return <CaptionBar />;

  const hasAll = names.length === 0;
  return (
    <div className="embed-bar">
      <h1>
        {PRODUCT_NAME} <span className="muted">{name}</span>
      </h1>
      {(hasAll || names.includes('branches')) && <BranchMenu />}
      {names.includes('compare') && (
        <Button variant="plain" isOn={isComparing} onPress={() => showPage(isComparing ? 'workbench' : 'compare')}>
          {BRANCH_TEXT.compare}
        </Button>
      )}
      {hasAll && (
        <Button
          variant="plain"
          icon="code"
          label={RUN_BAR_TEXT.edit}
          isOn={isEditing}
          onPress={() => (isEditing ? closeEditor() : openEditor())}
        />
      )}
      <a
        href="./"
        target="_blank"
        rel="noreferrer"
        onClick={(event) => {
          event.currentTarget.href = location.pathname + location.hash;
        }}
      >
        {EMBED_TEXT.openWhole}
      </a>
    </div>
  );
}
