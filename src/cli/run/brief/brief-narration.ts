/**
 * What `zablab run` narrates without `--level`: the story with the script's own checks, without routine events, and
 * with each thing once.
 */

import { notesOf, type EventNote } from '../../../actions/note.ts';
import type { Zxid } from '../../../base/zxid.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../../ensemble/names.ts';
import { classifyTxn, type TxnEffect } from '../../../ensemble/txn-view.ts';
import { describeClientRules, makeClientRuleObserver } from '../../../experiment/client-rules.ts';
import { makeLineObserver } from '../../../simulation/line-observer.ts';
import type { RunResult } from '../../../simulation/result.ts';
import type { Run } from '../../../simulation/run-scenario.ts';
import { makeTranscriber, type TranscriptLine } from '../../../simulation/transcript.ts';
import { findLinkChange, foldLinkChanges } from '../../../text/narration/cut-links.ts';
import { listNames, NAMES_MAX } from '../../../text/narration/together.ts';
import { bodyOf } from '../../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../../zookeeper/zab/txn.ts';
import type { NarratedLine } from '../narrated-line.ts';
import type { Narration, Reasons } from '../narrator.ts';
import { narrateAsyncRequests, withoutPromptRequests } from './async-requests.ts';
import { findBlocks, makeBlockRows, standsFor, type Block } from './blocks.ts';
import { foldCatches, recordCatches, type LatestCatches } from './caught-packets.ts';
import { listEndChecks, makeCheckMarker } from './checks.ts';
import { foldCommits, foldRepeats, foldTogether } from './fold-lines.ts';

/** Transactions whose commit another line already implies. */
const ROUTINE_TXNS: readonly TxnEffect[] = ['opens-session', 'nothing'];

export function makeBriefNarration(run: Run, reasonsOf: Reasons): Narration {
  const { scenario } = run;
  const owners = new Map<string, string>();
  const proposed = new Map<Zxid, Txn>();
  const catches: LatestCatches = new Map();
  const plain = makeNameLookup(run.ensemble);
  const names = makeBriefNames(plain, owners);
  const observer = makeLineObserver(scenario.lines);
  const markChecks = makeCheckMarker(run, observer);
  const explain = makeExplainer(run, reasonsOf);
  const transcriber = makeTranscriber(run.monitor.measurements, 'story', names, { countsOnRequest: true });
  const blocks = findBlocks(scenario);
  let block: Block | undefined;
  let [event, at] = [0, 0];
  const countRequests = (): NarratedLine[] => {
    const counts = transcriber.finish().map((line): NarratedLine => ({ ...line, event, at, reasons: [] }));
    if (block?.kind !== 'turn') return counts;
    block.workloads.push(...counts.map(({ text }) => text));
    return counts.map((line) => ({ ...line, block: block?.index ?? -1 }));
  };

  const enterBlock = (next: Block | undefined): NarratedLine[] => {
    const [left, counts] = [block, countRequests()];
    block = next;
    if (next !== undefined) next.events = [event, Infinity];
    if (left !== undefined) left.events = [left.events[0], event];
    const rows = [left?.kind === 'group' ? left : [], next?.kind === 'turn' ? next : []].flat();
    return [
      ...counts,
      ...rows.map(({ index }): NarratedLine => ({
        event,
        at,
        subject: '',
        note: null,
        text: '',
        reasons: [],
        block: index,
        isRow: true,
      })),
    ];
  };

  const assignBlock = (line: NarratedLine): NarratedLine => {
    const { note, subject } = line;
    const txn = note?.type === 'committed' ? proposed.get(note.zxid) : undefined;
    const client = txn === undefined ? subject : (owners.get(txn.session) ?? '');
    if (note?.type === 'client-session' && note.how === 'reattached') block?.reconnected.add(subject);
    return {
      ...line,
      ...(txn && { txnType: bodyOf(txn).type }),
      ...(block && standsFor(block, line, client) && { block: block.index }),
    };
  };

  const next = (ensemble: Ensemble): NarratedLine[] => {
    const { record } = ensemble.world;
    ({ id: event, at } = record);
    if (record.notes.length === 0 && !record.isExit) return [];

    observer.onEvent(ensemble);
    recordCatches(catches, record);
    const opening: NarratedLine[] = [];
    for (const note of notesOf(record)) {
      if (note.type === 'client-session' && plain.isClient?.(plain.node(record.node)) === true) {
        owners.set(note.session, plain.node(record.node));
      } else if (note.type === 'logged' || note.type === 'broadcast') proposed.set(note.zxid, note.txn);
      else if (note.type === 'script' && (note.what === 'entered' || note.what === 'done')) {
        const line = scenario.lines[note.line];
        const entered = line && blocks.get(line);
        if (entered !== block) opening.push(...enterBlock(entered));
      }
    }

    const told = transcriber.next(ensemble).filter(({ note }) => note === null || !isRoutine(note, ensemble, proposed));
    const lines = markChecks(ensemble, [...narrateAsyncRequests(ensemble, observer), ...explain(ensemble, told)]).map(
      assignBlock,
    );
    if (proposed.size > PROPOSALS_MAX) {
      for (const zxid of [...proposed.keys()].slice(0, PROPOSALS_MAX / 2)) proposed.delete(zxid);
    }

    return [...opening, ...(block === undefined && lines.some(isLandmark) ? countRequests() : []), ...lines];
  };

  const finish: Narration['finish'] = (result) => {
    const last = [...enterBlock(undefined), ...(result === null ? [] : listEndChecks(run, result))];
    const applyRows =
      result === null ? withoutRows : makeBlockRows(scenario, [...new Set(blocks.values())], observer, result);
    const select = (lines: readonly NarratedLine[]): NarratedLine[] =>
      withWarningMarks(applyRows(withoutPromptRequests(foldCatches(lines, catches), observer)), run, result);
    const foldCuts = (lines: readonly NarratedLine[]): NarratedLine[] =>
      foldLinkChanges(lines, ({ note }) => findLinkChange(note, names));
    return { last, fold: (lines) => foldRepeats(foldCommits(foldTogether(foldCuts(select(lines)), names), names)) };
  };

  return { names, next, finish };
}

