/**
 * When a client gives up its session depends on its library and release. This finds the runs in which that matters, and
 * says so.
 */

import { notesOf } from '../actions/note.ts';
import { isServing } from '../actions/server-states.ts';
import { joinWithAnd } from '../base/english.ts';
import type { Run } from '../simulation/run-scenario.ts';
import { GIVING_UP } from '../text/narration/client.ts';

export interface ClientRule {
  readonly client: string;
  readonly rule: 'curator' | 'gives-up' | 'keeps-trying';
  readonly preset: string;
}

export interface ClientRuleObserver {
  readonly onEvent: () => void;
  /**
   * The rules of the clients that were without a server long enough for some client to give up, although their session
   * was still alive.
   */
  readonly finish: () => ClientRule[];
}

interface LiveSession {
  readonly node: number;
  readonly timeoutUs: number;
  /** Infinity while its client is connected. */
  doubtfulAt: number;
}

export function makeClientRuleObserver({ scenario, preset, ensemble }: Run): ClientRuleObserver {
  const { world, spec, clients } = ensemble;
  const sessions = new Map<string, LiveSession>();
  const nodes = new Set<number>();

  // A cut-off leader's expiry never commits, although that server applies it when it steps down.
  const isCommitted = (): boolean =>
    ensemble.servers.some((server) => server.node === world.record.node && isServing(ensemble, server));
  const onEvent = (): void => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'client-session') {
        if (world.now >= (sessions.get(note.session)?.doubtfulAt ?? Infinity)) nodes.add(world.record.node);
        sessions.set(note.session, { node: world.record.node, timeoutUs: note.timeoutMs * 1000, doubtfulAt: Infinity });
      } else if (note.type === 'client-state' && note.state !== 'CONNECTED') {
        const session = sessions.get(note.session);
        if (session === undefined || note.state !== 'CONNECTING') sessions.delete(note.session);
        // A silent server has already used up part of the time.
        else {
          session.doubtfulAt =
            world.now + (note.why === 'read-timeout' ? (2 * session.timeoutUs) / 3 : session.timeoutUs);
        }
      } else if (note.type === 'client-expired' && note.by === 'client' && sessions.has(note.session)) {
        nodes.add(world.record.node);
      } else if (note.type === 'session-closed' && isCommitted()) sessions.delete(note.session);
    }
  };

  const ruleOf = (name: string): ClientRule['rule'] => {
    if (scenario.document.clients?.some((client) => client.name === name && client.curator === true) === true) {
      return 'curator';
    }
    return spec.decisions.client.declaresExpiry ? 'gives-up' : 'keeps-trying';
  };

  const finish = (): ClientRule[] => {
    const waiting = [...sessions.values()].flatMap(({ node, doubtfulAt }) => (world.now >= doubtfulAt ? node : []));
    const affected = new Set([...nodes, ...waiting]);
    return clients.flatMap(({ node, name }) =>
      affected.has(node) ? { client: name, rule: ruleOf(name), preset } : [],
    );
  };

  return { onEvent, finish };
}

/** Each sentence starts in lowercase, and has no period. */
export function describeClientRules(rules: readonly ClientRule[]): string[] {
  const nameOf = (wanted: ClientRule['rule']): string => {
    const presets = [...new Set(rules.flatMap(({ rule, preset }) => (rule === wanted ? preset : [])))];
    if (presets.length === 0) return '';
    return presets.join() === 'fixed' ? 'this Java client' : `the Java client of ${joinWithAnd(presets)}`;
  };
  const [newer, older] = [nameOf('gives-up'), nameOf('keeps-trying')];
  const contrast = older === '' ? 'clients before 3.9.3 keep trying' : `${older} keeps trying`;
  return [
    newer === '' ? '' : `${newer} gives up its session ${GIVING_UP}, but ${contrast}`,
    newer === '' && older !== ''
      ? `${older} keeps trying, as all do before 3.9.3, but later ones give up their session ${GIVING_UP}`
      : '',
    nameOf('curator') === '' ? '' : 'Curator gives up its session after one timeout without a connection',
  ].filter((sentence) => sentence !== '');
}
