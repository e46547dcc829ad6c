/** One process's program in its own QuickJS runtime, with the limits on what it may compute for one input. */

import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core';
import { formatCount } from '../../base/english.ts';
import type { ClientProgram, ProgramCommand, ProgramOutput, SourceLine } from '../../programs/program.ts';
import { LimitError } from '../client/arguments.ts';
import { resolveImport, type CompiledProgram } from './compile.ts';
import { GUEST_FILE, guestScript } from './guest-scripts.ts';
import { arrayOfUnits, Host } from './host.ts';
import { OVERFLOW } from './missing-features.ts';
import { HELPERS_FILE, PACKAGE_NAME, PACKAGE_SOURCE } from './package-files.ts';
import { MEMORY_MB, type Engine } from './wasm-engine.ts';

/** QuickJS interrupts the code about every ten thousand steps. */
const INTERRUPTS_MAX = 100;
const COMMANDS_MAX = 2000;
const OUTPUT_MB_MAX = 16;
/** With a larger stack, the host's could overflow first. */
const STACK_BYTES = 64 * 1024;
const JOBS_PER_CHECK = 100;
/**
 * Filling memory burns fuel, so the fuel between two collections bounds the garbage. A large heap costs more, and is
 * collected less often.
 */
const COLLECTION_FUEL = { min: 100_000, max: 500_000, perCost: 8 } as const;

const ENDLESS = 'ran for a million steps without waiting for anything. Check for an endless loop';
const BUSY =
  'spent too long in built-in functions without waiting for anything. Check for an endless loop, or a huge array or string';
const FLOOD = `made more than ${formatCount(COMMANDS_MAX)} calls without waiting for anything`;
const OVERSIZED = `sent more than ${OUTPUT_MB_MAX} MB at once`;
const OUT_OF_MEMORY = `ran out of memory. A run's programs share about ${MEMORY_MB} MB`;

/** A program makes most calls from a few places, and every restart and fork repeats them. */
const parsedStacks = new Map<string, readonly SourceLine[]>();
const PARSED_STACKS_MAX = 1000;

interface Guest {
  readonly context: QuickJSContext;
  readonly functions: QuickJSHandle;
  /** Those that have been called, by name. */
  readonly handles: Map<string, QuickJSHandle>;
}

/** A promise that was rejected without a handler. It gets a warning if it still has none when the program next waits. */
interface Rejection {
  readonly reason: QuickJSHandle;
  isHandled: boolean;
  warning: string | null;
}

export class SandboxedProgram {
  host: Host;
  /** The limit that the program exceeded, which may have left the engine unusable; null while there's none. */
  exceeded: { readonly message: string; readonly place: SourceLine | null } | null = null;
  readonly #engine: Engine;
  readonly #code: CompiledProgram;
  #guest: Guest | null = null;
  #commands: ProgramCommand[] = [];
  #interrupts = 0;
  #size = 0;
  #calls = 0;
  #fuelUntilCollection: number = COLLECTION_FUEL.max;
  /** By the promise's address. */
  #rejections = new Map<bigint, Rejection>();
  readonly #newRejections: Rejection[] = [];
  /** The stack trace of the guest's current call. */
  #stack = '';

  constructor(engine: Engine, code: CompiledProgram, program: ClientProgram) {
    this.#engine = engine;
    this.#code = code;
    this.host = new Host(program, { markers: code.markers, current: () => this.#findPlace() }, (action) => {
      this.#commands.push({ ...action, place: this.#findPlace() });
      if (action.type !== 'warn' && action.type !== 'reach' && ++this.#calls > COMMANDS_MAX) {
        this.#exceed(FLOOD, this.#findPlace());
      }
    });
  }

