/**
 * Short examples of the keys, verbs, and operations of a scenario, for error messages and completion. Tests paste each
 * one and parse it.
 */

import { isVerb, VERBS_BY_NAME, type VerbName } from '../actions/catalog.ts';
import type { YamlPath } from './yaml-text.ts';

/** Values of the verbs whose own example uses too many options for a first try. */
const VERB_EXAMPLES: Partial<Record<VerbName, string>> = {
  start: 's1',
  kill: 'leader',
  'power-loss': 's1',
  pause: 'leader',
  resume: 'all',
  stall: '{ server: s1, thread: SyncThread, for: 200ms }',
  unstall: '{ server: s1, thread: SyncThread }',
  partition: '[[leader]]',
  'lose-reply': '{ client: alice, op: create }',
  'lose-request': '{ client: alice, op: create }',
  isolate: 'leader',
  mend: 's1 <> s2',
  break: 's1 - s2',
  disk: '{ server: s1, slow: 100 }',
  link: '{ from: s1, to: s2, latency: 50ms, loss: 30% }',
  drop: '{ type: PROPOSAL, to: s1 }',
  hold: '{ type: COMMIT, to: s1 }',
  release: '{ type: COMMIT, to: s1 }',
  deliver: '{ type: COMMIT, to: s1 }',
  duplicate: '{ type: NOTIFICATION, to: s1 }',
  delay: '{ type: ACK, by: 200ms }',
  wait: '2s',
  until: 'leader elected',
  check: 'same tree on all',
  pick: 'leader',
  move: '{ client: alice, to: s1 }',
  disconnect: 'alice',
  open: 'alice',
  add: 'joiner',
  restart: 's1',
  workload: '{ clients: alice, do: get /, rate: 10/s }',
  say: 'The leader is down',
};

/** Values by dotted path, without list indexes. `[]` stands for one entry of a list, and `*` for any key. */
const KEY_EXAMPLES: Readonly<Record<string, string>> = {
  name: 'My scenario',
  about: 'The leader crashes after one write.',
  seed: '7',
  seeds: '1..20',
  show: '[elections]',
  preset: '3.8.0',
  mutations: '[ack-before-fsync]',
  check: '[I-SYNC]',
  code: '{}',
  studentFile: '../lock.ts',
  liveWithin: '2min',
  until: '30s',
  stagger: '1s',
  mark: '{ event: 100, says: Two clients hold the lock }',
  traceHash: '0123456789abcdef',
  traceVersion: '0.1.0',
  outages: 'usual',
  problem: 'winners',
  'problem.down': 's1',
  ensemble: '{ servers: 3 }',
  'ensemble.servers': '3',
  'ensemble.observers': '1',
  'ensemble.tickTime': '2s',
  'ensemble.initLimit': '10',
  'ensemble.syncLimit': '5',
  network: '{ latency: 1ms..5ms, loss: 1% }',
  sites: '{ east: [s1, s2], west: [s3] }',
  hardware: '{ bandwidth: 1Gbit/s, data: 2GB }',
  program: '{ app.js: "export function worker(zk) {}" }',
  options: '{ retries: 3 }',
  clients: '[alice, bob]',
  'clients[].name': 'carol',
  'clients[].program': '{ app.js: "export function worker(zk) {}" }',
  'clients[].timeout': '10s',
  'clients[].registers': '/online/$client',
  'clients[].count': '3',
  'clients[].servers': '[s1]',
  script: '[until: all serving, kill: leader]',
  'script[]': 'kill: leader',
  'script[].as': 'old',
  'script[].for': '10s',
  'script[].size': '1KB',
  'script[].repeat': '3',
  'script[].do': '[wait: 1s]',
  'script[].measure': 'recovery',
  'script[].expect': 'ok',
  lagging: 'true',
  schedule: '[kill: s1]',
  'schedule[]': 'kill: s1',
  clicks: '[{ at: 2s, kill: s1 }]',
  'clicks[]': '{ at: 2s, kill: s1 }',
  beats: '[say: Three servers start.]',
  'beats[]': '{ say: Three servers elect a leader., until: leader elected }',
  'beats[].as': '{ old: leader }',
  'beats[].show': '[leader]',
  'beats[].do': '{ kill: leader }',
  'beats[].setup': '{ kill: leader }',
  'beats[].panes': '[znodes, console]',
  'beats[].pitfall': 'pitfalls/no-watch-after-nonode',
  'beats[].allow': '[kill, start]',
  'beats[].until': 'leader elected',
  'beats[].goal': 'no leader',
  'beats[].par': '2',
  'beats[].survive': '{ It survives a crash: { do: { kill: leader }, goal: leader elected, why: No quorum is left. } }',
  'beats[].wrong': '{ Only wait: { wait: 1s } }',
  'beats[].right': '{ Kill them all: { kill: all } }',
  'beats[].answers': '{ Yes: leader is s1, No: otherwise }',
  begin: 'all serving',
  ask: 'Can a committed write be lost?',
  answer: 'Only if a quorum loses its disks.',
  watch: '[{ for: The leader, when: leader elected, saw: It was elected }]',
  'watch[]': '{ for: The leader, when: leader elected, saw: It was elected }',
  'watch[].when': 'leader elected',
  try: '{ Kill the leader: { kill: leader } }',
  'try.*': '{ kill: leader }',
  next: '[failures/leader-crash]',
  explore: '{ crashes: 1, restarts: 1 }',
  always: '[all serving]',
  'always[]': 'all serving',
  eventually: '[same tree on all]',
  'eventually[]': 'same tree on all',
  expect: '[same tree on all, holds: I-LOSS]',
  'expect[]': 'same tree on all',
  'expect[].violates': 'I-LOSS',
  'expect[].holds': 'I-LOSS',
  'expect[].trace': '{ note: committed }',
  'expect[].times': '2+',
};

