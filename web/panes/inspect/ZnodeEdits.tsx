/** Set, Watch, Add a child, and Delete. They go through the prompt, so each is an ordinary request. */
import { useEffect, useRef, type ReactElement } from 'react';
import type { ZnodeState } from '../../../src/view/znodes/znode-facts.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { sendQuery } from '../../run/connection.ts';
import { useQuery } from '../../run/use-query.ts';
import { getState, useStore } from '../../store/store.ts';
import { ZNODE_CARD_TEXT as TEXT } from '../../text/inspect.ts';
import type { EditCommand, ZnodeEdit } from '../../worker/znode.ts';
import { writeCommand } from '../console/commands.ts';
import { ConsolePrompt, submitCommand } from '../console/Prompt.tsx';

export interface StartedEdit extends EditCommand {
  readonly event: number;
  /** A watch changes nothing, and has nothing to fill in, so it's sent at once. */
  readonly isSent: boolean;
}

interface Props {
  readonly path: string;
  /** Undefined if no server has the znode. */
  readonly state: ZnodeState | undefined;
  readonly onStart: (edit: StartedEdit) => void;
}

export function EditButtons({ path, state, onStart }: Props): ReactElement {
  const client = useStore(({ run, consoleNode }) => run?.nodes.find(({ node }) => node === consoleNode)?.name);
  if (client === undefined) return <p className="muted">{TEXT.noClient}</p>;

  const start = async (edit: ZnodeEdit): Promise<void> => {
    const command = await sendQuery('znodeEdit', { path, edit });
    if (command === undefined) return;

    const isSent = edit === 'watch';
    onStart({ ...command, event: getState().cursor.event, isSent });
    if (command.text === null) return;

    // The prompt may hold a command that the user is still typing.
    if (isSent) await submitCommand(client, command.text);
    else writeCommand(command.text);
  };

  // An ephemeral znode can't have children.
  const isPossible = { set: true, watch: true, create: state?.owner === null, delete: path !== '/' };
  return (
    <div className="znode-card-edits">
      {(['set', 'watch', 'create', 'delete'] as const).map((edit) => (
        <Button key={edit} isDisabled={state === undefined || !isPossible[edit]} onPress={() => void start(edit)}>
          {TEXT.edits[edit]}
        </Button>
      ))}
    </div>
  );
}

export function EditPrompt({ edit }: { readonly edit: StartedEdit }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (edit.isSent) return;

    const field = box.current?.querySelector<HTMLTextAreaElement>('.zk-input');
    // What the user types belongs inside a closing quote.
    const caret = edit.text?.replace(/['"]$/, '').length ?? 0;
    field?.focus();
    field?.setSelectionRange(caret, caret);
  }, [edit]);

  // A success shows in the card itself, but a refusal would go unnoticed.
  const entries = useQuery('console', { node: useStore((state) => state.consoleNode) })?.entries;
  const reply = entries?.findLast(
    ({ kind, event }) => (kind === 'failed' || kind === 'answered') && event > edit.event,
  );
  const isRemarkCurrent = reply === undefined || (edit.isSent && reply.kind === 'answered');
  return (
    <div className="znode-card-prompt" ref={box}>
      <output>
        {isRemarkCurrent && edit.remark !== null && TEXT.remarks[edit.remark]}
        {reply?.kind === 'failed' && <span className="error">{reply.lines.join(' ')}</span>}
      </output>
      {edit.text !== null && <ConsolePrompt canChooseClient />}
    </div>
  );
}
