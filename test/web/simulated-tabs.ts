// Tabs of one browser, without the browser. Each page load gets its own copy of the modules that store work, and all
// share localStorage.

import * as hash from '../../src/base/hash.ts';
import * as version from '../../src/base/version.ts';
import * as courseOrder from '../../src/lab/course.ts';
import * as workFileSchema from '../../src/lab/work-file.ts';
import * as files from '../../src/programs/files.ts';
import * as click from '../../src/scenario/click.ts';
import * as createStore from '../../web/browser/create-store.ts';
import type * as Course from '../../web/store/course.ts';
import courses from '../../web/store/courses.generated.json' with { type: 'json' };
import type * as Scores from '../../web/store/lab-scores.ts';
import type * as Failures from '../../web/store/last-failures.ts';
import type * as Programs from '../../web/store/saved-program.ts';
import type * as Works from '../../web/store/saved-work.ts';
import type * as SiteCourse from '../../web/store/site-course.ts';
import type * as WorkFile from '../../web/store/work-file.ts';
import { moduleLoader } from './module-copies.ts';

type Values = Record<string, string>;

interface StorageEvent {
  readonly key: string;
  readonly oldValue: string | null;
  readonly newValue: string | null;
}

export interface SimulatedTab extends Readonly<
  typeof Programs & typeof Works & typeof Course & typeof SiteCourse & typeof Scores & typeof Failures & typeof WorkFile
> {
  /** Its sessionStorage, which a reloaded or duplicated tab starts with. */
  readonly session: Values;
  /** A tab in the background may hear of other tabs' writes late. */
  readonly receiveEvents: () => void;
}

export interface SimulatedBrowser {
  readonly stored: Values;
  isFull: boolean;
  readonly openTab: (session?: Values) => SimulatedTab;
}

const STATELESS: Readonly<Record<string, object>> = {
  'src/lab/work-file.ts': workFileSchema,
  'src/base/hash.ts': hash,
  'src/base/version.ts': version,
  'src/programs/files.ts': files,
  'src/scenario/click.ts': click,
  'web/browser/create-store.ts': createStore,
  'web/store/embed.ts': { EMBEDDED: null },
  'src/lab/course.ts': courseOrder,
  'web/store/courses.generated.json': courses,
};

export function simulateBrowser(stored: Values = {}): SimulatedBrowser {
  const inboxes: StorageEvent[][] = [];
  let now = 1_800_000_000_000;
  const clock = class extends Date {
    static override now = (): number => ++now;
  };
  const openTab = (before: Values = {}): SimulatedTab => {
    const session = { ...before };
    const inbox: StorageEvent[] = [];
    inboxes.push(inbox);
    let listener: (event: StorageEvent) => void = () => {};
    const load = moduleLoader(STATELESS, {
      localStorage: storageOf(stored, (event) => {
        if (browser.isFull && event.newValue !== null) throw new DOMException('full', 'QuotaExceededError');
        for (const other of inboxes) if (other !== inbox) other.push(event);
      }),
      sessionStorage: storageOf(session, () => {}),
      addEventListener: (type: string, added: typeof listener) => type === 'storage' && (listener = added),
      removeEventListener: () => {},
      Date: clock,
    });

    const names = [
      'saved-work',
      'saved-draft',
      'saved-program',
      'released-programs',
      'course',
      'site-course',
      'lab-scores',
      'last-failures',
      'work-file',
    ];

    const page = Object.assign({}, ...names.map((name) => load(`web/store/${name}.ts`)));
    page.followStorage(page.keepReplacedDraft);
    page.migrateReleasedPrograms();
    return { ...page, session, receiveEvents: () => inbox.splice(0).forEach(listener) };
  };

  const browser = { stored, isFull: false, openTab };
  return browser;
}

export function storageOf(values: Values, beforeChange: (event: StorageEvent) => void): object {
  const getItem = (key: string): string | null => values[key] ?? null;
  const methods: Record<string | symbol, unknown> = {
    getItem,
    setItem: (key: string, newValue: string) => (
      beforeChange({ key, oldValue: getItem(key), newValue }),
      (values[key] = newValue)
    ),
    removeItem: (key: string) => (beforeChange({ key, oldValue: getItem(key), newValue: null }), delete values[key]),
  };
  return new Proxy(values, { get: (_, name) => methods[name] });
}
