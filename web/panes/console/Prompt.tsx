/**
 * The zkCli prompt, in Story and in a client's console. Up and Down recall commands, Tab completes them, and Enter
 * alone is Next.
 */
import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { CommandCompletion } from '../../../src/view/console/completion.ts';
import type { TypedCommand } from '../../../src/view/console/typed-output.ts';
import { redo, undo } from '../../run/branches.ts';
import { sendQuery } from '../../run/connection.ts';
import { pause } from '../../run/controller.ts';
import { stepNarration } from '../../run/next-step.ts';
import { useQuery } from '../../run/use-query.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { currentPosition } from '../../store/state.ts';
import { getState, update, useStore } from '../../store/store.ts';
import { CONSOLE_TEXT } from '../../text/console.ts';
import { hasFaultAfter, promptStore, sendCommands, writeCommand, type SentCommand } from './commands.ts';
import { isAnsweredSince, listenForReply, SpokenReplies } from './SpokenReplies.tsx';
import './console.css';

const CHOICES_MAX = 12;
const ANSWER_ROWS = 13;
/** About as many characters as fit in a row of Story's column. */
const ANSWER_COLUMNS = 42;
/** A longer command is mostly data, and isn't completed. */
const COMPLETED_LENGTH_MAX = 1000;
/** A longer command gets a line of its own, and most of the pane's height. */
const LONG_COMMAND_MIN = 120;
/** For browsers that can't size a field by its content. */
const CHARACTERS_PER_ROW = 32;

interface PromptProps {
  readonly canChooseClient?: boolean;
  /** Whether zkCli's output is already listed above the prompt. */
  readonly hasLog?: boolean;
}

export function ConsolePrompt({ canChooseClient = false, hasLog = false }: PromptProps): ReactElement | null {
  const node = useStore((state) => state.consoleNode);
  const name = useStore((state) => state.run?.nodes.find((each) => each.node === node)?.name);
  const { text, awaited, unsent } = promptStore.use();
  const { error, shown } = useOutput(hasLog);
  const field = useRef<HTMLTextAreaElement>(null);
  const completion = useCompletion(node, text);
  const errorId = useId();
  useEffect(() => selectInvalidLine(field.current, error), [error]);
  if (name === undefined) return null;

  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const completed = completion === null ? text : completedText(text, completion);
    if (asksForHistory(event)) void recallHistory(node, event.key === 'ArrowUp' ? 1 : -1);
    else if (event.key === 'Enter' && !event.shiftKey && !event.nativeEvent.isComposing) void submitPrompt(name);
    else if (event.key === 'Tab' && !event.shiftKey && completed !== text) writeCommand(completed);
    else if (asksForUndo(event)) (event.shiftKey ? redo : undo)();
    else return;
    event.preventDefault();
  };

  return (
    <div className="zk-prompt">
      {completion !== null && error === '' && (
        <CommandButtons
          label={CONSOLE_TEXT.completions}
          words={completion.words.slice(0, CHOICES_MAX)}
          before={text.slice(0, completion.from)}
          after=" "
        />
      )}
      {shown.length > 0 && <Output commands={shown} />}
      <output id={errorId} className="error">
        {error}
      </output>
      <div className="text-field" data-long={text.length > LONG_COMMAND_MIN || undefined}>
        {canChooseClient ? (
          <ClientChoice node={node} />
        ) : (
          <b aria-hidden="true" translate="no">
            {name}&gt;
          </b>
        )}
        <textarea
          ref={field}
          className="zk-input"
          translate="no"
          rows={Math.max(text.split('\n').length, Math.ceil(text.length / CHARACTERS_PER_ROW))}
          value={text}
          onChange={(event) => writeCommand(event.target.value)}
          onKeyDown={onKeyDown}
          placeholder={CONSOLE_TEXT.placeholder}
          autoComplete="off"
          autoCapitalize="off"
          enterKeyHint="send"
          spellCheck={false}
          aria-label={CONSOLE_TEXT.command(name)}
          aria-invalid={error !== ''}
          aria-describedby={errorId}
        />
      </div>
      <SpokenReplies />
      {awaited !== null && unsent === 0 && <PauseAtReply {...awaited} />}
    </div>
  );
}

/** A console that lists its client's replies only needs the answers that come from elsewhere. */
function useOutput(hasLog: boolean): { readonly error: string; readonly shown: readonly TypedCommand[] } {
  const { scenario, error, typed, branch } = promptStore.use();
  const isCurrent = useStore((state) => state.scenario === scenario);
  const isOnBranch = useStore((state) => currentPosition(state).branch === branch);
  if (!isCurrent) return { error: '', shown: [] };

  return { error, shown: isOnBranch && !hasLog ? typed : typed.filter((command) => 'answer' in command) };
}

