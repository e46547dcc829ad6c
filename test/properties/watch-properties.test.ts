// Tests the watch properties on hand-written runs: correct, late and lost events, and events that no watch guarantees.

import { describe, expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import type { NoteOf } from '../../src/properties/fact.ts';
import type { Operation } from '../../src/zookeeper/server/protocol.ts';
import {
  connect,
  createTxnBody,
  endRun,
  makeNotedRun,
  makeTxn,
  replied,
  returned,
  say,
  startEnsemble,
  verdictOf,
  violatedOperands,
  write,
  z,
  type NotedRunOptions,
  type NotedRun,
} from '../support/scripted-notes.ts';

const C1 = 3;

function running(options: NotedRunOptions = {}): NotedRun {
  const run = makeNotedRun(options);
  startEnsemble(run);
  return run;
}

/** Reports a committed create, setData or delete. */
function change(run: NotedRun, counter: number, type: 'create' | 'setData' | 'delete', path: string): void {
  const body =
    type === 'create'
      ? createTxnBody(path)
      : type === 'delete'
        ? ({ type, path } as const)
        : ({ type, path, data: null, version: 1 } as const);
  write(run, 0, makeTxn(z(1, counter), { session: 'other', body }), [1, 2]);
}

function watchRead(
  op: 'getData' | 'exists' | 'getChildren',
  path: string,
  zxid: number,
  error: 'OK' | 'NONODE' = 'OK',
): EventNote {
  const operation: Operation = { op, path, watch: true };
  return returned(zxid, { operation, error });
}

function event(
  type: NoteOf<'client-event'>['event'],
  path: string,
  zxid: number,
  consumed: NoteOf<'client-event'>['consumed'],
): EventNote {
  return { type: 'client-event', event: type, path, zxid, session: 'S', consumed };
}

function fired(type: NoteOf<'watch-fired'>['event'], path: string, zxid: number): EventNote {
  return { type: 'watch-fired', session: 'S', event: type, path, zxid };
}

describe('I-WORD and I-WLOST', () => {
  /** Starts a run with a client whose data watch on /a was set at zxid 1.1. */
  function watching(): NotedRun {
    const run = running();
    change(run, 1, 'create', '/a');
    connect(run, C1, 1);
    say(run, C1, watchRead('getData', '/a', z(1, 1)));
    return run;
  }

  test('both hold when a watch event arrives before the reply that reflects its change [WATCH-28]', () => {
    const run = watching();
    change(run, 2, 'setData', '/a');
    expect(verdictOf(run, 'I-WORD')).toBe('not-exercised');
    say(run, 1, fired('NodeDataChanged', '/a', z(1, 2)));
    say(run, C1, event('NodeDataChanged', '/a', z(1, 2), ['data']), returned(z(1, 2), { xid: 2 }));
    expect(verdictOf(run, 'I-WORD')).toBe('held');
    expect(verdictOf(run, 'I-WLOST')).toBe('held');
  });

  test("no event is required for a lagging server's reply or a change to another znode", () => {
    const run = watching();
    change(run, 2, 'setData', '/a');
    change(run, 3, 'create', '/b');
    say(run, C1, returned(z(1, 1), { xid: 2 }));
    endRun(run);
    expect(run.checker.violations).toEqual([]);
  });

  test('a reply that overtakes an event already queued violates I-WORD at once', () => {
    const run = watching();
    change(run, 2, 'setData', '/a');
    say(run, 1, fired('NodeDataChanged', '/a', z(1, 2)));
    say(run, C1, returned(z(1, 2), { xid: 2 }));
    expect(violatedOperands(run, 'I-WORD')).toEqual({
      client: 'c1',
      path: '/a',
      table: 'data',
      changed: z(1, 2),
      seen: z(1, 2),
    });

    expect(verdictOf(run, 'I-WLOST')).toBe('not-exercised');
  });

  test("an event sent to a client's old session does not count for its new session", () => {
    const run = watching();
    connect(run, C1, 2, 'created', 'T');
    say(run, C1, { ...watchRead('getData', '/a', z(1, 1)), session: 'T' } as EventNote);
    change(run, 2, 'setData', '/a');
    say(run, 1, fired('NodeDataChanged', '/a', z(1, 2)));
    say(run, C1, returned(z(1, 2), { xid: 2, session: 'T' }));
    endRun(run);
    expect(verdictOf(run, 'I-WORD')).toBe('not-exercised');
    expect(verdictOf(run, 'I-WLOST')).toBe('watch');
  });

  test('an event that comes after the reply violates I-WORD', () => {
    const run = watching();
    change(run, 2, 'setData', '/a');
    say(run, C1, returned(z(1, 2), { xid: 2 }), event('NodeDataChanged', '/a', z(1, 2), ['data']));
    expect(verdictOf(run, 'I-WORD')).toBe('watch');
  });

  test('an event that never comes violates I-WLOST after the grace time, or at the end', () => {
    const run = watching();
    change(run, 2, 'setData', '/a');
    say(run, C1, returned(z(1, 2), { xid: 2 }));
    endRun(run);
    expect(violatedOperands(run, 'I-WLOST')).toEqual({
      client: 'c1',
      path: '/a',
      table: 'data',
      changed: z(1, 2),
      seen: z(1, 2),
    });

    const later = watching();
    change(later, 2, 'setData', '/a');
    say(later, C1, returned(z(1, 2), { xid: 2 }));
    later.at += 2_000_000;
    say(later, C1, returned(z(1, 2), { xid: 3 }));
    expect(verdictOf(later, 'I-WLOST')).toBe('watch');
    expect(verdictOf(later, 'I-WORD')).toBe('not-exercised');
  });

  test('a watch counts as lost if the run ends long after the change, even if the client is idle', () => {
    const run = running({ live: { withinUs: 1_000_000 } });
    change(run, 1, 'create', '/a');
    connect(run, C1, 1);
    say(run, C1, watchRead('getChildren', '/a', z(1, 1)));
    change(run, 2, 'create', '/a/x');
    endRun(run, 500_000);
    expect(verdictOf(run, 'I-WLOST')).toBe('not-exercised');
    endRun(run, 2_000_000);
    expect(verdictOf(run, 'I-WLOST')).toBe('watch');
  });

  test("a change after a read's zxid must trigger its watch, even if it commits before the reply arrives", () => {
    const run = running();
    change(run, 1, 'create', '/a');
    connect(run, C1, 1);
    change(run, 2, 'delete', '/a');
    say(run, C1, watchRead('getChildren', '/a', z(1, 1)), returned(z(1, 2), { xid: 2 }));
    endRun(run);
    expect(verdictOf(run, 'I-WLOST')).toBe('watch');
  });

  test('a multi triggers watches on each of its znodes, and a failed multi triggers none [WATCH-06, WATCH-09]', () => {
    const run = watching();
    const sub = { type: 'setData', path: '/a', data: null, version: 2 } as const;
    write(
      run,
      0,
      makeTxn(z(1, 2), { body: { type: 'multi', txns: [sub, { type: 'error', error: 'NONODE' }] } }),
      [1, 2],
    );

    say(run, C1, returned(z(1, 2), { xid: 2 }));
    write(run, 0, makeTxn(z(1, 3), { body: { type: 'multi', txns: [sub] } }), [1, 2]);
    say(run, C1, returned(z(1, 3), { xid: 3 }), event('NodeDataChanged', '/a', z(1, 3), ['data']));
    expect(violatedOperands(run, 'I-WORD')).toEqual({
      client: 'c1',
      path: '/a',
      table: 'data',
      changed: z(1, 3),
      seen: z(1, 3),
    });
  });

  test('a watch that is not set again on the new connection is lost [CLI-09]', () => {
    const run = watching();
    say(run, C1, { type: 'client-state', state: 'CONNECTING', session: 'S', server: 1, why: 'eof' });
    change(run, 2, 'setData', '/a');
    connect(run, C1, 2, 'reattached');
    say(run, C1, returned(z(1, 2), { xid: 2 }));
    endRun(run);
    expect(verdictOf(run, 'I-WLOST')).toBe('watch');
  });

  test('an event sent on a connection that broke must be sent again [WATCH-34]', () => {
    const run = watching();
    change(run, 2, 'setData', '/a');
    say(run, 1, fired('NodeDataChanged', '/a', z(1, 2)));
    say(run, C1, { type: 'client-state', state: 'CONNECTING', session: 'S', server: 1, why: 'eof' });
    connect(run, C1, 2, 'reattached');
    say(run, C1, returned(z(1, 2), { xid: 2 }));
    endRun(run);
    expect(verdictOf(run, 'I-WORD')).toBe('not-exercised');
    expect(verdictOf(run, 'I-WLOST')).toBe('watch');
  });

  test('an exists watch misses a znode created and deleted while its client was disconnected [WATCH-43]', () => {
    const run = running();
    connect(run, C1, 1);
    say(run, C1, watchRead('exists', '/a', 0, 'NONODE'));
    say(run, C1, { type: 'client-state', state: 'CONNECTING', session: 'S', server: 1, why: 'eof' });
    change(run, 1, 'create', '/a');
    connect(run, C1, 2, 'reattached');
    say(run, C1, { type: 'client-resets-watches', session: 'S', relativeZxid: 0, count: 1 });
    change(run, 2, 'delete', '/a');
    const operation: Operation = { op: 'setWatches', relativeZxid: 0, data: [], exist: ['/a'], child: [] };
    say(run, 2, replied(z(1, 2), { xid: -8, operation }));
    say(run, C1, returned(z(1, 2), { xid: 2 }));
    endRun(run);
    expect(run.checker.violations).toEqual([]);
    change(run, 3, 'create', '/a');
    say(run, C1, returned(z(1, 3), { xid: 3 }));
    endRun(run);
    expect(verdictOf(run, 'I-WLOST')).toBe('watch');
  });

  describe('persistent and recursive watches', () => {
    const add = (path: string, mode: 0 | 1, zxid: number): EventNote =>
      returned(zxid, { operation: { op: 'addWatch', path, mode } });

    const lateOrLost = (run: NotedRun) =>
      run.checker.violations.filter(({ property }) => property === 'I-WORD' || property === 'I-WLOST');

    /**
     * Starts a run with a client that has a persistent watch on /a and a recursive one on /r. Both were set at zxid
     * 1.1.
     */
    function persistent(): NotedRun {
      const run = running();
      change(run, 1, 'create', '/a');
      connect(run, C1, 1);
      say(run, C1, add('/a', 0, z(1, 1)), add('/r', 1, z(1, 1)));
      return run;
    }

    test('each change to the znode or its children needs its own event [WATCH-15] [WATCH-28]', () => {
      const run = persistent();
      change(run, 2, 'setData', '/a');
      change(run, 3, 'setData', '/a');
      change(run, 4, 'create', '/a/b');
      change(run, 5, 'create', '/r/x/y');
      say(run, C1, event('NodeDataChanged', '/a', z(1, 2), []), event('NodeDataChanged', '/a', z(1, 3), []));
      say(run, C1, event('NodeChildrenChanged', '/a', z(1, 4), []), event('NodeCreated', '/r/x/y', z(1, 5), []));
      say(run, C1, returned(z(1, 5), { xid: 2 }));
      endRun(run);
      expect([verdictOf(run, 'I-WORD'), verdictOf(run, 'I-WLOST')]).toEqual(['held', 'held']);
    });

    test.for<[change: 'create' | 'setData' | 'delete', path: string, table: 'persistent' | 'recursive', about: string]>(
      [
        ['setData', '/a', 'persistent', '/a'],
        ['delete', '/a', 'persistent', '/a'],
        ['create', '/a/b', 'persistent', '/a'],
        ['delete', '/a/b', 'persistent', '/a'],
        ['create', '/r', 'recursive', '/r'],
        ['setData', '/r/x', 'recursive', '/r/x'],
        ['delete', '/r/x/y', 'recursive', '/r/x/y'],
      ],
    )('a %s of %s that does not trigger a %s watch counts as a lost watch', ([type, path, table, about]) => {
      const run = persistent();
      change(run, 2, type, path);
      say(run, C1, returned(z(1, 2), { xid: 2 }));
      endRun(run);
      const watched = about.startsWith('/r/') ? '/r' : undefined;
      expect(violatedOperands(run, 'I-WLOST')).toEqual({
        client: 'c1',
        path: about,
        watched,
        table,
        changed: z(1, 2),
        seen: z(1, 2),
      });
    });

    test('a second change needs its own event, even when events carry no zxid [WATCH-16] [WATCH-22]', () => {
      const run = persistent();
      change(run, 2, 'setData', '/a');
      change(run, 3, 'setData', '/a');
      say(run, C1, event('NodeDataChanged', '/a', -1, []), returned(z(1, 3), { xid: 2 }));
      endRun(run);
      expect(violatedOperands(run, 'I-WLOST')).toMatchObject({ table: 'persistent', changed: z(1, 3) });
    });

    test('no event is required for a change below a persistent watch, outside a recursive one, or before either is set [WATCH-15]', () => {
      const run = persistent();
      change(run, 2, 'setData', '/a/b');
      change(run, 3, 'setData', '/ra');
      say(run, C1, add('/late', 0, z(1, 3)), returned(z(1, 3), { xid: 2 }));
      endRun(run);
      expect(lateOrLost(run)).toEqual([]);
    });

    test('one event is enough for two watches and a one-shot one [WATCH-16] [WATCH-18]', () => {
      const run = persistent();
      say(run, C1, add('/', 1, z(1, 1)), watchRead('getData', '/a', z(1, 1)));
      change(run, 2, 'setData', '/a');
      say(run, C1, event('NodeDataChanged', '/a', z(1, 2), ['data']), returned(z(1, 2), { xid: 2 }));
      endRun(run);
      expect(lateOrLost(run)).toEqual([]);
    });

    test('a reply that overtakes a queued event, and an event after the reply, violate I-WORD [WATCH-28]', () => {
      const overtaken = persistent();
      change(overtaken, 2, 'setData', '/a');
      say(overtaken, 1, fired('NodeDataChanged', '/a', z(1, 2)));
      say(overtaken, C1, returned(z(1, 2), { xid: 2 }));
      expect(violatedOperands(overtaken, 'I-WORD')).toMatchObject({ table: 'persistent', changed: z(1, 2) });
      const late = persistent();
      change(late, 2, 'setData', '/a');
      say(late, C1, returned(z(1, 2), { xid: 2 }), event('NodeDataChanged', '/a', z(1, 2), []));
      expect(verdictOf(late, 'I-WORD')).toBe('watch');
    });

    test('events are not required between a disconnect and the setWatches2 reply, but are required afterward [WATCH-41]', () => {
      const run = persistent();
      change(run, 2, 'setData', '/a');
      say(run, C1, { type: 'client-state', state: 'CONNECTING', session: 'S', server: 1, why: 'eof' });
      change(run, 3, 'setData', '/r');
      connect(run, C1, 2, 'reattached');
      say(run, C1, returned(z(1, 3), { xid: 2 }));
      say(run, C1, { type: 'client-watches-on', session: 'S', zxid: z(1, 3), persistent: ['/a'], recursive: ['/r'] });
      say(run, C1, returned(z(1, 3), { xid: 3 }));
      endRun(run);
      expect(lateOrLost(run)).toEqual([]);
      change(run, 4, 'setData', '/r/x');
      say(run, C1, returned(z(1, 4), { xid: 4 }));
      endRun(run);
      expect(violatedOperands(run, 'I-WLOST')).toMatchObject({ table: 'recursive', changed: z(1, 4) });
    });

    test('events are required after the first reply on a new connection, even if the client never says that it has restored the watch', () => {
      const run = persistent();
      say(run, C1, { type: 'client-state', state: 'CONNECTING', session: 'S', server: 1, why: 'eof' });
      change(run, 2, 'setData', '/a');
      connect(run, C1, 2, 'reattached');
      say(run, C1, returned(z(1, 2), { xid: 2 }));
      change(run, 3, 'setData', '/a');
      say(run, C1, returned(z(1, 3), { xid: 3 }));
      endRun(run);
      expect(violatedOperands(run, 'I-WLOST')).toMatchObject({ table: 'persistent', changed: z(1, 3) });
    });

    test("no events are required once the client requests the watch's removal", () => {
      const run = persistent();
      const operation: Operation = { op: 'removeWatches', path: '/a', watcherType: 3 };
      say(run, C1, { type: 'client-invoked', call: 5, operation });
      change(run, 2, 'setData', '/a');
      say(run, C1, event('PersistentWatchRemoved', '/a', -1, ['persistent']), returned(z(1, 2), { xid: 2, operation }));
      change(run, 3, 'setData', '/a');
      say(run, C1, returned(z(1, 3), { xid: 3 }));
      endRun(run);
      expect(lateOrLost(run)).toEqual([]);
    });

    test('an event withheld from its client does not count as lost, for any watch type [WATCH-23]', () => {
      const run = persistent();
      say(run, C1, watchRead('exists', '/r/x', z(1, 1), 'NONODE'));
      change(run, 2, 'create', '/r/x');
      say(run, 1, { type: 'watch-withheld', session: 'S', event: 'NodeCreated', path: '/r/x', zxid: z(1, 2) });
      say(run, C1, returned(z(1, 2), { xid: 2 }));
      endRun(run);
      expect(lateOrLost(run)).toEqual([]);
    });
  });

  describe('a watch that is set on the server before the client gets the reply', () => {
    /** Starts a run in which /a changes at zxid 1.2. The reply that sets a watch on /a at zxid 1.1 is still in flight. */
    function beforeAnswer(handled: 'watch-fired' | 'watch-withheld', answer: EventNote): NotedRun {
      const run = running();
      change(run, 1, 'create', '/a');
      connect(run, C1, 1);
      change(run, 2, 'setData', '/a');
      say(run, 1, { type: handled, session: 'S', event: 'NodeDataChanged', path: '/a', zxid: z(1, 2) });
      say(run, C1, answer);
      return run;
    }

    const answers: [string, EventNote][] = [
      ['one-shot', watchRead('getData', '/a', z(1, 1))],
      ['persistent', returned(z(1, 1), { operation: { op: 'addWatch', path: '/a', mode: 0 } })],
      ['recursive', returned(z(1, 1), { operation: { op: 'addWatch', path: '/', mode: 1 } })],
    ];

    test.for(answers)(
      'an event withheld from a %s watch before the reply does not count as lost [WATCH-23]',
      ([, answer]) => {
        const run = beforeAnswer('watch-withheld', answer);
        say(run, C1, returned(z(1, 2), { xid: 2 }));
        endRun(run);
        expect(run.checker.violations).toEqual([]);
      },
    );

    test.for(answers)(
      'an event queued for a %s watch before the reply is late, not lost, if a reply overtakes it',
      ([, answer]) => {
        const run = beforeAnswer('watch-fired', answer);
        say(run, C1, returned(z(1, 2), { xid: 2 }));
        endRun(run);
        expect([verdictOf(run, 'I-WORD'), verdictOf(run, 'I-WLOST')]).toEqual(['watch', 'not-exercised']);
      },
    );

    test('an event withheld before the watch was set, or on an old connection, does not excuse a lost watch', () => {
      const earlier = beforeAnswer('watch-withheld', watchRead('getData', '/a', z(1, 2)));
      change(earlier, 3, 'setData', '/a');
      say(earlier, C1, returned(z(1, 3), { xid: 2 }));
      endRun(earlier);
      expect(verdictOf(earlier, 'I-WLOST')).toBe('watch');
      const elsewhere = beforeAnswer('watch-withheld', {
        type: 'client-state',
        state: 'CONNECTING',
        session: 'S',
        server: 1,
        why: 'eof',
      });

      connect(elsewhere, C1, 2, 'reattached');
      say(elsewhere, C1, watchRead('getData', '/a', z(1, 1)), returned(z(1, 2), { xid: 2 }));
      endRun(elsewhere);
      expect(verdictOf(elsewhere, 'I-WLOST')).toBe('watch');
    });
  });

  test('a closed session, a dead client and a new handle have no watches', () => {
    for (const note of [
      { type: 'client-expired', session: 'S', by: 'server' },
      { type: 'client-state', state: 'CLOSED', session: 'S', server: null, why: 'closed' },
      { type: 'client-state', state: 'CONNECTING', session: 'S', server: null, why: 'opened' },
      { type: 'node-down', how: 'kill', why: '' },
    ] as const satisfies readonly EventNote[]) {
      const run = watching();
      say(run, C1, note);
      change(run, 2, 'setData', '/a');
      say(run, C1, returned(z(1, 2), { xid: 2 }));
      endRun(run);
      expect(run.checker.violations).toEqual([]);
    }
  });
});
