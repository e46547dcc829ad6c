/** Finds the submissions in a directory. Each of its entries ends up graded, missing, or skipped, unless it's one of `SYSTEM_ENTRY` or `HANDED_OUT`. */
import { basename, dirname, extname, relative, resolve } from 'node:path';
import type { LoadedLab } from '../../lab/directory/load.ts';
import { acceptedFileNames, isProgramLab, submissionFileName, type Lab } from '../../lab/lab.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { openEntry, type TreeEntry } from './entries.ts';
import type { GradingReportJson } from './json.ts';
import { parseMoodleName } from './student-names.ts';

export interface StudentFile {
  readonly lab: LoadedLab;
  readonly student: string;
  readonly file: string;
  readonly source: string;
  /** The program's other source files by name, for lab 7. */
  readonly helpers?: Readonly<Record<string, string>>;
}

export interface CollectedSubmissions extends Pick<GradingReportJson, 'missing' | 'skipped'> {
  readonly submitted: StudentFile[];
}

export interface CollectOptions {
  readonly labs: readonly LoadedLab[];
  /** Paths that the command itself reads or writes, such as `--out`. */
  readonly except: readonly string[];
  /** Whether everything in the directory belongs to one student. */
  readonly isOneStudent: boolean;
}

/** Entries that operating systems and tools create. */
const SYSTEM_ENTRY =
  /^(\._.*|\.DS_Store|\.git(hub|ignore|attributes|keep)?|\.vscode|\.idea|\.venv|\.history|__MACOSX|__pycache__|node_modules|Thumbs\.db|desktop\.ini)$/s;
/** Entries that `lab start` and `npm test` create. */
const HANDED_OUT = /^(README\.md|protocol\.md|package(-lock)?\.json|tsconfig\.json|sandbox\.d\.ts|public-.*\.yaml|zablab-.*\.tgz)$/;
const HANDED_OUT_DIRECTORY = /^(hints|lab|runs)$/;
/** Canvas puts the student's name and two IDs before the name of a file. */
const CANVAS_NAME = /^\D+_\d{3,}_\d{3,}_/;
const DEPTH_MAX = 12;
const ENTRIES_MAX = 20_000;

/** One of a student's files, or something that couldn't be opened. */
interface FoundFile {
  readonly entry: TreeEntry;
  /** The name without the student's prefix. */
  readonly name: string;
  /** Of several files for a lab, the least deep one is graded. */
  readonly depth: number;
  readonly problem: string | null;
  /** The student, as the name of the top-level entry gives it. */
  readonly student: string;
  /** The directory that reports name it relative to. */
  readonly base: string;
}

export function collectSubmissions(path: string, options: CollectOptions): CollectedSubmissions {
  const root = openEntry(path);
  const listed = root.list?.() ?? 'a file';
  const own = root.list === null ? basename(dirname(resolve(path))) : withoutArchiveSuffix(root, options.labs);
  if (typeof listed === 'string') return chooseFiles(own, filesBelow(root, own, options), options.labs);
  const entries = listed.filter((entry) => isRelevant(entry, options));
  const isDirect = (entry: TreeEntry): boolean => entry.list === null && labFor(entry.name, options.labs) !== undefined;
  const direct = entries.filter(isDirect).map((entry) => foundFile(entry, own, path));
  const others = entries.filter((entry) => !isDirect(entry)).map((entry) => ownedFiles(entry, direct, options));
  const isSubmitted = ({ files }: Owner): boolean => files.some(({ name }) => labFor(name, options.labs) !== undefined);
  const isKept = (owner: Owner): boolean => isSubmitted(owner) || direct.length === 0 || !isHandedOut(owner.entry);
  const owners = others.filter(isKept);
  const isClass = direct.length === 0 || owners.some((owner) => isSubmitted(owner) || parseMoodleName(owner.entry.name) !== null);
  if (options.isOneStudent || !isClass) {
    const files = owners.flatMap((owner) => owner.files.map((file) => ({ ...file, student: own, base: path, depth: file.depth + 1 })));
    const chosen = chooseFiles(own, [...direct, ...files], options.labs);
    return options.isOneStudent ? chosen : withUnusedEntries(chosen, owners, own);
  }
  const beside = owners.filter(({ entry }) => entry.list === null).map(({ entry }) => entry);
  const unowned = owners.filter((owner) => !isSubmitted(owner) && (isHidden(owner.entry) || !mayBeStudent(owner, options.labs)));
  const parts = groupByStudent(owners.filter((owner) => !unowned.includes(owner))).map(({ student, files }) =>
    chooseFiles(student, files, options.labs),
  );
  if (direct.length > 0) parts.unshift(chooseFiles(uniqueName(own, owners), direct, options.labs, beside));
  return {
    submitted: parts.flatMap(({ submitted }) => submitted),
    missing: parts.flatMap(({ missing }) => missing),
    skipped: [
      ...parts.flatMap(({ skipped }) => skipped),
      ...unowned.map(({ entry }) => ({ student: own, file: entry.path, why: isHidden(entry) ? "it's hidden" : "it isn't a lab's file" })),
    ],
  };
}

