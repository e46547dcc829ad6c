/**
 * Bugs outside the catalog. Each is a file in test/planted, with edits of the simulated ZooKeeper and a scenario that
 * shows the harm.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse, stringify } from 'yaml';
import { z } from 'zod';

const DIRECTORY = fileURLToPath(new URL('../../test/planted', import.meta.url));

/** The draws were tuned on the first set. Invariants were written with both in view, so neither is a blind test. */
const SETS = ['tuning', 'unseen'] as const;

const BUG_FILE = z.strictObject({
  title: z.string(),
  area: z.string(),
  /** Whose history the bug is taken from. A slip is a plausible mistake without a known precedent. */
  origin: z.enum(['zookeeper', 'other-system', 'slip']),
  /** The issue or commit that the edits approximate. */
  source: z.string().optional(),
  /** Why no invariant can see the scenario's harm. Without it, one must. */
  undetectable: z.string().min(1).optional(),
  edits: z.array(z.strictObject({ file: z.string(), old: z.string().min(1), new: z.string() })).min(1),
  scenario: z.record(z.string(), z.unknown()),
});

export interface Edit {
  /** Path from the root of the checkout. */
  readonly file: string;
  readonly old: string;
  readonly new: string;
}

export interface PlantedBug extends Omit<z.infer<typeof BUG_FILE>, 'scenario'> {
  readonly id: string;
  readonly set: (typeof SETS)[number];
  /** Text of a scenario that fails with the edits, and passes without them. */
  readonly scenario: string;
}

/** Reads the bugs with these IDs, or in these sets. */
export function readPlantedBugs(names: readonly string[] = SETS): PlantedBug[] {
  const files = SETS.flatMap((set) => listIds(set).map((id) => ({ set, id })));
  const known = new Set([...SETS, ...files.map(({ id }) => id)]);
  const unknown = names.find((name) => !known.has(name));
  if (unknown !== undefined) {
    throw new Error(
      `No planted bug or set named "${unknown}". Pass ${SETS.join(', ')}, or the name of a file in test/planted without .yaml.`,
    );
  }

  return files
    .filter(({ set, id }) => names.includes(set) || names.includes(id))
    .map(({ set, id }) => readPlantedBug(set, id));
}

/** Applies the edits of one file in order. Throws unless each edit's old text occurs exactly once. */
export function applyEdits(file: string, source: string, edits: readonly Edit[]): string {
  let text = source;
  for (const edit of edits.filter((each) => each.file === file)) {
    const pieces = text.split(edit.old);
    if (pieces.length !== 2) {
      throw new Error(`${file} must contain this text once, but has it ${pieces.length - 1} times: ${edit.old}`);
    }
    text = pieces.join(edit.new);
  }
  return text;
}

function listIds(set: PlantedBug['set']): string[] {
  const paths = readdirSync(DIRECTORY, { recursive: true, encoding: 'utf8' });
  return paths
    .flatMap((path) => (path.startsWith(set) && path.endsWith('.yaml') ? basename(path, '.yaml') : []))
    .sort();
}

function readPlantedBug(set: PlantedBug['set'], id: string): PlantedBug {
  const path = join(DIRECTORY, set, `${id}.yaml`);
  const { data, error } = BUG_FILE.safeParse(parse(readFileSync(path, 'utf8')));
  if (error !== undefined) throw new Error(`${path}: ${z.prettifyError(error)}`);
  return { ...data, id, set, scenario: stringify({ name: data.title, ...data.scenario }) };
}
