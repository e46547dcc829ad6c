// What ZooKeeper's guarantees let two clients see, written without the simulator: writes take effect in one order, each
// client reads from a prefix of it that only grows, `sync` and its own writes bring a client up to date, and a watch
// fires before the client sees the change.

export type Step = { readonly client: string; readonly request: string } | { readonly idle: string };

interface Write {
  readonly path: string;
  readonly value: string;
}

interface ClientState {
  /** Indexes of the steps that it has yet to perform. */
  readonly todo: readonly number[];
  /** Number of writes that it sees. */
  readonly view: number;
  readonly watches: readonly string[];
  readonly sees: readonly string[];
}

/**
 * Every znode starts with the value "0". Each result is written as `client: what it sees, …`, one client after the
 * other.
 */
export function listAllowedResults(steps: readonly Step[]): Set<string> {
  const names = [...new Set(steps.flatMap((step) => ('client' in step ? step.client : [])))].toSorted();
  const ownSteps = (name: string): number[] =>
    steps.flatMap((step, i) => ('client' in step && step.client === name ? i : []));
  const results = new Set<string>();
  const visited = new Set<string>();
  const visit = (log: readonly Write[], clients: readonly ClientState[]): void => {
    const key = JSON.stringify([log, clients]);
    if (visited.has(key)) return;

    visited.add(key);
    if (clients.every(({ todo, view }) => todo.length === 0 && view === log.length)) {
      results.add(clients.map(({ sees }, i) => `${names[i]}: ${sees.join(', ')}`).join('; '));
    }

    for (const [i, client] of clients.entries()) {
      if (client.view < log.length) visit(log, clients.with(i, catchUp(client, log, client.view + 1)));
      const [next] = client.todo;
      if (next === undefined) continue;

      const isHeldBack = (step: Step, at: number): boolean =>
        'idle' in step && at < next && (clients[names.indexOf(step.idle)]?.todo[0] ?? Infinity) < at;
      if (steps.some(isHeldBack)) continue;

      const [newLog, after] = perform((steps[next] as { request: string }).request, log, client);
      visit(newLog, clients.with(i, { ...after, todo: client.todo.slice(1) }));
    }
  };

  visit(
    [],
    names.map((name) => ({ todo: ownSteps(name), view: 0, watches: [], sees: [] })),
  );

  return results;
}

function catchUp(client: ClientState, log: readonly Write[], view: number): ClientState {
  const fired = [...new Set(log.slice(client.view, view).map(({ path }) => path))].filter((path) =>
    client.watches.includes(path),
  );
  const sees = [...client.sees, ...fired.map((path) => `event NodeDataChanged ${path}`)];
  return { ...client, view, sees, watches: client.watches.filter((path) => !fired.includes(path)) };
}

function perform(request: string, log: readonly Write[], client: ClientState): [readonly Write[], ClientState] {
  const [, verb, wanted, watch, path = '', value = ''] = /^(\w+)(?: -v (\d))?( -w)? (\S+) ?(.*)/.exec(request)!;
  const reply = (state: ClientState, text: string): ClientState => ({
    ...state,
    sees: [...state.sees, `${request} → ${text}`],
  });

  const writes = log.slice(0, verb === 'get' ? client.view : log.length).filter((write) => write.path === path);
  if (verb === 'get') {
    const watches = watch === undefined ? client.watches : [...client.watches, path];
    return [log, reply({ ...client, watches }, `"${writes.at(-1)?.value ?? '0'}" (version ${writes.length})`)];
  }

  if (verb === 'sync') return [log, reply(catchUp(client, log, log.length), 'ok')];
  if (wanted !== undefined && Number(wanted) !== writes.length) {
    return [log, reply(catchUp(client, log, log.length), 'BADVERSION')];
  }

  const longer = [...log, { path, value }];
  return [longer, reply(catchUp(client, longer, longer.length), `ok (version ${writes.length + 1})`)];
}
