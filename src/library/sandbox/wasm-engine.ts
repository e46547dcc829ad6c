/**
 * The QuickJS instance that runs this thread's programs. Nothing says when a run is over, so programs are never freed
 * one by one. Instead, `reset` restores the instance's initial memory, and the programs that are still needed are
 * rebuilt from their inputs. That also repairs it after a trap.
 */

import variant from '@jitl/quickjs-singlefile-mjs-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSRuntime,
  type QuickJSWASMModule,
} from 'quickjs-emscripten-core';
import { assert } from '../../base/assert.ts';
import { addFuel } from './fuel.ts';
import { QuickJsInternals } from './quickjs-internals.ts';

/**
 * Memory for the programs' own data. QuickJS's own limit ignores the size of allocations in this build, so the
 * instance's memory is capped instead.
 */
export const MEMORY_MB = 64;
/** Memory for one program's built-in objects and code. */
const BYTES_PER_PROGRAM = 256 * 1024;
const PAGE_BYTES = 65_536;
const PAGES = { initial: 256, maximum: 32_768 } as const;
/** About a second of computing. */
const FUEL = 300_000_000;

/** A snapshot of a larger heap would cost a hunt too much memory. */
const SNAPSHOT_HEAP_BYTES_MAX = 16 * 1024 * 1024;

/** The engine's state between two calls. */
interface EngineSnapshot {
  readonly memory: Uint8Array;
  readonly runtimes: number;
  /** The entries of each of the wrapper's tables. */
  readonly callbacks: readonly (readonly (readonly [unknown, unknown])[])[];
}

export class Engine {
  /** Counts the resets. A runtime from an earlier generation must not be used. */
  generation = 0;
  /** Number of runtimes in this generation. */
  runtimes = 0;
  /** A program can catch the error, so the host has to remember it. */
  isOutOfMemory = false;
  /** Stays set if a watchdog interrupts the engine, which leaves its memory in an unknown state until the next reset. */
  isEntered = false;
  readonly internals: QuickJsInternals;
  readonly #quickJs: QuickJSWASMModule;
  readonly #memory: WebAssembly.Memory;
  readonly #fuel: WebAssembly.Global;
  readonly #stack: WebAssembly.Global;
  readonly #stackTop: number;
  readonly #initial: EngineSnapshot;

  constructor(
    quickJs: QuickJSWASMModule,
    memory: WebAssembly.Memory,
    { fuel, stack }: WebAssembly.Exports,
    internals: QuickJsInternals,
  ) {
    assert(
      fuel instanceof WebAssembly.Global && stack instanceof WebAssembly.Global,
      'the interpreter was loaded with fuel',
    );

    this.internals = internals;
    this.#quickJs = quickJs;
    this.#memory = memory;
    this.#fuel = fuel;
    this.#stack = stack;
    this.#stackTop = Number(stack.value);

    // The static data and the stack come first. Above them, the heap is still empty.
    this.#initial = {
      memory: new Uint8Array(memory.buffer).slice(0, this.#stackTop + PAGE_BYTES),
      runtimes: 0,
      callbacks: [],
    };

    const grow = memory.grow.bind(memory);
    memory.grow = (pages: number) => {
      const limit = this.#initial.memory.length + MEMORY_MB * 1024 * 1024 + this.runtimes * BYTES_PER_PROGRAM;
      // Emscripten first asks for more than it needs, and then for less.
      this.isOutOfMemory = memory.buffer.byteLength + pages * PAGE_BYTES > limit;
      if (this.isOutOfMemory) throw new RangeError('out of memory');
      return grow(pages);
    };
  }

  get isOutOfFuel(): boolean {
    return Number(this.#fuel.value) < 0;
  }

  /** Since the last `refuel`. */
  get fuelBurned(): number {
    return FUEL - Number(this.#fuel.value);
  }

  refuel(): void {
    this.#fuel.value = FUEL;
  }

  /** Runs the host's side of a call from the program, during which a trap would be caught in the wrong place. */
  withoutBurningFuel<T>(work: () => T): T {
    const left = Number(this.#fuel.value);
    this.refuel();
    try {
      return work();
    } finally {
      this.#fuel.value = left;
    }
  }

  /** Runs work that changes the engine's memory. If it doesn't return, `isEntered` stays set. */
  enter<T>(work: () => T): T {
    this.isEntered = true;
    const result = work();
    this.isEntered = false;
    return result;
  }

  newRuntime(): QuickJSRuntime {
    this.runtimes += 1;
    return this.#quickJs.newRuntime();
  }

  reset({ memory, runtimes, callbacks }: EngineSnapshot = this.#initial): void {
    this.isEntered = true;
    new Uint8Array(this.#memory.buffer).set(memory);
    this.#stack.value = this.#stackTop;
    this.generation += 1;
    this.runtimes = runtimes;
    this.isOutOfMemory = false;

    for (const [i, table] of this.#callbackTables().entries()) {
      table.clear();
      for (const [key, value] of callbacks[i] ?? []) table.set(key, value);
    }

    this.isEntered = false;
  }

  /** Resets the engine, and returns its state after `work`; null if that's too large, or `work` reset it again. */
  snapshotAfter(work: () => void): EngineSnapshot | null {
    const heapStart = this.#initial.memory.length;
    this.reset();
    new Uint8Array(this.#memory.buffer).fill(0, heapStart);
    const { generation } = this;
    work();

    // The allocator keeps a header behind its last block, so only unused memory follows the last word that isn't zero.
    const words = new Uint32Array(this.#memory.buffer);
    let end = words.length;
    while (4 * end > heapStart && words[end - 1] === 0) end -= 1;
    if (generation !== this.generation || 4 * end - heapStart > SNAPSHOT_HEAP_BYTES_MAX) return null;

    return {
      memory: new Uint8Array(this.#memory.buffer).slice(0, 4 * end),
      runtimes: this.runtimes,
      callbacks: this.#callbackTables().map((table) => [...table]),
    };
  }

  /** The wrapper keeps each runtime's callbacks in these until the runtime is freed. */
  #callbackTables(): Map<unknown, unknown>[] {
    return Object.values(Reflect.get(this.#quickJs, 'callbacks') as object).filter((each) => each instanceof Map);
  }
}

export async function loadEngine(): Promise<Engine> {
  const wasmMemory = new WebAssembly.Memory(PAGES);
  const internals = new QuickJsInternals(wasmMemory);
  const { instantiate } = WebAssembly;
  let exports: WebAssembly.Exports = {};

  // The package embeds its binary, and hands it only to this function. Other modules that load meanwhile pass through.
  Reflect.set(WebAssembly, 'instantiate', async (bytes: Uint8Array<ArrayBuffer>, imports: WebAssembly.Imports = {}) => {
    const own = Object.values(imports).find((each) => Object.values(each).includes(wasmMemory));
    if (own === undefined) return instantiate(bytes, imports);

    internals.replaceClock(own);
    const made = await instantiate(addFuel(bytes), imports);
    ({ exports } = made.instance);
    return made;
  });

  try {
    const quickJs = await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory }));
    internals.addTracker(exports);
    return new Engine(quickJs, wasmMemory, exports, internals);
  } finally {
    WebAssembly.instantiate = instantiate;
  }
}
