/** Runs lab 7 programs in the sandbox. The web UI needs this because a browser can't start processes. */
import { InputError } from '../../scenario/input-error.ts';
import type { SandboxedCode } from '../sandboxed-code.ts';
import type { JsonObject, StudentProcess, StudentProcessProvider } from '../replicated-log/protocol.ts';
import type { Sandbox } from './sandbox.ts';
import { stripTypes } from '../../programs/sandbox/strip-types.ts';

/** Comment in the starter above its main loop. */
const MAIN_LOOP_MARKER = /^\/\/ -+ the loop$/m;

/**
 * Replaces the starter's main loop by a function that handles one line. It follows the student's code, so line numbers in error messages stay
 * correct.
 */
const LINE_HANDLER_SOURCE = `
let out = []; let server = null;
function act(what, fields = {}) { out.push(JSON.stringify({ do: what, ...fields, stack: act.stacks && new Error().stack })); }
export function hear(e) {
  if (e.event === 'start') act.stacks = e.stacks;
  if (e.event === 'start') server = new Server(e.me, e.servers, e.disk);
  else if (e.event === 'request') server.onRequest(e);
  else if (e.event === 'message') server.onMessage(e.from, e.message);
  else if (e.event === 'timer') server.onTimer(e.name);
  const said = '[' + out.join() + ']';
  out = [];
  return said;
}`;

/** Opens a program. Each start of a server gets new memory. Throws an InputError for an invalid program. */
export function openLogPrograms({ open }: Sandbox, source: string, file: string): StudentProcessProvider {
  const script = stripTypes(source, file);
  const loop = MAIN_LOOP_MARKER.exec(script);
  if (loop === null)
    throw new InputError(
      { file, line: 0, column: 0 },
      "the line `// ---- the loop` is missing. Keep it above the starter's main loop, which the web UI replaces with its own.",
    );
  const program = script.slice(0, loop.index).replace(/^import .* from 'node:fs';$/m, '') + LINE_HANDLER_SOURCE;
  open(program, file).close();
  const codes = new Map<StudentProcess, SandboxedCode>();
  return {
    take: () => {
      const code = open(program, file);
      const process = processOf(code);
      codes.set(process, code);
      return process;
    },
    giveBack: (process) => {
      codes.get(process)?.close();
      codes.delete(process);
    },
  };
}

function processOf(code: SandboxedCode): StudentProcess {
  let lines = 0;
  return {
    ask: (line) => {
      lines += 1;
      try {
        // The line number makes each call unique. Otherwise the sandbox would return the stored result of an earlier, equal call.
        return { actions: JSON.parse(String(code.call('hear', [JSON.parse(line), lines]))) as readonly JsonObject[] };
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        return { protocolError: `threw an error: ${error.message.replace(/`hear` (threw an error: )?/, '')}`, isLate: false };
      }
    },
  };
}
