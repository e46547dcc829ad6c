/** The form for a change to Zab: ideas, a menu of rules, and the editor. */
import { useEffect, useMemo, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSection, MenuSeparator } from '../../browser/ui/Menu.tsx';
import { downloadBlob } from '../../panes/editor/download.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { ProgramVersions } from '../../panes/editor/ProgramVersions.tsx';
import { resetProgram, toggleReset, useCanUndoReset } from '../../panes/editor/stored-program.ts';
import { huntRequestStore } from '../../run/hunt-request.ts';
import { addressOf } from '../../store/route.ts';
import { CHANGE_FILE, CHANGE_TEXT, IDEAS, type Idea } from '../../text/change.ts';
import { addRule, mountChangeEditor, showCodeNotes } from './change-editor.ts';
import { CHANGE_PROGRAM, isUnchanged, readChange, RULES_BY_PHASE } from './change-texts.ts';
import { chooseServers, chooseTarget, huntFormStore, SERVER_COUNTS } from './form-values.ts';
import { huntStore } from './hunt-store.ts';

export function ChangeFields({ onStart }: { readonly onStart: () => void }): ReactElement {
  const canUndoReset = useCanUndoReset(CHANGE_PROGRAM);
  const { codeNotes } = huntStore.use();
  const source = readChange();
  const mount = useMemo(() => mountChangeEditor(onStart), [onStart]);
  useEffect(() => showCodeNotes(codeNotes), [codeNotes]);
  useEffect(() => {
    const { change } = huntRequestStore.get();
    huntRequestStore.set({ change: null });
    if (change !== null && resetProgram(CHANGE_PROGRAM, change)) chooseServers('');
  }, []);

  const tryIdea = ({ code, servers }: Idea): void => {
    resetProgram(CHANGE_PROGRAM, code);
    chooseTarget('change');
    chooseServers(servers);
    onStart();
  };

  return (
    <>
      <div className="actions hunt-ideas">
        <span className="muted">{CHANGE_TEXT.ideas}</span>
        {IDEAS.map((idea) => (
          <Button key={idea.title} isOn={idea.code === source} onPress={() => tryIdea(idea)}>
            {idea.title}
          </Button>
        ))}
      </div>
      <EditorContainer mount={mount} />
      <div className="actions hunt-ideas">
        <RuleMenu />
        <ServersField />
        <span className="gap" />
        <Button variant="plain" onPress={() => toggleReset(CHANGE_PROGRAM)}>
          {canUndoReset ? CHANGE_TEXT.undoReset : CHANGE_TEXT.reset}
        </Button>
        <Button variant="plain" onPress={() => downloadBlob(new Blob([source], { type: 'text/plain' }), CHANGE_FILE)}>
          {CHANGE_TEXT.save}
        </Button>
      </div>
      <ProgramVersions program={CHANGE_PROGRAM} />
      {isUnchanged(source) && <p className="muted small">{CHANGE_TEXT.unchanged}</p>}
    </>
  );
}

function RuleMenu(): ReactElement {
  return (
    <MenuTrigger>
      <Button hasMenu>{CHANGE_TEXT.pick}</Button>
      <Menu title={CHANGE_TEXT.rules}>
        {RULES_BY_PHASE.map(({ phase, rules }) => (
          <MenuSection key={phase} title={phase}>
            {rules.map((rule) => (
              <MenuItem
                key={rule.name}
                label={rule.name}
                hint={CHANGE_TEXT.protects(rule.protects)}
                onAction={() => addRule(rule)}
              />
            ))}
          </MenuSection>
        ))}
        <MenuSeparator />
        <MenuItem label={CHANGE_TEXT.allRules} href={addressOf('docs', 'rules')} />
      </Menu>
    </MenuTrigger>
  );
}

function ServersField(): ReactElement {
  return (
    <label className="hunt-inline">
      <span className="muted">{CHANGE_TEXT.servers}</span>
      <select
        value={huntFormStore.use().servers}
        onChange={({ target }) => chooseServers(SERVER_COUNTS.find((count) => count === target.value) ?? '')}
      >
        {SERVER_COUNTS.map((count) => (
          <option key={count} value={count}>
            {count === '' ? CHANGE_TEXT.anyServers : count}
          </option>
        ))}
      </select>
    </label>
  );
}