/** A top-level entry, and the student that its name stands for. */
interface Owner {
  readonly entry: TreeEntry;
  readonly student: string;
  readonly files: readonly FoundFile[];
}

const isHandedOut = ({ name, list }: TreeEntry): boolean => (list === null ? HANDED_OUT : HANDED_OUT_DIRECTORY).test(name);

const isHidden = ({ name }: TreeEntry): boolean => name.startsWith('.');

/** A loose file such as a README or a roster is nobody's, unless it resembles a lab's file or a course system named it after a student. */
function mayBeStudent({ entry, files }: Owner, labs: readonly Lab[]): boolean {
  if (entry.list !== null || parseMoodleName(entry.name) !== null || CANVAS_NAME.test(entry.name)) return true;
  if (isHandedOut(entry)) return false;
  const name = entry.name.toLowerCase();
  const endsWithLab = labs.some(({ id }) => name.includes(`_${id}.`) || name.includes(`-${id}.`));
  return endsWithLab || name.endsWith('.tgz') || files.some((file) => mayBeWork(file, labs));
}

function isRelevant({ name, path }: TreeEntry, { except }: CollectOptions): boolean {
  return !SYSTEM_ENTRY.test(name) && !except.some((each) => resolve(each) === resolve(path));
}

function foundFile(entry: TreeEntry, student: string, base: string, depth = 0, problem: string | null = null): FoundFile {
  return { entry, name: entry.name, depth, problem, student, base };
}

/** Course systems export either a directory per student, or files with names such as `alice_vote.ts`. */
function ownedFiles(entry: TreeEntry, direct: readonly FoundFile[], options: CollectOptions): Owner {
  if (entry.list !== null) {
    const student = withoutArchiveSuffix(entry, options.labs);
    return { entry, student, files: filesBelow(entry, student, options) };
  }
  const split = [...entry.name.matchAll(/(?<=.)[_-]/gs)].findLast(
    ({ index }) => labFor(entry.name.slice(index + 1), options.labs) !== undefined,
  );
  const file = foundFile(entry, entry.name, dirname(entry.path));
  if (split === undefined || isHelperOf(direct, entry, options.labs)) return { entry, student: entry.name, files: [file] };
  const student = entry.name.slice(0, split.index);
  return { entry, student, files: [{ ...file, student, name: entry.name.slice(split.index + 1) }] };
}