export const OPERATION_EXAMPLES: readonly string[] = [
  'create /app hello',
  'get /app',
  'set /app goodbye',
  'delete /app',
  'ls /',
  'stat /app',
  'sync /',
];

export interface NodeNames {
  readonly servers: readonly string[];
  readonly clients: readonly string[];
}

/** Path relative to the script line that contains it; null outside of lines. */
export function pathWithinLine([section, first, second, ...rest]: YamlPath): YamlPath | null {
  const behind = (path: YamlPath): YamlPath => (typeof path[0] === 'number' ? path.slice(1) : path);
  const own = second === undefined ? [] : [second, ...rest];
  if (first === undefined) return null;
  if (section === 'script' && second === 'do' && rest.length > 0) return pathWithinLine(['script', 0, ...behind(rest)]);
  if (section === 'script' || section === 'clicks' || section === 'schedule') return own;
  if (section === 'try') return behind(own);
  return section === 'beats' && (second === 'do' || second === 'setup') ? behind(rest) : null;
}

/**
 * Returns a valid value for the path as YAML, using the scenario's own servers and clients. Null if there's no example
 * for exactly this path.
 */
export function exampleForPath(path: YamlPath, names: NodeNames): string | null {
  const example = genericExample(path);
  if (example === null || (path[0] === 'clients' && path.length === 1)) return example;
  return withOwnNames(example, names);
}

/** Returns a short value for the verb, and then the one with every key if there is one. */
export function listVerbExamples(verb: VerbName, names: NodeNames): string[] {
  const definition = VERBS_BY_NAME[verb];
  const short = exampleForPath(['script', 0, verb], names) ?? [];
  const full =
    'example' in definition && definition.valueShape.is === 'map'
      ? withOwnNames(String(definition.example), names)
      : [];
  return [...new Set([short, full].flat())];
}

function withOwnNames(example: string, { servers, clients }: NodeNames): string {
  return example.replace(/\bs([1-3])\b|\balice\b/g, (name, digit: string | undefined) =>
    digit === undefined ? (clients[0] ?? name) : (servers[Number(digit) - 1] ?? 'follower'),
  );
}

function genericExample(path: YamlPath): string | null {
  const [verb, ...rest] = pathWithinLine(path) ?? [];
  if (typeof verb === 'string' && isVerb(verb) && rest.length === 0) {
    const definition = VERBS_BY_NAME[verb];
    return VERB_EXAMPLES[verb] ?? ('example' in definition ? String(definition.example) : null);
  }

  if (path[0] === 'script' && path[2] === 'do' && path.length > 3) {
    return genericExample(['script', 0, ...(pathWithinLine(path) ?? [])]);
  }

  const dotted = path
    .map((part, i) => (typeof part === 'number' ? '[]' : i === 0 ? part : path[0] === 'try' ? '.*' : `.${part}`))
    .join('');
  return Object.hasOwn(KEY_EXAMPLES, dotted) ? (KEY_EXAMPLES[dotted] ?? null) : null;
}
