/** Runs clients' programs in QuickJS. They have no access to the real clock, the network, the disk, or the page. */

import type { Interpreter, ProgramOwner, ProgramPast, RunningProgram } from '../../programs/interpreter.ts';
import type { ClientProgram, ProgramFiles, ProgramOutput, SourceLine } from '../../programs/program.ts';
import { InputError } from '../../scenario/input-error.ts';
import { compileProgram, type CompiledProgram } from './compile.ts';
import { SandboxedProgram } from './sandboxed-program.ts';
import { loadEngine, type Engine } from './wasm-engine.ts';

/** Runtimes of ended processes and earlier runs that may pile up before the engine is reset. */
const SPARE_RUNTIMES = 100;
const CACHED_PROGRAMS_MAX = 50;

interface LoadedProgram {
  readonly code: CompiledProgram;
  readonly exports: readonly string[];
}

export async function loadInterpreter(): Promise<Interpreter> {
  return new QuickJsInterpreter(await loadEngine());
}

class QuickJsInterpreter implements Interpreter {
  readonly #engine: Engine;
  readonly #loaded = new Map<string, LoadedProgram>();
  /** The runs that have started programs since the last reset. */
  readonly #owners = new Set<ProgramOwner>();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  listExports(files: ProgramFiles): readonly string[] {
    return this.#load(files).exports;
  }

  listAssertions(files: ProgramFiles): readonly SourceLine[] {
    return this.#load(files).code.assertions;
  }

  start(program: ClientProgram, owner: ProgramOwner): RunningProgram {
    const engine = this.#engine;
    const { code } = this.#load(program.files);
    if (engine.isEntered || engine.runtimes > SPARE_RUNTIMES + 2 * owner.processes) this.#reset();
    this.#owners.add(owner);
    return this.#drive(new SandboxedProgram(engine, code, program), owner);
  }

  snapshot(pasts: readonly ProgramPast[], owner: ProgramOwner): (() => RunningProgram[]) | null {
    const engine = this.#engine;
    const programs = pasts.map(({ program, inputs }) => ({
      sandboxed: new SandboxedProgram(engine, this.#load(program.files).code, program),
      inputs,
    }));

    const snapshot = engine.snapshotAfter(() => {
      this.#owners.clear();
      this.#owners.add(owner);
      const replays = programs.map(({ sandboxed, inputs }) => ({ run: this.#drive(sandboxed, owner), inputs }));
      for (const { run, inputs } of replays) for (const input of inputs) run(input);
    });
    if (snapshot === null) return null;

    const restorers = programs.map(({ sandboxed }) => sandboxed.snapshot());
    return () => {
      engine.reset(snapshot);
      this.#owners.clear();
      this.#owners.add(owner);
      for (const restore of restorers) restore();
      return programs.map(({ sandboxed }) => this.#drive(sandboxed, owner));
    };
  }

  /** The result works until the engine's next reset. */
  #drive(sandboxed: SandboxedProgram, owner: ProgramOwner): RunningProgram {
    const engine = this.#engine;
    const { generation } = engine;
    let failure: ProgramOutput | null = null;
    return ({ event, ...view }) => {
      if (engine.isEntered) this.#reset();
      if (generation !== engine.generation) return failure;

      const output = engine.enter(() => sandboxed.run(view, sandboxed.host.toGuestEvent(event)));
      if (sandboxed.exceeded === null) return output;

      // Other runs or ended processes may hold the memory, so the program gets another try without them.
      const isCrowded = this.#owners.size > 1 || engine.runtimes > owner.processes;
      failure = engine.isOutOfMemory && isCrowded ? null : output;
      this.#reset();
      return failure;
    };
  }

  #reset(): void {
    this.#engine.reset();
    this.#owners.clear();
  }

  #load(files: ProgramFiles): LoadedProgram {
    const key = JSON.stringify(files);
    const loaded = this.#loaded.get(key) ?? this.#evaluate(files);
    if (this.#loaded.size >= CACHED_PROGRAMS_MAX) this.#loaded.clear();
    this.#loaded.set(key, loaded);
    return loaded;
  }

  /** Runs the files' top-level code once, so that its errors are reported before the run. */
  #evaluate(files: ProgramFiles): LoadedProgram {
    const code = compileProgram(files);
    const sandboxed = new SandboxedProgram(this.#engine, code, { files, entry: '', options: {} });
    this.#reset();
    const failure = sandboxed
      .run({ nowMs: 0 }, { type: 'load', main: code.main })
      .commands.find((command) => command.type === 'fail');
    this.#reset();
    const { exports } = sandboxed.host;
    if (failure === undefined && exports !== null) return { code, exports };

    const place = { file: code.main, line: 0, column: 1, ...failure?.place };
    if (failure === undefined) {
      throw new InputError(
        place,
        'its top-level code awaits a timer, or something that never happens. Move that into an exported function',
      );
    }

    throw new InputError(place, failure.kind === 'limit' ? `its top-level code ${failure.message}.` : failure.message);
  }
}
