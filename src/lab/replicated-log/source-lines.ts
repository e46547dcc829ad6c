/**
 * Finds the lines of a student's code behind each action. Stack traces are slow, so programs send them only in a run
 * that will be shown.
 */

import type { SourceLine } from '../../programs/program.ts';
import type { StudentProcessProvider } from './protocol.ts';

const START = '{"event":"start",';
const LINES_MAX = 4;
const FRAME_LENGTH_MAX = 500;
const FRAME = /^\s*at (?:(.*?) ?\()?(?:.*[/\\])?([\w.-]+\.\w+):(\d{1,7})(?::\d+)?\)?$/;
/** The starters' one-line functions around `act`. */
const ACTION_FUNCTION = /^(send|persist|timer|stop_?timer|answer|refuse|lead|apply|applied_?snapshot|log)$/i;
const MAIN_LOOP = /^(|main|hear|.*<\w+>)$/;

export function requestStacks({ take, giveBack }: StudentProcessProvider): StudentProcessProvider {
  const releases = new Map<object, () => void>();
  return {
    take: () => {
      const process = take();
      const asking = {
        ask: (line: string) => process.ask(line.startsWith(START) ? `${line.slice(0, -1)},"stacks":true}` : line),
      };
      releases.set(asking, () => giveBack(process));
      return asking;
    },
    giveBack: (asking) => releases.get(asking)?.(),
  };
}

/** Returns the line that made the action, followed by its callers. */
export function parseStack(stack: string): SourceLine[] {
  const frames = stack.split('\n').flatMap((text) => {
    const [, name = '', file, line] = FRAME.exec(text.slice(0, FRAME_LENGTH_MAX)) ?? [];
    return file === undefined ? [] : [{ name, file, line: Number(line) }];
  });

  if (frames[0]?.name === 'act') frames.shift();
  if (ACTION_FUNCTION.test(frames[0]?.name ?? '')) frames.shift();
  while (frames.length > 1 && MAIN_LOOP.test(frames.at(-1)?.name ?? '')) frames.pop();
  return frames.slice(0, LINES_MAX).map(({ file, line }) => ({ file, line }));
}
