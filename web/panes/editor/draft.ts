/**
 * The text that the scenario editor and the Code pane both edit, which persists while they're closed.
 * It always describes the open run, so each new action or choice is written into it. Typing,
 * switches, choices, and actions share one undo history. Undoing a change that was run also runs the remaining text.
 */
import { insertNewlineKeepIndent, invertedEffects, isolateHistory, redo, undo } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { Annotation, EditorState, StateEffect, Transaction, type TransactionSpec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { editAroundClicks, replaceClicksSection, type ManualAction } from '../../../src/scenario/click.ts';
import { insertLineEdit, insertLines } from '../../../src/scenario/insert-line.ts';
import type { ScriptStep } from '../../../src/scenario/steps.ts';
import { announce } from '../../browser/announce.ts';
import { createStore } from '../../browser/create-store.ts';
import type { ScenarioCheckResult, ScenarioError } from '../../protocol/assist.ts';
import * as saved from '../../store/saved-draft.ts';
import { navigationType } from '../../browser/tab-storage.ts';
import type { State } from '../../store/state.ts';
import { getState, subscribe, update } from '../../store/store.ts';
import { EDITOR_TEXT, lineResultText } from '../../text/editor.ts';
import { annotationExtension, checkAgain, markChangedLine } from './annotations.ts';
import { errorOffset } from './error-box.ts';
import { checkScenarioText } from './worker-requests.ts';
import { carryChoices, carryRevision, writeChosenText, type ChosenText } from './chosen-text.ts';
import { COMPLETION_EXTENSION } from './completion.ts';
import { baseExtensions, replaceEditorState } from './editor-base.ts';
import { downloadScenario } from './download.ts';
import { rerunScenario, type RerunCause } from './rerun.ts';
import { findPlayhead, NO_PLAYHEAD, RUNNING_LINE, showPlayhead } from './running-line.ts';
import { moveCursor } from '../../run/controller.ts';
import { hasPrograms } from '../../../src/scenario/programs/embed.ts';
import { followLabRun } from '../../run/lab-run.ts';
import { carryScenarioEdit, reportUnreturnedEdit } from './lab-edits.ts';
import { findTextChange } from './text-change.ts';

interface Draft {
  readonly text: string;
  /** Text that was last run, including later actions. */
  readonly ran: string;
  readonly errors: readonly ScenarioError[];
  /** Summary of what the last run changed. */
  readonly said: string;
}

/** The open run, as far as the text already contains it. */
interface KnownRun extends ChosenText {
  readonly clicks: readonly ManualAction[];
  /** The key of its saved draft. */
  readonly key: string;
}

const draft = createStore<Draft>({ text: '', ran: '', errors: [], said: '' });
export const useDraft = draft.use;
export const getDraft = draft.get;

/** Opening a link shows its scenario. Reloading the page restores the edits. */
let isAfterReload = navigationType() !== 'navigate';

/**
 * Stores the text after each change that the user makes to it. `isAction` is set if they only undid or redid something
 * that was run.
 */
function keepEdit(isAction = false): void {
  const { text, ran } = draft.get();
  if (known === null || (text === ran && saved.readDraft(known.key) === null)) return;
  const hasOwnClicks = !isAction && text !== ran && text !== replaceClicksSection(text, known.clicks);
  saved.saveDraft(known.key, known.chosen, text, { isEdited: text !== ran, hasOwnClicks, isRejected });
}

function rememberEditor(): void {
  const { text, ran } = draft.get();
  if (known === null) return;

  // The scenario editor would push Code aside.
  const isInCode = !isRejected && hasPrograms(known.text);
  const hasEdits = text !== ran && !isInCode && saved.readDraft(known.key) !== null;
  saved.setReopensEditor(getState().isEditing || hasEdits);
}

addEventListener('pagehide', rememberEditor);
document.addEventListener('visibilitychange', rememberEditor);

/** Marks a change that wasn't typed. Its caller decides whether it's the user's edit. */
const programmatic = Annotation.define<true>();

/** Marks a text change that also reruns the scenario. */
const runEffect = StateEffect.define();

const extensions = [
  keymap.of([
    { key: 'Enter', run: newlineAtSameDepth },
    { key: 'Mod-s', run: () => (void downloadScenario(draft.get().text), true), preventDefault: true },
    { key: 'Mod-.', run: () => (void pasteExample(0), true) },
    { key: 'Mod-Shift-Enter', run: () => (void goToResultAtCursor(), true) },
    { key: 'Alt-Enter', run: () => (void toggleAtCursor(), true) },
  ]),
  COMPLETION_EXTENSION,
  baseExtensions(EDITOR_TEXT.label, () => void runDraft('run')),
  yaml(),
  RUNNING_LINE,
  annotationExtension({
    onChecked: (checked) => {
      trial = { text: draft.get().text, checked };
      draft.set({ errors: checked.errors });
      showRunInText(false);
    },
    onResult: (offset) => void goToResult(state.doc.lineAt(offset).number),
    onUseAdvice: (offset) => void insertAdvice(state.doc.lineAt(offset).number),
    onUseExample: (index) => void pasteExample(index),
    onToggle: (step) => void toggle(step),
  }),
  invertedEffects.of(({ effects }) => effects.filter((effect) => effect.is(runEffect))),
  EditorView.updateListener.of((changed) => {
    state = changed.state;
    if (changed.docChanged) draft.set({ text: state.doc.toString() });
    if (changed.transactions.some((each) => each.docChanged && each.annotation(Transaction.userEvent) !== undefined)) {
      carryEditsToLab(changed.startState.doc.toString());
    }

    const typed = changed.transactions.filter((each) => each.docChanged && each.annotation(programmatic) === undefined);
    if (typed.length > 0) keepEdit(typed.every(({ effects }) => effects.some((effect) => effect.is(runEffect))));
    changed.transactions.forEach(rerunAfterUndo);
  }),
];

let state = EditorState.create({ extensions });
let view: EditorView | null = null;
/** What the margin shows. */
let trial: { readonly text: string; readonly checked: ScenarioCheckResult } | null = null;
let known: KnownRun | null = null;
let knownChoices = 0;
/** Number of runs started from this text that are still opening. Their scenario must not replace the text. */
let openingRuns = 0;
/** Resolves once the latest Run is over. */
let lastRun = Promise.resolve();
/** Whether the text is another file's, which couldn't be opened. */
let isRejected = false;

/**
 * After a complete line such as `- kill: s1`, the YAML mode would indent for another key, but the next step is far more
 * likely.
 */
function newlineAtSameDepth(editor: EditorView): boolean {
  const { head } = editor.state.selection.main;
  const before = editor.state.sliceDoc(editor.state.doc.lineAt(head).from, head);
  return !/[:>|[{]\s*$/.test(before) && insertNewlineKeepIndent(editor);
}

function rerunAfterUndo(transaction: Transaction): void {
  const isBack = transaction.isUserEvent('undo') || transaction.isUserEvent('redo');
  if (isBack && transaction.effects.some((effect) => effect.is(runEffect))) queueMicrotask(() => void runDraft('undo'));
}

export function undoOrRedo(direction: 'undo' | 'redo'): void {
  if (view !== null) ({ undo, redo })[direction](view);
}

export function mountDraftEditor(root: ShadowRoot): () => void {
  const made = new EditorView({ state, root, parent: root });
  view = made;
  let seen = getState();
  const unsubscribe = subscribe(() => {
    const { cursor, outlook, run, scenario } = seen;
    seen = getState();
    if (seen.run?.seed !== run?.seed || seen.scenario.overrides !== scenario.overrides) {
      made.dispatch({ effects: checkAgain.of(null) });
    }
    if (seen.cursor !== cursor || seen.outlook !== outlook) showRunInText(true);
  });

  return () => {
    unsubscribe();
    view = null;
    made.destroy();
  };
}

/**
 * The margin is about the text, and the panes about the last run, so the run's place only shows while both are the
 * same.
 */
function showRunInText(follows: boolean): void {
  const { text, ran } = draft.get();
  const checked = trial?.text === text && text === ran ? trial.checked : null;
  if (view !== null) showPlayhead(view, checked === null ? NO_PLAYHEAD : findPlayhead(checked, getState()), follows);
}

/** Updates the text after another run was opened, an action or a choice was made, or a file with an error was rejected. */
export function syncDraftWithRun({
  scenario,
  run,
  clicks,
  phase,
  rejectedText,
}: Pick<State, 'scenario' | 'run' | 'clicks' | 'phase' | 'rejectedText'>): void {
  if (phase === 'opening' || openingRuns > 0) return;
  const key = saved.scenarioKey(scenario);
  const chosen = writeChosenText({ scenario, run });
  const isSameDraft = knownChoices === saved.countDraftChoices();
  if (known !== null && isSameDraft) followRevision(known, { text: scenario.text, chosen, clicks, key });

  if (known?.text !== scenario.text || !isSameDraft) {
    known = { text: scenario.text, chosen, clicks, key };
    knownChoices = saved.countDraftChoices();
    loadScenario(known);
  } else if (phase === 'ready') {
    followBranch(known, { ...known, chosen, clicks });
  }

  if (known.key !== key) {
    // The same text can open by its name or from a link, and a reload looks for the draft under the latest.
    saved.moveDraft(known.key, key, { ...saved.readDraft(known.key), isEdited: draft.get().text !== draft.get().ran });
    known = { ...known, key };
  }

  if (rejectedText === null) return;
  update((next) => void (next.rejectedText = null));
  saved.moveDraft(saved.scenarioKey({ id: null, text: rejectedText }), key, { isEdited: true, isRejected: true });
  isRejected = true;
  loadText(rejectedText, saved.readDraft(key) === null);
  void jumpToError();
}

/** If a control has rewritten the scenario, makes that one undo step in the text, whose stored entry follows. */
function followRevision(before: KnownRun, after: KnownRun): void {
  if (before.text === after.text || isRejected || saved.readDraft(after.key) !== null) return;

  const revised = carryRevision(draft.get().text, before, after);
  if (revised === null) return;

  change(haveSameClicks(before, after) ? revised : replaceClicksSection(revised, after.clicks));
  known = after;
  draft.set({ said: '', ran: replaceClicksSection(after.chosen, after.clicks) });
  saved.moveDraft(before.key, after.key, { isEdited: draft.get().text !== draft.get().ran });
  keepEdit(true);
}

function haveSameClicks(one: KnownRun, other: KnownRun): boolean {
  return JSON.stringify(one.clicks) === JSON.stringify(other.clicks);
}

/** Writes the shown branch's choices and actions into the text, as one undo step. */
function followBranch(before: KnownRun, after: KnownRun): void {
  const hasOtherChoices = before.chosen !== after.chosen;
  const hasOtherClicks = !haveSameClicks(before, after);
  if (!hasOtherChoices && !hasOtherClicks) return;

  const { text } = draft.get();
  const withChoices = hasOtherChoices ? carryChoices(text, before.chosen, after.chosen) : text;
  change(hasOtherClicks ? replaceClicksSection(withChoices, after.clicks) : withChoices);
  known = after;
  draft.set({ ran: replaceClicksSection(after.chosen, after.clicks) });
  if (hasOtherChoices) keepEdit(true);
}

/**
 * An application's edits return whenever it opens in this tab, and a scenario's only after a reload. Either way, the
 * menu has them.
 */
function loadScenario({ chosen: text, clicks, key }: KnownRun): void {
  const found = saved.readDraft(key);
  const isResumed = found?.isEdited !== true || isAfterReload || (found.isRejected !== true && hasPrograms(text));
  const kept = isResumed ? found : null;
  if (!isResumed) saved.detachDraft(key);
  saved.markDraftAsShown(key);
  isAfterReload = false;
  isRejected = kept?.isRejected === true;
  loadText(replaceClicksSection(text, clicks), kept === null && draft.get().text !== draft.get().ran);
  draft.set({ said: '', ran: draft.get().text });
  if (kept?.isEdited !== true) return;

  loadText(kept.hasOwnClicks === true || isRejected ? kept.text : replaceClicksSection(kept.text, clicks), !isRejected);
}

/** Undo mustn't bring another scenario's text into one that has a saved draft, because that would overwrite the draft. */
function loadText(text: string, isUndoable: boolean): void {
  if (isUndoable) return replaceAll(text);
  const loaded = EditorState.create({ doc: text, extensions });
  if (view !== null) replaceEditorState(view, loaded);
  state = loaded;
  draft.set({ text: state.doc.toString() });
}

/** Applies a change as one undo step, even while the editor is closed. */
function edit(spec: TransactionSpec): void {
  const isolated = { ...spec, annotations: [isolateHistory.of('full'), programmatic.of(true)] };
  if (view !== null) view.dispatch(isolated);
  else ({ state } = state.update(isolated));
  draft.set({ text: state.doc.toString() });
}

/** Applies a change that the user asked for without typing it. */
function editForUser(spec: TransactionSpec): void {
  const { text } = draft.get();
  edit(spec);
  keepEdit();
  carryEditsToLab(text);
}

function replaceAll(insert: string): void {
  edit({ changes: { from: 0, to: state.doc.length, insert } });
}

/** Replaces only the part that differs, so that the cursor and other edits stay. */
function change(text: string, isRun = true): void {
  const old = draft.get().text;
  if (text === old) return;

  const changes = findTextChange(old, text);
  const last = Math.max(0, changes.from + changes.insert.length - 1);

  // Chaos adds its actions while the user may be typing.
  const scroll = view?.hasFocus === true ? [] : [EditorView.scrollIntoView(last, { y: 'nearest', yMargin: 40 })];
  const effects = [runEffect.of(null), markChangedLine.of(last), ...scroll];
  edit({ changes, effects: isRun ? effects : [] });
}

/** Changes the text from outside the scenario editor. */
export function editDraft(rewrite: (text: string) => string): void {
  const { text } = draft.get();
  change(editAroundClicks(text, rewrite), false);
  keepEdit();
  carryEditsToLab(text);
}

function carryEditsToLab(before: string): void {
  carryScenarioEdit(before, draft.get().text);
  reportUnreturnedEdit(draft.get().text);
}

/** Opens a run that was made from the draft when it was `text`. Whatever was typed in the meantime stays. */
export async function openFromDraft(text: string, open: () => Promise<boolean>): Promise<boolean> {
  openingRuns += 1;
  if (!(await open().finally(() => void (openingRuns -= 1)))) return false;

  const { clicks } = getState();
  const ran = replaceClicksSection(writeChosenText(), clicks);
  change(text === draft.get().text ? ran : replaceClicksSection(draft.get().text, clicks), false);
  markAsRun(ran, '');
  return true;
}

function markAsRun(ran: string, said: string): void {
  const { scenario, clicks } = getState();
  const key = saved.scenarioKey(scenario);
  const { text } = draft.get();
  if (known !== null && !isRejected) followLabRun(known.text, scenario.text);
  saved.moveDraft(known?.key ?? key, key, { isEdited: text !== ran });
  known = { text: scenario.text, chosen: writeChosenText(), clicks, key };
  isRejected = false;
  draft.set({ said, ran });
  showRunInText(true);
  reportUnreturnedEdit(text);
}

/** Checks the text; null if it was edited in the meantime. */
async function checkNow(): Promise<ScenarioCheckResult | null> {
  const { text } = draft.get();
  const checked = await checkScenarioText(text);
  return text === draft.get().text ? checked : null;
}

/** Moves the cursor to the error. Resolves to whether there is one. */
export async function jumpToError(): Promise<boolean> {
  const error = (await checkNow())?.errors[0] ?? null;
  if (error === null) return false;

  const anchor = errorOffset(error, state.doc);
  view?.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
  view?.focus();
  return true;
}

/** Runs the text. If it has an error, the open run stays. */
export function runDraft(cause: RerunCause): Promise<void> {
  lastRun = checkAndRun(cause);
  return lastRun;
}

async function checkAndRun(cause: RerunCause): Promise<void> {
  const { text, ran } = draft.get();
  if (await jumpToError()) return;

  openingRuns += 1;
  const said = await rerunScenario({ text, before: ran, cause }).finally(() => void (openingRuns -= 1));
  if (said !== null) markAsRun(text, said);
}

/**
 * Pauses at the moment of a line's result, and first runs the text if it has changed. The margin may be out of date, so
 * this asks again.
 */
async function goToResult(line: number): Promise<void> {
  await lastRun;
  if (draft.get().text !== draft.get().ran) await runDraft('look');

  const checked = await checkNow();
  if (checked === null || draft.get().text !== draft.get().ran) return;

  const result = checked.results.find((each) => each.line === line);
  if (result === undefined || result.moment === null) return announce(EDITOR_TEXT.noResult);

  announce(lineResultText(result).join(' '));
  moveCursor({ rest: result.moment });
}

/** A row such as `for: 5s` belongs to the list item above it. */
function goToResultAtCursor(): Promise<void> {
  let { number } = state.doc.lineAt(state.selection.main.head);
  const hasResult = (): boolean => trial?.checked.results.some(({ line }) => line === number) === true;
  while (number > 1 && !hasResult() && /^\s+[^\s-]/.test(state.doc.line(number).text)) number -= 1;
  return goToResult(number);
}

async function insertAdvice(line: number): Promise<void> {
  const advised = (await checkNow())?.results.find((result) => result.line === line)?.advisedLines ?? [];
  if (advised.length === 0) return;

  const { text } = draft.get();
  const changes = findTextChange(text, insertLines(text, advised));
  editForUser({ changes, effects: markChangedLine.of(changes.from) });
  view?.focus();
}

async function pasteExample(index: number): Promise<void> {
  const example = (await checkNow())?.errors[index]?.example ?? null;
  if (example === null) return;

  const { from, to, insert } = example;
  editForUser({ changes: { from, to, insert }, selection: { anchor: from + insert.length } });
  view?.focus();
}

export function insertLine(line: string): void {
  const changes = insertLineEdit(draft.get().text, state.selection.main.head, line);
  editForUser({ changes, selection: { anchor: changes.from + changes.insert.length }, scrollIntoView: true });
  // The menu returns the focus to its button when it closes.
  setTimeout(() => view?.focus(), 50);
}

/**
 * Enables or disables a script line, and runs the text. The line is looked up again, because the text may have changed
 * since it was drawn.
 */
async function toggle({ section, index }: ScriptStep): Promise<void> {
  await applyToggle((await checkNow())?.steps.find((step) => step.section === section && step.index === index));
}

async function toggleAtCursor(): Promise<void> {
  const { from, to } = state.doc.lineAt(state.selection.main.head);
  await applyToggle((await checkNow())?.steps.find(({ span }) => span[0] <= to && span[1] >= from));
}

async function applyToggle(step: ScriptStep | undefined): Promise<void> {
  if (step === undefined || step.toggle === null) return;
  editForUser({ changes: step.toggle, effects: runEffect.of(null) });
  view?.focus();
  await runDraft('look');
}

/** Restores the text that was last run. Undo brings the edits back. */
export function revertDraft(): void {
  const { text, ran } = draft.get();
  const isOwnText = !isRejected;
  isRejected = false;
  replaceAll(ran);
  if (isOwnText) {
    keepEdit();
    carryEditsToLab(text);
  } else if (known !== null) saved.detachDraft(known.key);
}