/** Beside `log.py`, `raft_log.py` is a part of that program, unless it has a main loop of its own. */
function isHelperOf(direct: readonly FoundFile[], entry: TreeEntry, labs: readonly Lab[]): boolean {
  const isBesideProgram = direct.some(
    ({ name }) => extname(name) === extname(entry.name) && labFor(name, labs.filter(isProgramLab)) !== undefined,
  );
  return isBesideProgram && !/stdin|readSync\(0|System\.in\b/i.test(entry.read().toString());
}

function withoutArchiveSuffix({ name, isArchive }: TreeEntry, labs: readonly Lab[]): string {
  if (!isArchive) return name;
  const stem = name.slice(0, -'.zip'.length);
  const [, student = stem, suffix = ''] = /^(.+)[_-]([^_-]+)$/s.exec(stem) ?? [];
  return labs.some(({ id }) => id === suffix.toLowerCase()) ? student : stem;
}

/** A stray file at the top takes the directory's name, which may also be a student's. */
function uniqueName(name: string, owners: readonly Owner[]): string {
  return owners.some(({ student }) => student === name) ? uniqueName(`${name} (top level)`, owners) : name;
}

/** Moodle gives a participant one entry for each kind of submission. Files come before directories. */
function groupByStudent(owners: readonly Owner[]): Pick<Owner, 'student' | 'files'>[] {
  const groups = new Map<string, Pick<Owner, 'student' | 'files'>>();
  for (const { student, files } of owners.toSorted((a, b) => Number(a.entry.list !== null) - Number(b.entry.list !== null))) {
    const participant = parseMoodleName(student);
    const key = participant === null ? student : `/${participant.number}`;
    const earlier = groups.get(key);
    groups.set(key, { student: earlier?.student ?? student, files: [...(earlier?.files ?? []), ...files] });
  }
  return [...groups.values()];
}

function filesBelow(top: TreeEntry, student: string, options: CollectOptions): FoundFile[] {
  const files: FoundFile[] = [];
  let entries = 0;
  const visit = (entry: TreeEntry, depth: number): void => {
    const base = entry === top || top.isArchive ? dirname(top.path) : top.path;
    const isTooLarge = depth > DEPTH_MAX || ++entries > ENTRIES_MAX;
    const listed = entry.list === null ? null : isTooLarge ? 'nested too deeply, or among too many files' : entry.list();
    if (listed === null || typeof listed === 'string') return void files.push(foundFile(entry, student, base, depth, listed));
    // A file that's already unpacked comes before its copy in an archive.
    for (const each of listed) if (isRelevant(each, options)) visit(each, depth + (entry.isArchive ? 1.5 : 1));
  };
  visit(top, 0);
  return files;
}

/** Accepts the changes that browsers, editors, and course systems make: `Vote.ts`, `vote (1).ts`, `vote-1.ts`, and `vote.ts.txt`. */
function labFor<T extends Lab>(name: string, labs: readonly T[]): T | undefined {
  const lowercase = name.toLowerCase().replace(/\.txt$/, '');
  const withName = (plain: string): T | undefined => labs.find((lab) => acceptedFileNames(lab).includes(plain));
  return withName(lowercase) ?? withName(lowercase.replace(/( ?\(\d+\)|-\d+)(?=\.\w+$)/, ''));
}

/** Picks one student's file for each lab. If two are equally likely, neither is graded. */
function chooseFiles(
  student: string,
  all: readonly FoundFile[],
  labs: readonly LoadedLab[],
  beside: readonly TreeEntry[] = [],
): CollectedSubmissions {
  const files = [...all];
  const submitted: StudentFile[] = [];
  const used = new Set<TreeEntry>();
  for (const lab of labs) {
    const rank = ({ depth, name }: FoundFile): number => depth + (name === submissionFileName(lab) ? 0 : 0.1);
    const [best, second] = files.filter(({ name }) => labFor(name, labs) === lab).sort((a, b) => rank(a) - rank(b));
    if (best === undefined || (second !== undefined && rank(second) === rank(best))) continue;
    const { entry } = best;
    const bytes = entry.read();
    if (typeof bytes === 'string') {
      files[files.indexOf(best)] = { ...best, problem: bytes };
      continue;
    }
    const helpers = isProgramLab(lab) ? readHelpers(entry, [...files.map((file) => file.entry), ...beside], lab) : [];
    for (const each of [entry, ...helpers.map(([helper]) => helper)]) used.add(each);
    const sources = helpers.length === 0 ? {} : { helpers: Object.fromEntries(helpers.map(([{ name }, source]) => [name, source])) };
    submitted.push({
      lab,
      student: best.student === all[0]?.student ? student : best.student,
      file: entry.path,
      source: decodeSource(bytes),
      ...sources,
    });
  }
  const [first] = submitted;
  if (first === undefined) return { submitted, missing: [{ student, found: describeFiles(files, labs) }], skipped: [] };
  const unused = files.filter((file) => !used.has(file.entry) && (file.problem !== null || file.depth === 0 || mayBeWork(file, labs)));
  const whyNot = ({ problem }: FoundFile): string =>
    problem === null ? `${first.file} is the submission` : `it can't be read (${problem})`;
  return { submitted, missing: [], skipped: unused.map((file) => ({ student: first.student, file: file.entry.path, why: whyNot(file) })) };
}

/** Whether the student may have meant this file to be graded. */
function mayBeWork({ entry }: FoundFile, labs: readonly Lab[]): boolean {
  const name = entry.name.toLowerCase();
  const isSimilar = (accepted: string): boolean =>
    extname(accepted) === extname(name) || name.startsWith(basename(accepted, extname(accepted)));
  const isGenerated = isHandedOut(entry) || HANDED_OUT_DIRECTORY.test(basename(dirname(entry.path)));
  if (labFor(name, labs) !== undefined || /\.(tar|gz|7z|rar)$/.test(name)) return true;
  return !isGenerated && labs.flatMap(acceptedFileNames).some(isSimilar);
}

/** The likeliest files come first, because reports show only a few. */
function describeFiles(files: readonly FoundFile[], labs: readonly Lab[]): string[] {
  const isLikely = (file: FoundFile): number => Number(file.problem !== null || mayBeWork(file, labs));
  return files
    .toSorted((a, b) => isLikely(b) - isLikely(a))
    .map(({ entry, base, problem }) => `${relative(base, entry.path)}${problem === null ? '' : ` (${problem})`}`);
}

/** A directory with a lab's file looks like one student's. If it's really a class, these notes show who was left out. */
function withUnusedEntries(chosen: CollectedSubmissions, owners: readonly Owner[], student: string): CollectedSubmissions {
  const [first] = chosen.submitted;
  const isNamed = ({ entry, files }: Owner): boolean =>
    chosen.submitted.some(({ helpers = {} }) => Object.hasOwn(helpers, entry.name)) ||
    chosen.skipped.some(({ file }) => files.some((each) => each.entry.path === file));
  const why = first === undefined ? "it isn't a lab's file" : `${first.file} is the submission`;
  const unused = owners.filter((owner) => !isNamed(owner)).map(({ entry }) => ({ student, file: entry.path, why }));
  return { ...chosen, skipped: [...chosen.skipped, ...unused] };
}

/** Reads the files in the same language next to a program. */
function readHelpers(main: TreeEntry, entries: readonly TreeEntry[], lab: Lab): [TreeEntry, string][] {
  const extension = extname(main.name.toLowerCase().replace(/\.txt$/, ''));
  return entries.flatMap((entry): [TreeEntry, string][] => {
    const isHelper = entry !== main && dirname(entry.path) === dirname(main.path) && extname(entry.name) === extension;
    const isCopy = labFor(entry.name, [lab]) !== undefined || labFor(main.name, [lab]) === undefined;
    const bytes = isHelper && !isCopy ? entry.read() : '';
    return typeof bytes === 'string' ? [] : [[entry, decodeSource(bytes)]];
  });
}

/** Files that are not UTF-8 are decoded anyway: the affected letters are usually in comments. */
function decodeSource(bytes: Uint8Array): string {
  return decodeTextFile(bytes) ?? new TextDecoder().decode(bytes);
}
