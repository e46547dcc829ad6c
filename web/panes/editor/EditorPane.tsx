/**
 * The scenario editor with its toolbar and status line. A recorded session has no editable text, so it gets a summary
 * instead.
 */
import { type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { formatClick } from '../../../src/scenario/click.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSection } from '../../browser/ui/Menu.tsx';
import { PaneControls, PaneNote } from '../../browser/ui/Pane.tsx';
import type { RecordingInfo } from '../../protocol/protocol.ts';
import { restart } from '../../run/open-run.ts';
import { useStore } from '../../store/store.ts';
import {
  EDITOR_TEXT,
  RECORDED_SESSION_TEXT,
  describeRecordedSession,
  SCRIPT_SNIPPETS,
  SCENARIO_TEMPLATES,
} from '../../text/editor.ts';
import { insertLine, mountDraftEditor, revertDraft, runDraft, jumpToError, undoOrRedo, useDraft } from './draft.ts';
import { EditorContainer } from './Editor.tsx';
import './editor-pane.css';
import { downloadScenario, downloadSession } from './download.ts';
import { openTemplate } from './new-scenario.ts';
import { pickFile } from './open-file.ts';
import { openNewApplication } from '../../run/new-application.ts';
import { LIBRARY_TEXT } from '../../text/run-bar.ts';
import { ScenarioSync } from './ScenarioSync.tsx';

export function EditorPane(): ReactElement {
  const recorded = useStore((state) => (state.rejectedText === null ? (state.run?.recorded ?? null) : null));
  const { text, ran } = useDraft();
  const hasRejected = useDraft().errors.length > 0 && text !== ran;
  if (recorded !== null && !hasRejected) return <RecordedSessionSummary recorded={recorded} />;
  return (
    <div className="scenario-editor">
      <Toolbar />
      <EditorContainer mount={mountDraftEditor} />
      <Status />
      <ScenarioSync />
    </div>
  );
}

function Toolbar(): ReactElement {
  const { text, errors } = useDraft();
  const [error = null] = errors;
  return (
    <>
      <PaneNote>
        {error !== null && (
          <button type="button" className="tag bad editor-errors" onClick={() => void jumpToError()}>
            {EDITOR_TEXT.errorAt(error.line, errors.length)}
          </button>
        )}
      </PaneNote>
      <PaneControls>
        <NewMenu />
        <MenuTrigger>
          <Button hasMenu>{EDITOR_TEXT.insert}</Button>
          <Menu title={EDITOR_TEXT.insertTitle}>
            {SCRIPT_SNIPPETS.map(({ title, lines }) => (
              <MenuSection key={title} title={title}>
                {lines.map(([label, line]) => (
                  <MenuItem key={label} label={label} onAction={() => insertLine(line)} />
                ))}
              </MenuSection>
            ))}
          </Menu>
        </MenuTrigger>
        <Button onPress={pickFile}>{EDITOR_TEXT.open}</Button>
        <Button onPress={() => void downloadScenario(text)}>{EDITOR_TEXT.save}</Button>
        <Button variant="primary" isDisabled={error !== null} onPress={() => void runDraft('run')}>
          {EDITOR_TEXT.run}
          <kbd className="editor-run-keys" aria-hidden="true">
            {EDITOR_TEXT.runKeys}
          </kbd>
        </Button>
      </PaneControls>
    </>
  );
}

function NewMenu(): ReactElement {
  return (
    <MenuTrigger>
      <Button hasMenu>{EDITOR_TEXT.create}</Button>
      <Menu title={EDITOR_TEXT.createTitle}>
        {SCENARIO_TEMPLATES.map(({ label, hint, text }) => (
          <MenuItem key={label} label={label} hint={hint} onAction={() => void openTemplate(text)} />
        ))}
        <MenuItem
          label={LIBRARY_TEXT.application}
          hint={LIBRARY_TEXT.applicationHint}
          onAction={() => void openNewApplication()}
        />
      </Menu>
    </MenuTrigger>
  );
}

function Status(): ReactElement {
  const { text, ran, errors, said } = useDraft();
  const [error = null] = errors;
  return (
    <div className="editor-status">
      <output>{error !== null ? EDITOR_TEXT.invalid : text === ran ? said : EDITOR_TEXT.notRun}</output>
      {text !== ran && (
        <button type="button" className="link" onClick={revertDraft}>
          {EDITOR_TEXT.revert}
        </button>
      )}
      {(text !== ran || said === '') && (
        <span className="editor-keys">
          {(error?.example ?? null) === null ? EDITOR_TEXT.keys : EDITOR_TEXT.errorKeys}
        </span>
      )}
      <span className="editor-history">
        <Button variant="plain" icon="undo" label={EDITOR_TEXT.undo} onPress={() => undoOrRedo('undo')} />
        <Button variant="plain" icon="redo" label={EDITOR_TEXT.redo} onPress={() => undoOrRedo('redo')} />
      </span>
    </div>
  );
}

function RecordedSessionSummary({ recorded }: { readonly recorded: RecordingInfo }): ReactElement {
  const clicks = useStore((state) => state.clicks);
  return (
    <div className="recorded-session">
      <PaneControls>
        <NewMenu />
        <Button onPress={pickFile}>{EDITOR_TEXT.open}</Button>
        <Button onPress={() => void downloadSession()}>{EDITOR_TEXT.save}</Button>
        <Button variant="primary" onPress={restart}>
          {RECORDED_SESSION_TEXT.again}
        </Button>
      </PaneControls>
      <h3 className="serif">{RECORDED_SESSION_TEXT.title}</h3>
      <p>{describeRecordedSession(recorded)}</p>
      <p className="muted">{RECORDED_SESSION_TEXT.about}</p>
      <h4>{RECORDED_SESSION_TEXT.served}</h4>
      <pre>{recorded.scenario.trim()}</pre>
      <h4>{RECORDED_SESSION_TEXT.clicks}</h4>
      {clicks.length === 0 ? (
        <p className="muted">{RECORDED_SESSION_TEXT.noClicks}</p>
      ) : (
        <pre>{clicks.map(formatClick).join('\n')}</pre>
      )}
    </div>
  );
}
