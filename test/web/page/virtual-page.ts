// The workbench without a browser: its own operations, store, and worker, on a virtual clock.

import { listBuiltInScenarios, readBuiltInScenario } from '../../../src/cli/io/scenario-input.ts';
import type { FollowedFile } from '../../../src/scenario/followed-file.ts';
import * as fragment from '../../../src/scenario/share/fragment.ts';
import { readFragment } from '../../../src/scenario/share/read-fragment.ts';
import { importShared, moduleLoader } from '../module-copies.ts';
import { storageOf } from '../simulated-tabs.ts';
import { PAGE_MODULES, type PageModules } from './page-modules.ts';
import { VirtualClock } from './virtual-clock.ts';

export interface PageOptions {
  /** How long each reply of the worker takes. */
  readonly delayMs?: number;
  readonly reducesMotion?: boolean;
  /** What `zablab page FILE` serves. */
  readonly server?: { file: FollowedFile; served: string };
  /** The tab's storage, if the page is reloaded. */
  readonly session?: Record<string, string>;
  /** The state of the history entry, if the page is reloaded. */
  readonly entry?: unknown;
}

export type VirtualPage = ReturnType<typeof startPage>;

/** Modules that have state or use the browser's globals. */
const COPIED = /^web\/((run|store|browser|panes)\/.*|worker|worker\/(handle-request|post|silence))\.ts$/;

const scenarioTexts = Object.fromEntries(
  listBuiltInScenarios().map((id) => [`scenarios/${id}.yaml`, readBuiltInScenario(id)]),
);
const SHARED = await importShared([...PAGE_MODULES, 'web/worker.ts'], COPIED, {
  'web/run/scenario-files.ts': { scenarioTexts },
  'web/worker/heartbeat.ts': { sendHeartbeats: () => {} },
  'web/worker/assist.ts': {},
  'web/worker/home/handle-actions.ts': {},
});

/** Starts a page as web/workbench.tsx does. Nothing happens until time passes. */
export function startPage(hash: string, options: PageOptions = {}) {
  const clock = new VirtualClock();
  const events = new EventTarget();
  const location = { hash, search: '', href: 'http://localhost/' };
  const session = { ...options.session };
  const worker = { delayMs: options.delayMs ?? 0, unanswered: 0, requests: 0, crash: () => {} };
  const screen = { frames: 0 };

  const shared = {
    ...SHARED,
    'src/scenario/share/fragment.ts': {
      ...fragment,
      writeFragment: clock.instant(fragment.writeFragment),
    },
    'src/scenario/share/read-fragment.ts': { readFragment: clock.instant(readFragment) },
  };

  const history = historyOf(location, options.entry);
  const load = moduleLoader(shared, {
    ...timeGlobals(clock, screen, options),
    location,
    history,
    document: {
      querySelector: () => null,
      getElementById: () => (options.server === undefined ? null : { getAttribute: () => 'scenario' }),
      addEventListener: () => {},
    },
    addEventListener: events.addEventListener.bind(events),
    sessionStorage: storageOf(session, () => {}),
    localStorage: storageOf({}, () => {}),
    fetch: (path: string) => Promise.resolve(serve(options.server!, path)),
    Worker: workerClass(clock, worker),
  });

  const modules: PageModules = Object.assign({}, ...PAGE_MODULES.map(load));

  modules.startWorker(modules.restartWorker);
  modules.saveRunWhenLeaving();
  modules.loadDefaultScenario();
  void modules.openFromAddress();

  return {
    ...modules,
    location,
    history,
    options,
    worker,
    screen,
    pass: (ms: number) => clock.pass(ms),
    /** Lets time pass until the worker is idle and the address is written. */
    settle: async () => {
      await clock.passUntil(() => worker.unanswered === 0 && !modules.isBusy());
      await clock.pass(300);
    },
    /** Returns the tab's storage. */
    leave: () => (events.dispatchEvent(new Event('pagehide')), session),
  };
}

export async function openPage(hash: string, options?: PageOptions): Promise<VirtualPage> {
  const page = startPage(hash, options);
  await page.settle();
  return page;
}

function historyOf(location: { hash: string }, state: unknown = null) {
  return {
    state,
    length: 1,
    replaceState(next: unknown, _title: string, address = location.hash): void {
      this.state = next;
      location.hash = address;
    },
    pushState(next: unknown, title: string, address: string): void {
      this.length += 1;
      this.replaceState(next, title, address);
    },
  };
}

function timeGlobals(clock: VirtualClock, screen: { frames: number }, { reducesMotion = false, session }: PageOptions) {
  return {
    window: { setTimeout: clock.schedule },
    setTimeout: clock.schedule,
    clearTimeout: clock.cancel,
    setInterval: () => 0,
    requestAnimationFrame: (draw: (now: number) => void) => {
      screen.frames += 1;
      return clock.schedule(() => draw(clock.now), 16);
    },
    performance: {
      now: () => clock.now,
      getEntriesByType: () => [{ type: session === undefined ? 'navigate' : 'reload' }],
    },
    matchMedia: () => ({ matches: reducesMotion }),
  };
}

function serve(server: NonNullable<PageOptions['server']>, path: string) {
  const { file } = server;
  server.served = file.revision;
  return { ok: true, status: path.endsWith(`known=${file.revision}`) ? 204 : 200, json: () => Promise.resolve(file) };
}

function workerClass(
  clock: VirtualClock,
  control: { delayMs: number; unanswered: number; requests: number; crash: () => void },
) {
  return class extends EventTarget {
    readonly #self = Object.assign(new EventTarget(), { postMessage: (data: object) => this.#onMessage(data) });
    #freeAt = 0;
    #isDead = false;
    #onReply = () => {};

    constructor() {
      super();
      moduleLoader(SHARED, { self: this.#self })('web/worker.ts');
      control.crash = () => void this.dispatchEvent(Object.assign(new Event('error'), { message: 'out of memory' }));
    }

    postMessage(request: { readonly type: string }): void {
      const message = new MessageEvent('message', { data: structuredClone(request) });
      if (request.type === 'cancel') return void this.#self.dispatchEvent(message);

      control.unanswered += 1;
      control.requests += 1;
      this.#freeAt = Math.max(this.#freeAt, clock.now) + control.delayMs;
      const answer = async () => {
        if (!this.#isDead) {
          await new Promise<void>((resolve) => ((this.#onReply = resolve), this.#self.dispatchEvent(message)));
        }
        control.unanswered -= 1;
      };

      clock.schedule(clock.instant(answer), this.#freeAt - clock.now);
    }

    terminate(): void {
      this.#isDead = true;
    }

    #onMessage(data: object): void {
      this.dispatchEvent(new MessageEvent('message', { data: structuredClone(data) }));
      if ('id' in data) this.#onReply();
    }
  };
}