function Output({ commands }: { readonly commands: readonly TypedCommand[] }): ReactElement | null {
  const { text = '', repliedAt = Infinity } = useQuery('typedOutput', commands) ?? {};
  const isOutdated = useStore((state) => hasFaultAfter(state, repliedAt));
  if (text === '' || isOutdated) return null;

  const rows = text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / ANSWER_COLUMNS)), 0);
  return (
    <textarea
      className="zk-answer"
      translate="no"
      readOnly
      value={text}
      rows={Math.min(ANSWER_ROWS, rows)}
      aria-label={CONSOLE_TEXT.answer}
    />
  );
}

/** The line stays for a correction, but typing the next command replaces it. */
function selectInvalidLine(field: HTMLTextAreaElement | null, error: string): void {
  if (field !== null && error !== '') field.setSelectionRange(0, field.value.search(/$/m));
}

/** While the user edits a command that takes several lines, Up and Down move between those. */
function asksForHistory({ key, currentTarget: field }: KeyboardEvent<HTMLTextAreaElement>): boolean {
  if (key !== 'ArrowUp' && key !== 'ArrowDown') return false;
  return promptStore.get().back > 0 || field.scrollHeight < 2 * parseFloat(getComputedStyle(field).lineHeight);
}

function asksForUndo({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const { text, isJustSent } = promptStore.get();
  return (ctrlKey || metaKey) && !altKey && key.toLowerCase() === 'z' && isJustSent && text === '';
}

function ClientChoice({ node }: { readonly node: number }): ReactElement {
  const nodes = useStore(({ run }) => run?.nodes) ?? [];
  const onStage = useStore(({ stage }) => stage.clients.map((client) => client.node).join()).split(',');
  return (
    <select
      value={node}
      aria-label={CONSOLE_TEXT.sender}
      onChange={(event) => update((draft) => void (draft.consoleNode = Number(event.target.value)))}
    >
      {nodes
        .filter((each) => each.kind === 'client' && (each.node === node || onStage.includes(String(each.node))))
        .map((each) => (
          <option key={each.node} value={each.node}>
            {each.name}
          </option>
        ))}
    </select>
  );
}

/** Queries the worker only while the user types, so that an idle prompt costs nothing during playback. */
function useCompletion(node: number, text: string): CommandCompletion | null {
  const [known, setKnown] = useState<{ readonly text: string; readonly completion: CommandCompletion } | null>(null);
  useEffect(() => {
    if (text === '' || text.length > COMPLETED_LENGTH_MAX) return;
    void sendQuery('completion', { node, text }).then((completion) => completion && setKnown({ text, completion }));
  }, [node, text]);
  return known?.text === text && known.completion.words.length > 0 ? known.completion : null;
}

function PauseAtReply({ node, event }: SentCommand): null {
  const entries = useQuery('console', { node })?.entries ?? [];
  const isPlaying = useStore(isRunPlaying);
  const isAnswered = isAnsweredSince(entries, event);
  useEffect(() => {
    if (isAnswered && getState().lessonProgress?.phase !== 'running') pause();
    if (isAnswered || !isPlaying) promptStore.set({ awaited: null });
  }, [isAnswered, isPlaying]);

  return null;
}

async function recallHistory(node: number, step: number): Promise<void> {
  const viewModel = await sendQuery('console', { node });
  const past = (viewModel?.entries ?? []).filter(({ kind }) => kind === 'asked');
  const back = Math.min(past.length, Math.max(0, promptStore.get().back + step));
  promptStore.set({ back, error: '', text: back === 0 ? '' : (past.at(-back)?.lines.join(' ') ?? '') });
}

/** Sends what the prompt holds, as Enter does. */
async function submitPrompt(client: string): Promise<void> {
  const text = promptStore.get().text.trim();
  // A lesson has its own way forward.
  if (text === '') return getState().lessonProgress === null ? stepNarration(1) : undefined;

  writeCommand('');
  await submitCommand(client, text);
}

export async function submitCommand(client: string, text: string): Promise<void> {
  const before = getState();
  if (await sendCommands(client, text)) listenForReply(client, before);
}

/** Extends the text by the common prefix of all completions. A single completion is followed by a space. */
function completedText(text: string, { from, words: [first = '', ...rest] }: CommandCompletion): string {
  let { length } = first;
  for (const word of rest) while (!word.startsWith(first.slice(0, length))) length -= 1;
  return text.slice(0, from) + first.slice(0, length) + (rest.length === 0 && !first.startsWith('/') ? ' ' : '');
}

interface CommandButtonsProps {
  readonly label: string;
  readonly words: readonly string[];
  readonly before?: string;
  readonly after?: string;
}

export function CommandButtons({ label, words, before = '', after = '' }: CommandButtonsProps): ReactElement {
  const choose = (word: string, button: HTMLElement): void => {
    writeCommand(before + word + after);
    (button.closest('.zk-prompt, .zk-console') ?? document).querySelector<HTMLElement>('.zk-input')?.focus();
  };
  return (
    <fieldset className="zk-commands" aria-label={label}>
      {words.map((word) => (
        <button key={word} type="button" translate="no" onClick={(event) => choose(word, event.currentTarget)}>
          {word}
        </button>
      ))}
    </fieldset>
  );
}