  /**
   * Passes an event to the guest, and runs the program until it waits. A program that exceeds a limit has no other
   * effect.
   */
  run(view: { readonly nowMs: number }, event: object): ProgramOutput {
    const json = JSON.stringify([view, event]);
    this.#commands = [];
    this.#interrupts = 0;
    this.#size = 0;
    this.#calls = 0;
    this.#engine.internals.nowMs = view.nowMs;
    this.#engine.internals.onRejection = this.#onRejection;
    const waitsAt = this.#guarded(() => {
      this.#callGuest('receive', json);
      const { runtime } = this.#openGuest().context;
      while (!this.#mustStop() && runtime.hasPendingJob()) runtime.executePendingJobs(JOBS_PER_CHECK).dispose();
      this.#reportRejections();
      if (this.#mustStop()) return [];

      this.#collectIfDue();
      return this.#readMarkers('endTurn');
    });

    const { exceeded } = this;
    if (exceeded === null) return { commands: this.#commands, waitsAt };

    const place = exceeded.place ?? this.#guarded(() => this.#readMarkers('lastLoop'))[0] ?? null;
    return { commands: [{ type: 'fail', kind: 'limit', message: exceeded.message, place }], waitsAt: [] };
  }

  /** Returns a function that restores what the program has outside the engine's memory. Call both between two runs. */
  snapshot(): () => void {
    const host = this.host.copy();
    const guest = this.#openGuest();
    const handles = new Map(guest.handles);
    const rejections = new Map(this.#rejections);
    const fuelUntilCollection = this.#fuelUntilCollection;
    const stack = this.#stack;

    return () => {
      this.host = host.copy();
      this.exceeded = null;
      this.#guest = { ...guest, handles: new Map(handles) };
      this.#rejections = new Map(rejections);
      this.#newRejections.length = 0;
      this.#fuelUntilCollection = fuelUntilCollection;
      this.#stack = stack;
    };
  }

  readonly #onRejection = (promise: bigint, reason: bigint, isHandled: boolean): void => {
    const known = this.#rejections.get(promise);
    if (!isHandled) {
      const rejection = {
        reason: this.#engine.internals.retain(this.#openGuest().context, reason),
        isHandled,
        warning: null,
      };
      this.#rejections.set(promise, rejection);
      this.#newRejections.push(rejection);
    } else if (known !== undefined) {
      known.isHandled = true;
      this.#rejections.delete(promise);
      if (known.warning !== null) this.host.methods['withdraw']?.(known.warning);
    }
  };

  #reportRejections(): void {
    for (const rejection of this.#newRejections.splice(0)) {
      if (this.#mustStop()) return;
      if (rejection.isHandled) rejection.reason.dispose();
      else rejection.warning = this.#callGuest('warnOfRejection', rejection.reason) || null;
    }
  }

  #collectIfDue(): void {
    const engine = this.#engine;
    this.#fuelUntilCollection -= engine.fuelBurned;
    if (this.#fuelUntilCollection > 0) return;

    engine.refuel();
    engine.internals.collectCycles(this.#openGuest().context);
    const { min, max, perCost } = COLLECTION_FUEL;
    this.#fuelUntilCollection = Math.min(max, Math.max(min, perCost * engine.fuelBurned));
  }

  #guarded(work: () => SourceLine[]): SourceLine[] {
    this.#engine.refuel();
    try {
      return work();
    } catch (error) {
      // Firefox throws an InternalError where the other engines throw a RangeError.
      const isOverflow = ['RangeError', 'InternalError', 'RuntimeError'].includes(
        String(Reflect.get(Object(error), 'name')),
      );
      if (!this.#mustStop() && !isOverflow) throw error;
      this.#exceed(OVERFLOW, null);
      return [];
    }
  }

  #mustStop(): boolean {
    if (this.#engine.isOutOfMemory) this.#exceed(OUT_OF_MEMORY, null);
    else if (this.#engine.isOutOfFuel) this.#exceed(BUSY, null);
    else if (this.#interrupts > INTERRUPTS_MAX) this.#exceed(ENDLESS, null);
    return this.exceeded !== null;
  }

  #exceed(message: string, place: SourceLine | null): void {
    this.exceeded ??= { message, place };
  }

  #openGuest(): Guest {
    if (this.#guest !== null) return this.#guest;
    const { modules } = this.#code;
    const runtime = this.#engine.newRuntime();
    this.#engine.internals.trackRejections(runtime);
    runtime.setMaxStackSize(STACK_BYTES);
    runtime.setInterruptHandler(() => {
      this.#interrupts += 1;
      return this.#mustStop();
    });

    runtime.setModuleLoader(
      (name) =>
        (name === PACKAGE_NAME ? PACKAGE_SOURCE : modules.get(name)) ??
        `throw new TypeError(${JSON.stringify(`can't import "${name}"`)});`,
      (importer, specifier) => resolveImport([...modules.keys()], importer, specifier) ?? specifier,
    );

    const context = runtime.newContext();
    const host = this.#engine.internals.newTextFunction(
      context,
      (call) => this.#engine.withoutBurningFuel(call),
      (json) => JSON.stringify(this.exceeded === null ? this.#serve(json) : {}),
    );

    const toBuffer = context.newFunction('toBuffer', (json) =>
      this.#engine.withoutBurningFuel(() =>
        context.newArrayBuffer(arrayOfUnits(JSON.parse(context.getString(json))).buffer),
      ),
    );

    const setUp = context.unwrapResult(context.evalCode(guestScript(), GUEST_FILE, { type: 'global' }));
    this.#guest = {
      context,
      functions: context.unwrapResult(context.callFunction(setUp, context.undefined, host, toBuffer)),
      handles: new Map(),
    };

    return this.#guest;
  }

  /** Disposes of the argument. */
  #callGuest(name: string, argument: string | QuickJSHandle): string {
    const { context, functions, handles } = this.#openGuest();
    const entry = handles.get(name) ?? context.getProp(functions, name);
    handles.set(name, entry);

    const handle = typeof argument === 'string' ? context.newString(argument) : argument;
    const result = context.callFunction(entry, functions, [handle]);
    const answer =
      result.error === undefined && context.typeof(result.value) === 'string' ? context.getString(result.value) : '';
    if (result.error !== undefined && !this.#mustStop()) {
      this.#exceed('changed a built-in object that its client needs', null);
    }

    result.dispose();
    handle.dispose();
    return answer;
  }

