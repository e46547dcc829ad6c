/** Runs lab 7 programs in the sandbox. The web UI needs this because a browser can't start processes. */

import { stripTypes } from '../../library/sandbox/strip-types.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { JsonObject, StudentProcess, StudentProcessProvider } from '../replicated-log/protocol.ts';
import type { SandboxedCode } from '../sandboxed-code.ts';
import logConsole from './guest/log-console.ts?raw';
import lineHandler from './guest/log-line-handler.ts?raw';
import type { Sandbox } from './sandbox.ts';

/** Comment in the starter above its main loop. */
const MAIN_LOOP_MARKER = /^\/\/ -+ the loop$/m;
const FS_IMPORT = /^import .* from 'node:fs';$/m;

/** Opens a program. Each start of a server gets new memory. Throws an InputError for an invalid program. */
export function openLogPrograms({ open }: Sandbox, source: string, file: string): StudentProcessProvider {
  const script = stripTypes(source, file);
  const loop = MAIN_LOOP_MARKER.exec(script);
  if (loop === null) {
    throw new InputError(
      { file, line: 0, column: 0 },
      "the line `// ---- the loop` is missing. Keep it above the starter's main loop, which the web UI replaces with its own.",
    );
  }

  // The handler follows the student's code, so line numbers in error messages stay correct.
  const program = script.slice(0, loop.index).replace(FS_IMPORT, '') + lineHandler;
  const setup = stripTypes(logConsole, file);
  open(program, file, setup).close();
  checkMainLoop(open, script, file);
  const codes = new Map<StudentProcess, SandboxedCode>();
  return {
    take: () => {
      const code = open(program, file, setup);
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

/** The saved file runs with its own loop, which needs its import and its variables' names. */
function checkMainLoop(open: Sandbox['open'], script: string, file: string): void {
  try {
    open(script.replace(FS_IMPORT, 'const readSync = () => 0;'), file, 'globalThis.Buffer = { alloc() {} };').close();
  } catch (error) {
    if (!(error instanceof InputError) || error.what.startsWith('syntax error')) throw error;
    if (error.what.includes("'readSync' is not defined")) {
      throw new InputError(
        error.place,
        "the main loop needs this line at the top: import { readSync, writeSync } from 'node:fs';",
      );
    }
    // A student's own loop may use parts of Node.js that the sandbox lacks.
  }
}

function processOf(code: SandboxedCode): StudentProcess {
  let lines = 0;
  return {
    ask: (line) => {
      lines += 1;
      try {
        // The line number makes each call unique. Otherwise the sandbox would return the stored result of an earlier,
        // equal call.
        return { actions: JSON.parse(String(code.call('hear', [JSON.parse(line), lines]))) as readonly JsonObject[] };
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        return {
          protocolError: `threw an error: ${error.message.replace(/`hear` (threw an error: )?/, '')}`,
          isLate: false,
        };
      }
    },
  };
}
