// Checks the sentences of an application's Story against the run's own notes. It reads the words, and not the facts
// behind them.

import type { EventNote } from '../../src/actions/note.ts';
import { listTreeChanges } from '../../src/ensemble/txn-view.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { isProcessStep } from '../../src/view/application/story/rows.ts';
import { shortPath } from '../../web/text/application.ts';
import { processStepText } from '../../web/text/process-steps.ts';
import { activeBranch, eventCount, type Session } from '../../web/worker/session.ts';

type Note<Type> = Extract<EventNote, { type: Type }>;

interface Evidence {
  /** The process's own notes up to the step. */
  readonly own: <Type extends EventNote['type']>(type: Type) => Note<Type>[];
  /** The notes of the step's event, and of its process afterward. */
  readonly here: readonly EventNote[];
  readonly later: readonly { readonly afterUs: number; readonly note: EventNote }[];
  /** Every change that a server has applied so far, with its writer's name. */
  readonly changes: readonly {
    kind: string;
    path: string;
    data: unknown;
    session: string;
    by: string | undefined;
    isHere: boolean;
  }[];
  /** The watch events that anyone got for the transaction in the step's event. */
  readonly fired: number;
  readonly client: string;
}

const answerTo = ({ own }: Evidence, op: RegExp, path: string) =>
  own('client-returned').findLast(
    ({ operation }) => op.test(operation.op) && 'path' in operation && shortPath(operation.path!) === path,
  );
const watched = (answer: Note<'client-returned'> | undefined): boolean =>
  JSON.stringify(answer?.operation).includes('"watch":true');
const lastCall = ({ here }: Evidence, peer: string): string =>
  JSON.stringify(here.find((note) => note.type === 'call-ended' && note.peer === peer));

function isOwner({ changes, own, client }: Evidence, path: string, owner: string): boolean {
  const created = changes.findLast((change) => change.kind === 'create' && change.path === path);
  if (!owner.startsWith('its')) return created?.by === owner;
  return (
    created?.by === client &&
    owner.startsWith('its own') === (created.session === own('client-session').at(-1)?.session)
  );
}

const EVENTS: Readonly<Record<string, string>> = {
  created: 'NodeCreated',
  deleted: 'NodeDeleted',
  value: 'NodeDataChanged',
  children: 'NodeChildrenChanged',
};

