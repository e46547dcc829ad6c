/**
 * `zablab releases`: lists the known bugs of ZooKeeper releases, the most harmful first, and the effect of an upgrade
 * on them.
 */

import { MUTATIONS } from '../../mutations/catalog.ts';
import { BUG_IMPACTS, type Mutation } from '../../mutations/mutation.ts';
import { isPreset, RELEASE_PRESETS } from '../../mutations/presets.ts';
import {
  describeAssumedReleases,
  modeledRelease,
  isInReleases,
  NEWEST_RELEASE,
  fixingReleasesAfter,
} from '../../mutations/releases.ts';
import { UNMODELED_BUGS } from '../../text/bugs/descriptions.ts';
import { bugScenarioId } from '../../text/bugs/entry.ts';
import { bugEvidenceOf } from '../../text/bugs/evidence.ts';
import type { HuntBenchJson } from '../bench/bench-json.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { isDetailed, printResult, type OutputFlags } from '../io/printer.ts';
import { parseChoice } from '../io/run-options.ts';
import { listBuiltInScenarios } from '../io/scenario-input.ts';
import { wrapText, type Terminal } from '../io/terminal.ts';
import { mutationTitle, stripIssueId } from '../list/list.ts';
import { readHuntResults } from './hunt-results.ts';
import { releasesJson, type BugJson, type ReleasesJson } from './releases-json.ts';
import { formatReleasesOverview, formatReleaseDetails } from './releases-text.ts';

/** All presets except `fixed`, which is not a release. */
const RELEASES = RELEASE_PRESETS.filter((preset) => preset !== 'fixed');

export function releasesCommand(named: readonly string[], flags: OutputFlags, terminal: Terminal): ExitCode {
  const requested = [...new Set(named.map(parseRelease))];
  const assumed = [...new Set(named)].map((release) => ({ release, modeledAs: modeledRelease(release) }));
  const found = {
    ...buildReleasesJson(requested.length === 0 ? RELEASES : requested, upgradePairs(requested)),
    assumed: assumed.filter(({ release, modeledAs }) => release !== modeledAs),
  };

  const notes = describeAssumedReleases(named).map((note) => `${wrapText(`${note}.`, terminal.columns, '')}\n`);
  const text = (requested.length === 0 ? formatReleasesOverview : formatReleaseDetails)(
    found,
    isDetailed(flags),
    terminal,
  );

  printResult(terminal, flags, { json: found, ...text, answer: notes.join('') + text.answer });
  return EXIT_CODE.ok;
}

/** The answer is about the known release, because nothing is known about a later one. */
function parseRelease(name: string): string {
  return parseChoice(isPreset(name) ? modeledRelease(name) : name, RELEASES, 'releases', 'release');
}

type UpgradePair = readonly [from: string, to: string];

/** Returns the upgrades between consecutive releases. A single release is paired with the newest one. */
function upgradePairs(requested: readonly string[]): UpgradePair[] {
  const way =
    requested.length === 1 && requested[0] !== NEWEST_RELEASE && requested[0] !== 'master'
      ? [...requested, NEWEST_RELEASE]
      : requested;
  return way.slice(1).map((to, i) => [way[i] ?? to, to]);
}

function buildReleasesJson(releases: readonly string[], steps: readonly UpgradePair[]): ReleasesJson {
  const { version, machine, hunts } = readHuntResults();
  const shipped = listBuiltInScenarios();
  const defects = MUTATIONS.flatMap((mutation) => bugJsonOf(mutation, releases, hunts, shipped) ?? []).sort(byWeight);
  return releasesJson.parse({
    formatVersion: 1,
    releases: releases.map((release) => summaryOf(release, defects)),
    defects,
    unmodeled: listUnmodeledBugs(releases),
    upgrades: steps.map(upgradeOf),
    measuredWith: { version, machine: `Node ${machine.node}, ${machine.platform}, one core of ${machine.cpu}` },
  });
}

/** Returns the bug with the releases that have it; null if none of them does. */
function bugJsonOf(
  mutation: Mutation,
  releases: readonly string[],
  results: readonly HuntBenchJson[],
  shipped: readonly string[],
): BugJson | null {
  const { id, harm, versions, shownOnlyBy = null } = mutation;
  const having = listAffectedReleases(versions, releases);
  if (harm === null || harm === 'none' || having.length === 0) return null;

  const hunt = results.find((each) => each.mutation === id)?.hunts[0];
  const finds = hunt?.property === null ? 0 : 1;
  const scenarios = [bugScenarioId(mutation), `releases/${id.toLowerCase()}`];
  const { kind, reproducedOn, tickets, note, isSecurity } = bugEvidenceOf(mutation);
  return {
    id,
    title: stripIssueId(mutationTitle(id), id),
    harm,
    security: isSecurity,
    evidence: { kind, reproducedOn, tickets, note },
    inMaster: isInReleases(versions, 'master'),
    shownOnlyBy,
    measured: hunt === undefined ? null : { runs: hunt.runs, finds, inMillion: Math.round((finds / hunt.runs) * 1e6) },
    in: having,
    run: scenarios.find((name) => shipped.includes(name)) ?? null,
  };
}

function listAffectedReleases(versions: string, releases: readonly string[]): BugJson['in'] {
  return releases
    .filter((release) => isInReleases(versions, release))
    .map((release) => {
      const fixedIn = fixingReleasesAfter(versions, release);
      return { release, repairedIn: fixedIn[0] ?? null, fixedIn };
    });
}

function listUnmodeledBugs(releases: readonly string[]): ReleasesJson['unmodeled'] {
  return UNMODELED_BUGS.flatMap(({ reports, reason }) =>
    reports.map(({ issue, title, versions }) => ({
      id: `ZOOKEEPER-${issue}`,
      title,
      reason,
      inMaster: isInReleases(versions, 'master'),
      in: listAffectedReleases(versions, releases),
    })),
  ).filter((bug) => bug.in.length > 0);
}

function byWeight(a: BugJson, b: BugJson): number {
  return (
    BUG_IMPACTS.indexOf(a.harm) - BUG_IMPACTS.indexOf(b.harm) ||
    (b.measured?.inMillion ?? -1) - (a.measured?.inMillion ?? -1)
  );
}

function summaryOf(release: string, defects: readonly BugJson[]): ReleasesJson['releases'][number] {
  const own = defects.filter((bug) => bug.shownOnlyBy === null && bug.in.some((one) => one.release === release));
  const count = (wanted: BugJson['harm']): number => own.filter(({ harm }) => harm === wanted).length;
  return {
    release,
    losesData: count('lost-data') > 0,
    counts: {
      'lost-data': count('lost-data'),
      'wrong-answers': count('wrong-answers'),
      standstill: count('standstill'),
      small: count('small'),
    },
  };
}

function upgradeOf([from, to]: UpgradePair): ReleasesJson['upgrades'][number] {
  const real = MUTATIONS.filter(({ harm, shownOnlyBy }) => harm !== 'none' && shownOnlyBy === undefined);
  const ids = (before: boolean, after: boolean): string[] =>
    real
      .filter(({ versions }) => isInReleases(versions, from) === before && isInReleases(versions, to) === after)
      .toSorted((a, b) => BUG_IMPACTS.indexOf(a.harm ?? 'none') - BUG_IMPACTS.indexOf(b.harm ?? 'none'))
      .map(({ id }) => id);
  return { from, to, repairs: ids(true, false), brings: ids(false, true), keeps: ids(true, true) };
}
