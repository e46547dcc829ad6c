/** Edits a scenario's text to change the size of its ensemble, or to add clients. */

import { isMap, isSeq, stringify, visit, type Document } from 'yaml';
import { withClientName } from '../zookeeper/client/workload.ts';
import { isDemonstration } from './demonstration.ts';
import { parseDraft } from './yaml-text.ts';

/** Keys that depend on the events of the run with the old size. */
const SIZE_DEPENDENT_KEYS = ['watch', 'beats', 'mark', 'clicks'];
/** Keys that describe the run. A user's own scenario keeps them, because the user wrote them. */
const PROSE_KEYS = ['about', 'ask', 'answer'];
/**
 * Keys that a user's own scenario keeps, because its verdict depends on them. A built-in scenario's are written for its
 * one run.
 */
const VERDICT_KEYS = ['expect', 'schedule', 'explore'];
/** Long enough for a server to connect to the earlier ones before the next starts, so their attempts don't collide. */
const STAGGER = '3ms';

interface ResizeOptions {
  /** Whether the servers should start one after the other. */
  readonly isStaggered?: boolean;
  /** Whether the text may be the user's work, and not an unchanged built-in scenario. */
  readonly isOwn?: boolean;
}

/**
 * Keeps the settings, clients, and script, unless they name a server that no longer exists. In that case, and for text
 * that isn't a scenario, a simple example replaces it.
 */
export function resizeEnsemble(
  text: string,
  oldNames: readonly string[],
  voters: number,
  observers: number,
  { isStaggered = false, isOwn = false }: ResizeOptions = {},
): { readonly text: string; readonly isReplaced: boolean } {
  const document = parseDraft(text);
  if (document.errors.length === 0 && isMap(document.contents)) {
    // Starting in the middle of a run only makes sense if that skips its setup, or if it has no end to lead up to.
    if (!text.includes('workload:') && !isDemonstration(document.toJS())) document.delete('begin');
    for (const key of SIZE_DEPENDENT_KEYS) document.delete(key);
    if (!isOwn) for (const key of [...PROSE_KEYS, ...VERDICT_KEYS]) document.delete(key);
    if (!isMap(document.get('ensemble'))) document.set('ensemble', document.createNode({}));
    document.setIn(['ensemble', 'servers'], String(voters));
    if (observers > 0) document.setIn(['ensemble', 'observers'], String(observers));
    else document.deleteIn(['ensemble', 'observers']);
    if (!isStaggered) document.delete('stagger');
    else if (!document.has('stagger')) document.set('stagger', STAGGER);
    const names = Array.from({ length: voters + observers }, (_, i) => `s${i + 1}`);
    const lists = serverLists(document, oldNames);
    for (const { path } of lists) document.deleteIn(path);
    const settings = document.clone();
    for (const key of PROSE_KEYS) settings.delete(key);
    const words = new Set(JSON.stringify(settings.toJS()).split(/[^\w-]+/));
    for (const { path, listed } of lists) {
      const kept = names.filter((name) => listed.includes(name) || !oldNames.includes(name));
      if (kept.length > 0) document.setIn(path, document.createNode(kept, { flow: true }));
    }

    const isGone = (name: string): boolean => words.has(name) && !names.includes(name);
    // A script that adds a server would find its name taken.
    const isTaken = (name: string): boolean => words.has(name) && !oldNames.includes(name);

    // A new server would be in no site.
    const lacksSite = document.has('sites') && names.some((name) => !oldNames.includes(name));
    if (!lacksSite && !oldNames.some(isGone) && !names.some(isTaken)) {
      return { text: writeDraft(document), isReplaced: false };
    }
  }

  const ensemble = { servers: voters, ...(observers > 0 && { observers }) };
  const script = [{ until: 'all serving' }, { alice: 'create /greeting hello' }];
  const name = voters === 1 ? 'One server' : `${voters} servers`;
  const example = { name, ensemble, ...(isStaggered && { stagger: STAGGER }), clients: ['alice', 'bob'], script };
  return { text: stringify(example), isReplaced: true };
}

/** Scenarios have spaces inside braces, but not inside brackets. The library has one setting for both. */
function writeDraft(document: Document): string {
  const text = document.toString({ lineWidth: 0 });
  const padding = new Set<number>();
  visit(parseDraft(text), {
    Seq(_, { range }) {
      const [from = 0, to = 0] = range ?? [];
      if (/^\[ .* \]$/.test(text.slice(from, to))) padding.add(from + 1).add(to - 2);
    },
  });

  return text.replaceAll(' ', (space, offset: number) => (padding.has(offset) ? '' : space));
}

/** Finds the clients that can choose among several servers. They learn of the new ones, and forget those that are gone. */
function serverLists(
  document: Document,
  servers: readonly string[],
): { path: (string | number)[]; listed: string[] }[] {
  const clients = document.get('clients');
  return (isSeq(clients) ? clients.items : []).flatMap((client, i) => {
    const list = isMap(client) ? client.get('servers') : null;
    const listed = isSeq(list) ? list.toJSON().map(String) : [];
    return listed.length > 1 && listed.every((name) => servers.includes(name))
      ? [{ path: ['clients', i, 'servers'], listed }]
      : [];
  });
}

const SPARE_NAMES = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'grace', 'heidi', 'ivan', 'judy'];
const SPARES_ADDED = 4;

/** Declares more clients, which stay down until a line starts them. `taken` lists the names of the servers and clients. */
export function addSpareClients(text: string, taken: readonly string[]): string {
  const document = parseDraft(text);
  const numbered = Array.from({ length: taken.length + SPARES_ADDED }, (_, i) => `client${i + 1}`);
  const names = [...SPARE_NAMES, ...numbered].filter((name) => !taken.includes(name)).slice(0, SPARES_ADDED);
  if (!isSeq(document.get('clients'))) document.set('clients', document.createNode([]));

  const registers = findGroupPath(document);
  const settings = { ...(registers !== undefined && { registers }), start: 'none' };
  for (const name of names) document.addIn(['clients'], document.createNode({ name, ...settings }, { flow: true }));
  return writeDraft(document);
}

/** Returns the path at which the last client that registers does so under its own name, so that new clients can join it. */
function findGroupPath(document: Document): string | undefined {
  const clients = document.get('clients');
  const paths = (isSeq(clients) ? clients.items : []).map((client) =>
    isMap(client) ? client.get('registers') : undefined,
  );
  return paths.filter((path) => typeof path === 'string').findLast((path) => withClientName(path, '') !== path);
}