function makeBriefNames(plain: NameLookup, owners: ReadonlyMap<string, string>): NameLookup {
  return {
    ...plain,
    owner: (session) => owners.get(session) ?? null,
    list: (all) => listNames(all, plain),
    servers: (sids) => (sids.length > NAMES_MAX ? listNames(sids.map(plain.server), plain) : plain.servers(sids)),
  };
}

/** Enough for the proposals that can be outstanding at once. A commit that's no longer known is simply narrated. */
const PROPOSALS_MAX = 10_000;

/** Only the first expiry gets its reasons, and the first client that gives up says which clients do. */
function makeExplainer(
  run: Run,
  reasonsOf: Reasons,
): (ensemble: Ensemble, lines: readonly TranscriptLine[]) => NarratedLine[] {
  const rules = makeClientRuleObserver(run);
  const explained = new Set<EventNote['type']>();
  const findReasons = (ensemble: Ensemble, line: TranscriptLine): readonly string[] => {
    if (line.note?.type !== 'client-expired' || line.note.by !== 'client') return reasonsOf(line, ensemble);
    return describeClientRules(rules.finish()).map((text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`);
  };
  return (ensemble, lines) => {
    rules.onEvent();
    return lines.map((line) => {
      const reasons = line.note === null || explained.has(line.note.type) ? [] : findReasons(ensemble, line);
      if (line.note !== null && reasons.length > 0) explained.add(line.note.type);
      return { ...line, reasons };
    });
  };
}

function isRoutine(note: EventNote, { world: { record } }: Ensemble, proposed: ReadonlyMap<Zxid, Txn>): boolean {
  switch (note.type) {
    case 'committed': {
      const txn = proposed.get(note.zxid);
      return txn !== undefined && ROUTINE_TXNS.includes(classifyTxn(txn));
    }
    case 'fast-forwarded':
      return true;
    case 'recovered':
      return record.input?.type !== 'boot' && note.bytes === undefined && note.skippedSnapshots === 0;
    case 'left-role':
      return note.why === 'stopped' && note.role !== 'LEADING';
    case 'client-state':
      return note.why === 'disconnected';
    case 'acted':
      return note.upshot === 'already' && note.action.type === 'move-client';
    default:
      return false;
  }
}

/** A workload's requests are summed up before each of these. */
function isLandmark({ note }: NarratedLine): boolean {
  return note !== null && ['acted', 'node-down', 'node-paused', 'node-resumed', 'established'].includes(note.type);
}

function withoutRows(lines: readonly NarratedLine[]): NarratedLine[] {
  return lines.filter(({ isRow }) => isRow !== true);
}

/** A wait that was met may not have waited for what its author meant. */
function withWarningMarks(lines: readonly NarratedLine[], { scenario }: Run, result: RunResult | null): NarratedLine[] {
  return lines.map((line) => {
    const own = line.mark === '✓' ? scenario.lines[line.scriptLine ?? -1]?.place : undefined;
    const isWarned =
      own !== undefined &&
      result?.warnings.some(({ place }) => place.line === own.line && place.column === own.column) === true;
    return isWarned ? { ...line, mark: '!' } : line;
  });
}
