// The runs that the page's properties are tested on, and what a user can do with each.

import { VERSION } from '../../../src/base/version.ts';
import { listBuiltInScenarios } from '../../../src/cli/io/scenario-input.ts';
import { writeFragmentSync } from '../../../src/scenario/share/fragment.ts';
import { startPage, type PageOptions, type VirtualPage } from './virtual-page.ts';

/** A command returns without waiting for the page. */
type Command = (page: VirtualPage) => unknown;

const act = (verb: string, value: unknown) => (page: VirtualPage) => void page.performLine(verb, value);

/** While a run plays, a command's time rightly matters, so these pause again as soon as they're done. */
const thenPause = (command: Command) => (page: VirtualPage) => void [command(page), page.enqueuePaused(() => {})];

const MOVES = {
  next: (page) => page.stepNarration(1),
  previous: (page) => page.stepNarration(-1),
  right: (page) => page.step(1),
  left: (page) => page.step(-1),
  'go to event 700': (page) => page.goTo(700),
  'go to 3 s': (page) => page.goToTime(3e6),
  'open Logs': (page) => page.showPane('logs'),
} satisfies Record<string, Command>;

const CHANGES = {
  'kill s1': act('kill', 's1'),
  'pause s2': act('pause', 's2'),
  'isolate s3': act('isolate', 's3'),
  'clear faults': (page) => void page.clearFaults(),
  undo: (page) => page.undo(),
  redo: (page) => page.redo(),
  'release 3.8.0': (page) => page.changeRelease('3.8.0'),
  'seed 7': thenPause((page) => page.changeSeed('7')),
  'first branch': (page) => page.chooseBranch(0),
  'delete the second branch': (page) => page.deleteBranch(1),
} satisfies Record<string, Command>;

const BUGS = {
  fix: (page) => page.setBugsEnabled(false),
  bug: (page) => page.setBugsEnabled(true),
  'go to the violation': (page) => void page.showViolation(),
} satisfies Record<string, Command>;

const TRAFFIC = {
  'add a client': (page) => void page.addClient(),
  'lock traffic': (page) => void page.setTraffic({ rate: 1, kind: 'lock' }),
  chaos: thenPause((page) => page.setChaosEnabled(true)),
} satisfies Record<string, Command>;

const LESSON = {
  forward: thenPause((page) => page.stepSlide(1)),
  'three times forward': thenPause((page) => [1, 2, 3].forEach(() => page.stepSlide(1))),
  back: thenPause((page) => page.stepSlide(-1)),
  'kill s3 by hand': thenPause(act('kill', 's3')),
  'start the step again': thenPause((page) => page.enqueue(page.returnToBeat)),
} satisfies Record<string, Command>;

export const script = (value: string, wait = '100ms'): string => `name: Mine
clients: [alice]
script:
  - until: all serving
  - alice: create /a 1
  - wait: ${wait}
  - alice: set /a 2
  - wait: 100ms
  - check: /a = ${value} on leader
`;

const SAVES = {
  'save a failing file': (page) => save(page, script('3')),
  'save a passing file': (page) => save(page, script('2', '300ms')),
} satisfies Record<string, Command>;

const EDITS = {
  'rerun an edit': (page) => void page.rerunScenario({ text: script('3'), before: script('2'), cause: 'look' }),
} satisfies Record<string, Command>;

export const COMMANDS: Readonly<Record<string, Command>> = {
  ...MOVES,
  ...CHANGES,
  ...BUGS,
  ...TRAFFIC,
  ...LESSON,
  ...SAVES,
  ...EDITS,
};

const NO_MOMENT = { choices: {}, clicks: [], event: null, hash: null, marks: [], lesson: null, engine: VERSION };

export const linkTo = (text: string, event: number | null = 0, isOwn = false): string =>
  writeFragmentSync({ ...NO_MOMENT, scenario: { text }, event, isOwn });

const usual = { ...MOVES, ...CHANGES };

export const SUBJECTS = {
  scripts: {
    addresses: [linkTo(script('2'), 420), '#s=failures/leader-crash', '#s=basics/one-write'],
    commands: { ...usual, ...EDITS },
  },
  bugs: {
    addresses: ['#s=bugs/zookeeper-4643', '#s=bugs/zookeeper-2845', '#s=bugs/close-without-a-word'],
    commands: { ...usual, ...BUGS },
  },
  'the live ensemble': {
    addresses: ['#s=basics/live-group', '#s=basics/live-ensemble'],
    commands: { ...usual, ...TRAFFIC },
  },
  applications: { addresses: ['#s=apps/master-failover', '#s=apps/lock'], commands: usual },
  lessons: {
    addresses: listBuiltInScenarios().flatMap((id) =>
      id.startsWith('lessons/') ? [`#s=${id}`, `#s=${id}&step=4`] : [],
    ),
    commands: LESSON,
  },
  'a followed file': { addresses: ['#file'], commands: { ...usual, ...SAVES } },
};

export function fileWith(text: string, revision = '1') {
  return {
    name: 'mine.yaml',
    revision,
    content: { kind: 'run', link: { ...NO_MOMENT, scenario: { text }, isOwn: true } },
  } as const;
}

/** Resolves once the page has heard of the save. */
export async function save(page: VirtualPage, text: string): Promise<void> {
  const server = page.options.server!;
  server.file = fileWith(text, `${server.file.revision}+`);
  while (server.served !== server.file.revision) await page.pass(50);
}

/** Starts a page whose run pauses as soon as it's open. */
export async function startPaused(address: string, options: PageOptions = {}): Promise<VirtualPage> {
  const page = startPage(address, {
    ...(address === '#file' && { server: { file: fileWith(script('2')), served: '' } }),
    ...options,
  });
  await page.pass(0);
  void page.enqueuePaused(() => {});
  return page;
}
