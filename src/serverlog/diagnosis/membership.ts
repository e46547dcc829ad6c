/** Finds servers that can't form one ensemble, which shows only when their logs are compared. */

import { joinWithAnd } from '../../base/english.ts';
import { JOIN_ADVICE } from '../rules/rule.ts';
import { correctClockSkew, SIMULTANEOUS_START_MS, sourceHostName, type LoggedServer } from '../timeline.ts';
import type { Fault } from './episodes.ts';
import type { Finding } from './finding.ts';

export function duplicateIdFindings(servers: readonly LoggedServer[]): Finding[] {
  return [...new Set(servers.flatMap(({ sid }) => sid ?? []))].flatMap((id): Finding[] => {
    const rivals = servers.filter(({ sid }) => sid === id);
    if (rivals.length < 2) return [];
    const evidence = rivals.map(({ name, sources, aheadMs }) => {
      const [host = name] = sources.flatMap((source) => sourceHostName(source) ?? []);
      const quotes = sources
        .flatMap(({ introduction }) => (introduction === null ? [] : [correctClockSkew(introduction, aheadMs)]))
        .slice(0, 1);
      return { server: name, text: `${host} runs as myid ${id}.`, quotes, host };
    });
    return [
      {
        id: 'shared-myid',
        weight: 'fatal',
        title: `${joinWithAnd(evidence.map(({ host }) => host))} ${rivals.length === 2 ? 'both' : 'all'} have myid ${id}`,
        summary:
          'Each server in an ensemble needs its own ID. If these logs come from different ensembles, read them separately.',
        evidence: evidence.map(({ server, text, quotes }) => ({ server, text, quotes })),
        steps: [
          'Give each server the ID from its own server.N line. In Docker, set ZOO_MY_ID. An existing myid file takes precedence, so check the volumes too.',
        ],
        scenario: null,
        bug: null,
        count: rivals.length,
        atMs: Math.min(...rivals.map(({ firstMs }) => firstMs)),
        isOver: false,
        explains: ['peer-refuses', 'peer-unreachable', 'own-id-calls'],
      },
    ];
  });
}

/** A standalone server is a problem if another server runs beside it. */
export function standaloneFindings(servers: readonly LoggedServer[], faults: readonly Fault[]): Finding[] {
  const latestStarts = new Map(
    faults.filter(({ match }) => match.rule.id === 'standalone').map((start) => [start.server, start]),
  );
  const starts = [...latestStarts.values()].filter(({ server, lastMs }) =>
    server.periods.every(({ toMs }) => toMs < lastMs),
  );
  const isBeside = ({ server, firstMs }: Fault, other: LoggedServer): boolean => {
    const start = starts.find((each) => each.server === other);
    if (start === undefined) {
      return other.periods.some(({ fromMs, toMs }) => fromMs <= server.lastMs && toMs >= firstMs);
    }

    // A server's console output and its log file repeat the same entries.
    if (start.firstMs === firstMs) return false;
    const overlaps = start.firstMs <= server.lastMs && firstMs <= other.lastMs;
    return overlaps || Math.abs(start.firstMs - firstMs) < SIMULTANEOUS_START_MS;
  };

  const loners = starts.filter((start) => servers.some((other) => isBeside(start, other)));
  if (loners.length === 0) return [];

  const names = joinWithAnd(loners.map(({ server }) => server.name));
  return [
    {
      id: 'standalone-servers',
      weight: 'cause',
      title: `The servers don't form one ensemble because ${names} ${loners.length === 1 ? 'runs' : 'run'} in standalone mode`,
      summary:
        'A standalone server shares no data or sessions with other servers. If these servers are unrelated, read their logs separately.',
      evidence: loners.map(({ server: { name }, quote }) => ({
        server: name,
        text: `${name} starts in standalone mode.`,
        quotes: [quote],
      })),
      steps: [JOIN_ADVICE],
      scenario: null,
      bug: null,
      count: loners.length,
      atMs: Math.min(...loners.map(({ firstMs }) => firstMs)),
      isOver: false,
      explains: ['standalone'],
    },
  ];
}