/** Each sentence has to match at least one pattern, and every match has to be true. `P` stands for the process. */
const CLAIMS: readonly (readonly [RegExp, (evidence: Evidence, ...parts: string[]) => boolean])[] = [
  [
    /^P (create|set|delete)s (?:the ephemeral znode )?([^\s,]+)/g,
    (e, kind, path) => e.changes.some((c) => c.isHere && c.by === e.client && c.kind === kind && c.path === path),
  ],
  [
    /(\/\S+) (?:to|with) “([^”]*)”/g,
    (e, path, data) => e.changes.some((c) => c.isHere && c.path === path && c.data === data),
  ],
  [
    /^P reads( and watches|) (\S+) → “([^”]*)”/g,
    (e, watch, path, data) => {
      const answer = answerTo(e, /getData/, path);
      return answer?.result?.op === 'getData' && answer.result.data === data && watched(answer) === (watch !== '');
    },
  ],
  [
    /But (\S+) has changed since it read “([^”]*)”/g,
    (e, path, data) =>
      JSON.stringify(answerTo(e, /getData/, path)).includes(`"data":"${data}"`) &&
      e.changes.findLast((c) => c.path === path)?.data !== data,
  ],
  [
    /^P lists( and watches|) (\S+) → \[(.*)\]/g,
    (e, watch, path, list) => {
      const answer = answerTo(e, /getChildren/, path)!;
      const children = 'children' in answer.result! ? answer.result.children.map(shortPath) : [];
      const names = list.split(', ').filter((name) => name !== '' && !name.endsWith(' more'));
      const isTrue = ([name, mark]: string[]) =>
        children.includes(name!) && (mark === undefined || isOwner(e, `${path}/${name}`, 'its own'));
      const count = names.length + Number(/(\d+) more/.exec(list)?.[1] ?? 0);
      return (
        count === children.length &&
        names.every((name) => isTrue(name.split(' '))) &&
        watched(answer) === (watch !== '')
      );
    },
  ],
  [
    /^P (watches|finds) (its own|.+(?=’s))(?:’s)? (\S+)$/g,
    (e, verb, owner, path) => isOwner(e, path, owner) && watched(answerTo(e, /exists/, path)) === (verb === 'watches'),
  ],
  [/^P (?:finds no|watches for) (\S+)/g, (e, path) => answerTo(e, /get|exists/, path)?.error === 'NONODE'],
  [/^P finds (\S+) already/g, (e, path) => answerTo(e, /create/, path)?.error === 'NODEEXISTS'],
  [/(\S+) already taken by (.+)/g, isOwner],
  [
    /^P(?: can’t tell .* \(|’s .* fails with )([A-Z]+)/g,
    (e, error) => JSON.stringify(e.own('client-returned').slice(-5)).includes(error),
  ],
  [
    /^P’s watch on (\S+) fires, because (?:the znode was|its) (\w+)/g,
    (e, path, word) => e.own('client-event').findLast((note) => shortPath(note.path) === path)?.event === EVENTS[word],
  ],
  [
    /network loses (the reply|)/g,
    (e, reply) => e.here.some((note) => note.type === 'packet-dropped' && (note.packet === 'REPLY') === (reply !== '')),
  ],
  [
    /request to (\w+) (\S+) succeeds, but/g,
    (e, kind, path) => e.changes.some((c) => c.by === e.client && c.kind === kind && c.path === path),
  ],
  [
    /network delays .* by ([\d.]+) s/g,
    (e, seconds) =>
      !e.later.some(
        ({ afterUs, note }) =>
          note.type === 'client-returned' && note.error === 'OK' && afterUs < Number(seconds) * 0.95e6,
      ),
  ],
  [
    /^P loses its connection/g,
    (e) =>
      e
        .own('client-state')
        .slice(-2)
        .map(({ state }) => state)
        .join() === 'CONNECTED,CONNECTING',
  ],
  [
    /^P (?:re)?connects with (the same|a new) session/g,
    (e, which) =>
      (e.own('client-session').at(-1)!.session === e.own('client-session').at(-2)!.session) === (which === 'the same'),
  ],
  [
    /which still owns (\S+)/g,
    (e, path) => isOwner(e, path, 'its own') && e.changes.findLast((c) => c.path === path)?.kind !== 'delete',
  ],
  [
    /^P (is told that|concludes)/g,
    (e, how) =>
      e.here.some((note) => note.type === 'client-expired' && (note.by === 'server') === (how === 'is told that')),
  ],
  [
    /^P’s (old |)session expires(?:, so ZooKeeper deletes ([^\s.]+))?/g,
    (e, old, path) => {
      const closed = e.here.find((note) => note.type === 'session-closed')!;
      const age = e
        .own('client-session')
        .toReversed()
        .findIndex(({ session }) => session === closed.session);
      return closed.deleted.map(shortPath)[0] === path && (old === '' ? age === 0 : age > 0);
    },
  ],
  [/Nobody is watching/g, (e) => e.fired === 0],
  [/^(\S+) refuses .* call: “(.*)”/g, (e, peer, error) => lastCall(e, peer).includes(error.replace('…', ''))],
  [
    /call to (\S+) gets no answer/g,
    (e, peer) => /TIMEOUT|REFUSED|UNKNOWNPEER/.test(lastCall(e, peer.replace('“”', ''))),
  ],
  [
    /call to (\S+) now succeeds/g,
    (e, peer) =>
      e
        .own('call-ended')
        .filter((note) => note.peer === peer)
        .slice(-2)
        .map(({ outcome }) => 'reply' in outcome)
        .join() === 'false,true',
  ],
  [
    /^P reports “([^”]*)”/g,
    (e, said) =>
      e.here.some(
        (note) =>
          note.type === 'program-reported' &&
          note.values.some((pair) => [said, `role ${said}`].includes(pair.join(' '))),
      ),
  ],
  [/^P (?:failed an assertion|didn't catch)/g, (e) => e.here.some(({ type }) => type === 'program-failed')],
  [/^P wakes up/g, (e) => e.own('acted').at(-1)?.action.type === 'stall'],
];

/** Returns the sentences that are false, or that no pattern covers. */
export function listFalseClaims(session: Session): string[] {
  const { simulation, eventLog } = activeBranch(session);
  const notes = eventsBetween(checkpointsOf(simulation), 1, eventCount(session)).flatMap(
    ({ id, at, node, notes: own }) =>
      own.map((note) => ({ id, at, name: simulation.ensemble.world.nodes[node]?.name, note })),
  );

  const owners = new Map(
    notes.flatMap(({ name, note }) => (note.type === 'client-session' ? [[note.session, name] as const] : [])),
  );
  const applied = notes.flatMap(({ id, note }) => (note.type === 'delivered' ? { id, txn: note.txn } : []));
  const changes = applied
    .filter((each) => each === applied.find(({ txn }) => txn.zxid === each.txn.zxid))
    .flatMap(({ id, txn }) =>
      listTreeChanges(txn).map(({ kind, path, body }) => {
        const data = body !== null && 'data' in body ? body.data : null;
        return { id, kind, path: shortPath(path), data, session: txn.session, by: owners.get(txn.session) };
      }),
    );

  const steps = eventLog.live.steps.filter(isProcessStep);
  return steps.flatMap(({ event, at, facts, sequence }) => {
    const { client } = facts;
    const own = notes.filter(({ name }) => name === client);
    const here = notes.flatMap(({ id, note }) => (id === event ? note : []));
    const zxid = here.find((note) => note.type === 'session-closed')?.zxid;
    const evidence: Evidence = {
      client,
      here,
      own: (type) =>
        own.flatMap(({ id, note }) => (id <= event && note.type === type ? [note as Note<typeof type>] : [])),
      later: own.flatMap((each) => (each.id > event ? { afterUs: each.at - at, note: each.note } : [])),
      changes: changes.flatMap((change) => (change.id <= event ? { ...change, isHere: change.id === event } : [])),
      fired: notes.filter(({ note }) => note.type === 'client-event' && note.zxid === zxid).length,
    };

    const checked = steps.findLast((step) => step.sequence === sequence && step.event < event)?.facts.acts.length ?? 0;
    return facts.acts.slice(checked).flatMap((act) => {
      const sentence = processStepText({ ...facts, client: 'P', acts: [act] }).slice(0, -1);
      const verdicts = CLAIMS.flatMap(([pattern, isTrue]) =>
        [...sentence.matchAll(pattern)].map(([, ...parts]) => isTrue(evidence, ...parts)),
      );
      return verdicts.length > 0 && verdicts.every(Boolean) ? [] : `${event} ${client}: ${sentence}`;
    });
  });
}