  #readMarkers(name: string): SourceLine[] {
    const numbers = new Set(this.#callGuest(name, '').match(/-?\d+/g));
    return [...numbers].flatMap((marker) => this.#code.markers[Number(marker)] ?? []);
  }

  #serve(json: string): object {
    this.#size += json.length;
    try {
      const [method, args, stack] = JSON.parse(json) as [string, Record<number, unknown>, unknown];
      this.#stack = String(stack);
      if (this.#size > OUTPUT_MB_MAX * 1_000_000) this.#exceed(OVERSIZED, this.#findPlace());
      if (this.exceeded !== null || !Object.hasOwn(this.host.methods, method)) return {};
      return { value: this.host.methods[method]?.(args[0], args[1], args[2], args[3]) };
    } catch (error) {
      const refusal = error instanceof Error ? error.message : String(error);
      if (error instanceof LimitError) {
        this.#exceed(`passed too much data to ${refusal}`, this.#findPlace());
      }
      // Programs catch errors in order to retry, which would hide a call that can never work.
      this.host.methods['fail']?.('exception', `TypeError: ${refusal}`);
      return { refusal };
    }
  }

  /** Returns the innermost line of the program's own files in the current stack trace, or else of Zablab's helpers. */
  #findPlace(): SourceLine | null {
    const lines = parseStack(this.#stack.slice(0, 2000)).filter(({ file }) => this.#code.modules.has(file));
    return lines.find(({ file }) => file !== HELPERS_FILE) ?? lines[0] ?? null;
  }
}

function parseStack(stack: string): readonly SourceLine[] {
  const known = parsedStacks.get(stack);
  if (known !== undefined) return known;

  const frames = [...stack.matchAll(/^ +at (?:[^(\n]*\()?(.+?):(\d+)(?::\d+)?\)?$/gm)];
  const lines = frames.map(([, file = '', line]) => ({ file, line: Number(line) }));
  if (parsedStacks.size >= PARSED_STACKS_MAX) parsedStacks.clear();
  parsedStacks.set(stack, lines);
  return lines;
}
