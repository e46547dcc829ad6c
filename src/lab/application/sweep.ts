/**
 * Repeats a scenario with one more fault, at each of the application's writes in turn. Random runs rarely put two
 * faults on one item, and a script can't know which writes a student's design makes.
 */

import { allowsFault } from '../../actions/chaos-faults.ts';
import { notesOf } from '../../actions/note.ts';
import { formatDuration } from '../../base/duration.ts';
import { matchesOperation } from '../../ensemble/request-pattern.ts';
import type { ClientFaultKind } from '../../ensemble/spec.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { listProcesses, type ApplicationProcess } from '../../search/from-script/application-faults.ts';
import { momentKey } from '../../search/from-script/disturb-application.ts';
import { clicksOf, readAllKeys, type PlainMapping } from '../../search/shrink/document.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { errorOf } from '../../zookeeper/client/sequence.ts';
import type { ErrorCode, Operation } from '../../zookeeper/server/protocol.ts';
import type { PublicScenario } from '../grade.ts';
import { GRADED_RUN } from '../graded-run.ts';

/** A write in the run without an added fault. */
interface Write {
  readonly process: ApplicationProcess;
  readonly operation: Operation;
  readonly error: ErrorCode;
  /** How many writes its process sent before it. */
  readonly skip: number;
  readonly repliedAt: number;
}

interface WriteFault {
  /** What a client must allow under `faults`. */
  readonly kind: ClientFaultKind;
  /** Whether it only matters after a write that changed something. */
  readonly needsEffect: boolean;
  readonly clicks: (write: Write) => PlainMapping[];
}

/** Long enough for others to overtake the write, and too short to break a connection with a session timeout of 4 s. */
const DELAY = '1500ms';
const DOWNTIME_US = 3_000_000;
/** Only a program that makes up names has more kinds of writes. */
const WRITES_MAX = 12;

const FAULTS: readonly WriteFault[] = [
  { kind: 'lose-request', needsEffect: false, clicks: (write) => [{ at: '0s', 'lose-request': selectorOf(write) }] },
  { kind: 'lose-reply', needsEffect: true, clicks: (write) => [{ at: '0s', 'lose-reply': selectorOf(write) }] },
  {
    kind: 'pause',
    needsEffect: false,
    clicks: (write) => [{ at: '0s', delay: { type: 'OP', ...selectorOf(write), by: DELAY } }],
  },
  {
    kind: 'expire',
    needsEffect: true,
    clicks: ({ process, repliedAt }) => [{ at: formatDuration(repliedAt - 1), expire: process.name }],
  },
  {
    kind: 'crash',
    needsEffect: true,
    clicks: ({ process, repliedAt }) => [
      { at: formatDuration(repliedAt - 1), kill: process.name },
      { at: formatDuration(repliedAt + DOWNTIME_US), start: process.name },
    ],
  },
];

/** Returns a scenario for each write and fault. The given one must have its programs in it. */
export function sweepWrites({ file, text }: PublicScenario): PublicScenario[] {
  const scenario = parseScenario(text, file);
  const keys = readAllKeys(scenario);

  return selectWrites(listWrites(scenario)).flatMap((write) =>
    FAULTS.filter((fault) => appliesTo(fault, write)).map(({ clicks }) => ({
      file,
      text: formatScenarioYaml({ ...keys, clicks: [...clicksOf(keys), ...clicks(write)] }),
    })),
  );
}

function appliesTo({ kind, needsEffect }: WriteFault, { process, error }: Write): boolean {
  return allowsFault(process, kind) && (error === 'OK' || !needsEffect);
}

function selectorOf({ process, skip }: Write): PlainMapping {
  return { client: process.name, op: 'write', skip };
}

/** Returns the writes of the programs that allow faults. */
function listWrites(scenario: Scenario): Write[] {
  const run = openRun(scenario, GRADED_RUN);
  const processes = listProcesses(run.ensemble).filter((process) =>
    FAULTS.some(({ kind }) => allowsFault(process, kind)),
  );
  const writes: Write[] = [];

  runToEnd(run, ({ world: { record } }) => {
    for (const note of notesOf(record)) {
      const isSentWrite =
        note.type === 'client-returned' && note.xid > 0 && matchesOperation(note.operation, { op: 'write' });
      const process = isSentWrite ? processes.find(({ node }) => node === record.node) : undefined;
      if (!isSentWrite || process === undefined) continue;

      const skip = writes.filter((each) => each.process === process).length;
      writes.push({ process, operation: note.operation, error: errorOf(note), skip, repliedAt: record.at });
    }
  });

  return writes;
}

/** Keeps the first write of each kind. Writes are of one kind if they differ only in numbers, and have the same result. */
function selectWrites(writes: readonly Write[]): Write[] {
  const kinds = writes.map(({ process, operation, error }) =>
    momentKey(process, `${JSON.stringify(operation)} ${error}`),
  );
  return writes.filter((_, i) => kinds.findIndex((kind) => kind === kinds[i]) === i).slice(0, WRITES_MAX);
}
