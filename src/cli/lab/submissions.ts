/**
 * Finds the submissions in a directory. Each of its entries ends up graded, missing, or skipped, unless it's one of
 * `SYSTEM_ENTRY` or `HANDED_OUT`.
 */

import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { isLabSource } from '../../lab/application/files.ts';
import type { LoadedLab } from '../../lab/directory/load.ts';
import { acceptedFileNames, isApplicationLab, isProgramLab, submissionFileName, type Lab } from '../../lab/lab.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';
import { classifyEntry, isFromCourseSystem, mayBeClass, type LayoutEntry, type LayoutFile } from './class-layout.ts';
import { openEntry, type TreeEntry } from './entries.ts';
import type { GradingReportJson } from './json.ts';
import { parseCanvasName, parseMoodleName, withoutCopySuffix, type CanvasUpload } from './student-names.ts';

export interface StudentFile {
  readonly lab: LoadedLab;
  readonly student: string;
  readonly file: string;
  readonly source: string;
  /** The program's other source files by name, for lab 7. */
  readonly helpers?: Readonly<Record<string, string>>;
}

interface ChosenFiles extends Pick<GradingReportJson, 'missing' | 'skipped'> {
  readonly submitted: StudentFile[];
}

export interface CollectedSubmissions extends ChosenFiles, Pick<GradingReportJson, 'unclear'> {
  /** Whether the directory holds students, even if only one, rather than one student's files. */
  readonly isClass: boolean;
}

export interface CollectOptions {
  readonly labs: readonly LoadedLab[];
  /** Paths that the command itself reads or writes, such as `--out`. */
  readonly except: readonly string[];
  /** Whether everything in the directory belongs to one student. */
  readonly isOneStudent: boolean;
  /** The level whose entries are the students, counted from 1. Without it, names and shapes decide. */
  readonly studentDepth?: number | undefined;
}

interface Search extends CollectOptions {
  /** Whether an application lab's file must also mention the functions that the lab asks for. */
  readonly needsExports: boolean;
}

/** Entries that operating systems and tools create. */
const SYSTEM_ENTRY =
  /^(\._.*|\.DS_Store|\.git(hub|ignore|attributes|keep)?|\.vscode|\.idea|\.venv|\.history|__MACOSX|__pycache__|node_modules|Thumbs\.db|desktop\.ini)$/s;
/** Entries that `lab start` and `npm test` create. */
const HANDED_OUT =
  /^(README\.md|protocol\.md|package(-lock)?\.json|tsconfig\.json|sandbox\.d\.ts|public-.*\.yaml|zablab-.*\.tgz)$/;
const HANDED_OUT_DIRECTORY = /^(hints|lab|runs)$/;
const DEPTH_MAX = 12;
const ENTRIES_MAX = 20_000;

/** One of a student's files, or something that couldn't be opened. */
interface FoundFile {
  readonly entry: TreeEntry;
  /** The name without the student's prefix. */
  readonly name: string;
  readonly lab: LoadedLab | undefined;
  /** Of several files for a lab, the least deep one is graded. */
  readonly depth: number;
  readonly problem: string | null;
  /** The student, as the name of the top-level entry gives it. */
  readonly student: string;
  /** The directory that reports name it relative to. */
  readonly base: string;
  /** Canvas's ID for the upload. A later one replaces an earlier one. */
  readonly upload?: number;
}

export function collectSubmissions(path: string, options: CollectOptions): CollectedSubmissions {
  const root = openEntry(path);
  // Among other labs' files, `repair.ts` may be a helper that has nothing to do with lab 5.
  const collected = collectBelow(root, { ...options, needsExports: options.labs.length > 1 });
  if (options.labs.length === 1 || collected.submitted.some(({ lab }) => !isApplicationLab(lab))) return collected;
  return collectBelow(root, { ...options, needsExports: false });
}

function collectBelow(root: TreeEntry, options: Search): CollectedSubmissions {
  const { path } = root;
  const listed = root.list?.() ?? 'a file';
  const own = root.list === null ? basename(dirname(resolve(path))) : withoutArchiveSuffix(root, options.labs);
  if (typeof listed === 'string') {
    return { ...chooseFiles(own, filesBelow(root, own, options), options.labs), unclear: [], isClass: false };
  }

  const entries = relevantEntries(listed, options);
  const isDirect = (entry: TreeEntry): boolean => entry.list === null && identifyLab(entry, options) !== undefined;
  const direct = entries.filter(isDirect).map((entry) => foundFile(entry, own, path, options));
  const others = entries.filter((entry) => !isDirect(entry)).map((entry) => ownedFiles(entry, direct, options));
  const { sections, unclear } = findSections(options.isOneStudent ? [] : others, direct.length > 0, options);
  const isSubmitted = (owner: Owner): boolean => hasLabFile(owner) || sections.includes(owner);
  const isKept = (owner: Owner): boolean => isSubmitted(owner) || direct.length === 0 || !isHandedOut(owner.entry);
  const owners = others.filter(isKept);
  const isClass =
    options.studentDepth !== undefined ||
    direct.length === 0 ||
    owners.some((owner) => isSubmitted(owner) || parseMoodleName(owner.entry.name) !== null);

  if (options.isOneStudent || !isClass) {
    const files = owners.flatMap((owner) =>
      owner.files.map((file) => ({ ...file, student: own, base: path, depth: file.depth + 1 })),
    );
    const chosen = chooseFiles(own, [...direct, ...files], options.labs);
    if (options.isOneStudent) return { ...chosen, unclear: [], isClass: false };

    const isHandout = entries.some(({ name }) => name === 'package.json');
    return {
      ...withUnusedEntries(chosen, owners, own),
      unclear: isHandout ? [] : unclear.map((each) => ({ ...each, student: own })),
      isClass: false,
    };
  }

  const beside = owners.filter(({ entry }) => entry.list === null).map(({ entry }) => entry);
  const unowned = owners.filter(
    (owner) => !isSubmitted(owner) && (isHidden(owner.entry) || !mayBeStudent(owner, options.labs)),
  );
  const students = groupByStudent(owners.filter((owner) => !unowned.includes(owner) && !sections.includes(owner)));
  const nested = collectSections(
    sections,
    [...students.map(({ student }) => student), ...(direct.length > 0 ? [own] : [])],
    options,
  );

  const parts = [...students.map(({ student, files }) => chooseFiles(student, files, options.labs)), ...nested];
  if (direct.length > 0) parts.unshift(chooseFiles(uniqueName(own, owners), direct, options.labs, beside));
  return {
    submitted: parts.flatMap(({ submitted }) => submitted),
    missing: parts.flatMap(({ missing }) => missing),
    skipped: [
      ...parts.flatMap(({ skipped }) => skipped),
      ...unowned.map(({ entry }) => ({
        student: own,
        file: entry.path,
        why: isHidden(entry) ? "it's hidden" : "it isn't a lab's file",
      })),
    ],
    unclear: [...unclear, ...nested.flatMap((each) => each.unclear)],
    isClass: true,
  };
}

/** A top-level entry, and the student that its name stands for. */
interface Owner {
  readonly entry: TreeEntry;
  readonly student: string;
  readonly files: readonly FoundFile[];
}

const hasLabFile = ({ files }: Owner): boolean => files.some(({ lab }) => lab !== undefined);

function describeLayout({ entry: top, files }: Owner, options: Search): LayoutEntry {
  const exact = files.filter(({ lab }) => lab !== undefined);
  const describe = ({ entry, name, lab }: FoundFile): LayoutFile => {
    // An archive that can't be opened may still be a student's.
    const parent = entry.list === null ? dirname(entry.path) : entry.path;
    const directories = entry === top || parent === top.path ? [] : relative(top.path, parent).split(sep);
    const beside = (): FoundFile[] => exact.filter((each) => dirname(each.entry.path) === parent);
    const prefix = studentPrefix(name, options.labs);
    if (prefix === undefined || isHelperOf(beside(), entry, options.labs)) {
      return { directories, name, lab: lab?.id ?? null, prefix: null };
    }

    return { directories, name, lab: identifyLab(entry, options, name.slice(prefix.length + 1))?.id ?? null, prefix };
  };
  return { name: top.name, files: files.map(describe) };
}

/** Finds the entries that are a class or a section of one, and those that may be. */
function findSections(
  owners: readonly Owner[],
  hasOwnFile: boolean,
  options: Search,
): { sections: Owner[] } & Pick<CollectedSubmissions, 'unclear'> {
  if (options.studentDepth === 1) return { sections: [], unclear: [] };
  if (options.studentDepth !== undefined) {
    return { sections: owners.filter(({ entry }) => entry.list !== null && !isHidden(entry)), unclear: [] };
  }

  const candidates = owners
    .filter((owner) => hasLabFile(owner) || !isHidden(owner.entry))
    .map((owner) => ({ owner, ...describeLayout(owner, options) }))
    .filter(({ files }) => files.some(({ lab }) => lab !== null));

  const neighborhood = {
    isAlone: !hasOwnFile && candidates.length === 1,
    mayAllBeClasses: candidates.every(mayBeClass),
    isAnyoneGradable:
      hasOwnFile ||
      groupByStudent(owners).some(
        ({ student, files }) => chooseFiles(student, files, options.labs).submitted.length > 0,
      ),
  };

  const layouts = candidates.map((each) => ({ owner: each.owner, layout: classifyEntry(each, neighborhood) }));
  return {
    sections: layouts.filter(({ layout }) => layout.kind === 'class').map(({ owner }) => owner),
    unclear: layouts.flatMap(({ owner: { student, entry }, layout }) =>
      layout.kind === 'unclear'
        ? { student, directory: join(entry.path, ...layout.directories), found: [...layout.names] }
        : [],
    ),
  };
}

/** A name that occurs twice gets its section's name too. `taken` are the students outside the sections. */
function collectSections(
  sections: readonly Owner[],
  taken: readonly string[],
  options: Search,
): Omit<CollectedSubmissions, 'isClass'>[] {
  const studentDepth = options.studentDepth === undefined ? undefined : options.studentDepth - 1;
  const parts = sections.map(({ entry }) => collectBelow(entry, { ...options, studentDepth }));
  const names = [
    ...taken,
    ...parts.flatMap(({ submitted, missing }) => [
      ...new Set([...submitted, ...missing].map(({ student }) => student)),
    ]),
  ];
  return parts.map(({ submitted, missing, skipped, unclear }, i) => {
    const qualify = <T extends { readonly student: string }>(each: T): T =>
      names.indexOf(each.student) === names.lastIndexOf(each.student)
        ? each
        : { ...each, student: `${each.student} (${sections[i]?.entry.name})` };
    return {
      submitted: submitted.map(qualify),
      missing: missing.map(qualify),
      skipped: skipped.map(qualify),
      unclear: unclear.map(qualify),
    };
  });
}

const isHandedOut = ({ name, list }: TreeEntry): boolean =>
  (list === null ? HANDED_OUT : HANDED_OUT_DIRECTORY).test(name);

const isHidden = ({ name }: TreeEntry): boolean => name.startsWith('.');

/**
 * A loose file such as a README or a roster is nobody's, unless it resembles a lab's file or a course system named it
 * after a student.
 */
function mayBeStudent({ entry, files }: Owner, labs: readonly Lab[]): boolean {
  if (entry.list !== null || isFromCourseSystem(entry.name) || parseCanvasName(entry.name) !== null) return true;
  if (isHandedOut(entry)) return false;

  const name = entry.name.toLowerCase();
  const endsWithLab = labs.some(({ id }) => name.includes(`_${id}.`) || name.includes(`-${id}.`));
  return endsWithLab || name.endsWith('.tgz') || files.some((file) => mayBeWork(file, labs));
}

function relevantEntries(entries: readonly TreeEntry[], options: Search): TreeEntry[] {
  const { except, labs } = options;
  const present = [...new Set(entries.flatMap((entry) => identifyLab(entry, options) ?? []))];
  // A program's helper may have the same name as one of a lab's own files.
  const isLabsOwn = (name: string): boolean =>
    !present.some(isProgramLab) &&
    isLabSource(name) &&
    labFor(name, labs) === undefined &&
    present.some(({ files }) => Object.hasOwn(files, name));
  return entries.filter(
    ({ name, path }) =>
      !SYSTEM_ENTRY.test(name) && !isLabsOwn(name) && !except.some((each) => resolve(each) === resolve(path)),
  );
}

function foundFile(entry: TreeEntry, student: string, base: string, options: Search, name = entry.name): FoundFile {
  return { entry, name, lab: identifyLab(entry, options, name), depth: 0, problem: null, student, base };
}

function identifyLab(entry: TreeEntry, { labs, needsExports }: Search, name = entry.name): LoadedLab | undefined {
  const lab = labFor(name, labs);
  if (lab === undefined || !needsExports || !isApplicationLab(lab)) return lab;
  const bytes = entry.read();
  return typeof bytes === 'string' || lab.requiredExports.every((each) => decodeLeniently(bytes).includes(each))
    ? lab
    : undefined;
}

/** Course systems export either a directory per student, or files with names such as `alice_vote.ts`. */
function ownedFiles(entry: TreeEntry, direct: readonly FoundFile[], options: Search): Owner {
  if (entry.list !== null) {
    const student = withoutArchiveSuffix(entry, options.labs);
    return { entry, student, files: filesBelow(entry, student, options) };
  }

  const student = studentPrefix(entry.name, options.labs);
  const base = dirname(entry.path);
  if (student !== undefined && !isHelperOf(direct, entry, options.labs)) {
    const file = foundFile(entry, student, base, options, entry.name.slice(student.length + 1));
    if (file.lab !== undefined) return { entry, student, files: [file] };
  }

  return { entry, student: entry.name, files: [foundFile(entry, entry.name, base, options)] };
}

function studentPrefix(name: string, labs: readonly Lab[]): string | undefined {
  const split = [...name.matchAll(/(?<=.)[_-]/gs)].findLast(
    ({ index }) => labFor(name.slice(index + 1), labs) !== undefined,
  );
  return split === undefined ? undefined : name.slice(0, split.index);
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

/**
 * Moodle gives a participant one entry for each kind of submission, and Canvas one for each file. Files come before
 * directories.
 */
function groupByStudent(owners: readonly Owner[]): Pick<Owner, 'student' | 'files'>[] {
  const groups = new Map<string, Pick<Owner, 'student' | 'files'>>();
  const uploads = findCanvasUploads(owners);
  for (const owner of owners.toSorted((a, b) => Number(a.entry.list !== null) - Number(b.entry.list !== null))) {
    const { student } = owner;
    const upload = uploads.get(owner);
    const id = parseMoodleName(student)?.number ?? upload?.user;
    const key = id === undefined ? student : `/${id}`;
    const files = upload === undefined ? owner.files : uploadedFiles(owner, upload);
    const earlier = groups.get(key);
    groups.set(key, { student: earlier?.student ?? student, files: [...(earlier?.files ?? []), ...files] });
  }
  return [...groups.values()];
}

/**
 * Canvas never gives two files of one user the same name, so `lab_2026_1001_vote.ts` and `lab_2026_1002_vote.ts` are
 * two students'.
 */
function findCanvasUploads(owners: readonly Owner[]): Map<Owner, CanvasUpload> {
  const uploads = owners.flatMap((owner) => {
    const upload = owner.entry.list === null || owner.entry.isArchive ? parseCanvasName(owner.entry.name) : null;
    return upload === null ? [] : [[owner, upload] as const];
  });

  const names = uploads.map(([, { user, fileName }]) => `${user}/${fileName}`);
  const shared = new Set(
    uploads
      .filter(([, { user, fileName }], i) => names.indexOf(`${user}/${fileName}`) !== i)
      .map(([, { user }]) => user),
  );

  // So are `hw_2026_1001_alice.zip` and `hw_2026_1002_bob.zip`, because a resubmission keeps its name apart from a
  // number.
  const titles = new Map<string, string>();
  for (const [{ files }, { user, fileName }] of uploads) {
    if (!files.some(({ lab }) => lab !== undefined && labFor(fileName, [lab]) === undefined)) continue;
    const title = withoutCopySuffix(fileName);
    if ((titles.get(user) ?? title) !== title) shared.add(user);
    titles.set(user, title);
  }

  return new Map(uploads.filter(([, { user }]) => !shared.has(user)));
}

function uploadedFiles({ entry, files }: Owner, { fileId, fileName }: CanvasUpload): FoundFile[] {
  return files.map((file) => ({
    ...file,
    upload: fileId,
    entry: file.entry === entry ? { ...entry, name: fileName } : file.entry,
  }));
}

function filesBelow(top: TreeEntry, student: string, options: Search): FoundFile[] {
  const files: FoundFile[] = [];
  let entries = 0;
  const visit = (entry: TreeEntry, depth: number): void => {
    const base = entry === top || top.isArchive ? dirname(top.path) : top.path;
    const isTooLarge = depth > DEPTH_MAX || ++entries > ENTRIES_MAX;
    const listed =
      entry.list === null ? null : isTooLarge ? 'nested too deeply, or among too many files' : entry.list();
    if (listed === null || typeof listed === 'string') {
      return void files.push({ ...foundFile(entry, student, base, options), depth, problem: listed });
    }

    // A file that's already unpacked comes before its copy in an archive.
    for (const each of relevantEntries(listed, options)) visit(each, depth + (entry.isArchive ? 1.5 : 1));
  };

  visit(top, 0);
  return files;
}

/**
 * Accepts the changes that browsers, editors, and course systems make: `Vote.ts`, `vote (1).ts`, `vote-1.ts`, and
 * `vote.ts.txt`.
 */
function labFor<T extends Lab>(name: string, labs: readonly T[]): T | undefined {
  const lowercase = name.toLowerCase().replace(/\.txt$/, '');
  const withName = (plain: string): T | undefined => labs.find((lab) => acceptedFileNames(lab).includes(plain));
  return withName(lowercase) ?? withName(withoutCopySuffix(lowercase));
}

/** Picks one student's file for each lab. If two are equally likely, neither is graded. */
function chooseFiles(
  student: string,
  all: readonly FoundFile[],
  labs: readonly LoadedLab[],
  beside: readonly TreeEntry[] = [],
): ChosenFiles {
  const files = [...all];
  const submitted: StudentFile[] = [];
  const used = new Set<TreeEntry>();
  for (const lab of labs) {
    const rank = ({ depth, name }: FoundFile): number => depth + (name === submissionFileName(lab) ? 0 : 0.1);

    // A later `raft_log.py` is a helper, and doesn't replace `log.py`.
    const upload = (file: FoundFile): number => (file.entry.name === file.name ? (file.upload ?? 0) : 0);
    const compare = (a: FoundFile, b: FoundFile): number => upload(b) - upload(a) || rank(a) - rank(b);
    const [best, second] = files.filter((file) => file.lab === lab).sort(compare);
    if (best === undefined || (second !== undefined && compare(best, second) === 0)) continue;

    const { entry } = best;
    const bytes = entry.read();
    if (typeof bytes === 'string') {
      files[files.indexOf(best)] = { ...best, problem: bytes };
      continue;
    }

    const helpers = isProgramLab(lab) ? readHelpers(entry, [...files.map((file) => file.entry), ...beside], lab) : [];
    for (const each of [entry, ...helpers.map(([helper]) => helper)]) used.add(each);
    const sources =
      helpers.length === 0
        ? {}
        : {
            helpers: Object.fromEntries(
              helpers.flatMap(([helper, source]) =>
                helperNames(
                  helper,
                  helpers.map(([each]) => each),
                ).map((name) => [name, source]),
              ),
            ),
          };

    submitted.push({
      lab,
      student: best.student === all[0]?.student ? student : best.student,
      file: entry.path,
      // Letters that aren't UTF-8 are usually in comments, and shouldn't cost a grade.
      source: decodeLeniently(bytes),
      ...sources,
    });
  }

  const [first] = submitted;
  if (first === undefined) return { submitted, missing: [{ student, found: describeFiles(files, labs) }], skipped: [] };

  const unused = files.filter(
    (file) => !used.has(file.entry) && (file.problem !== null || file.depth === 0 || mayBeWork(file, labs)),
  );
  const whyNot = ({ problem }: FoundFile): string =>
    problem === null ? `${first.file} is the submission` : `it can't be read (${problem})`;
  return {
    submitted,
    missing: [],
    skipped: unused.map((file) => ({ student: first.student, file: file.entry.path, why: whyNot(file) })),
  };
}

/** Whether the student may have meant this file to be graded. */
function mayBeWork({ entry, lab }: FoundFile, labs: readonly Lab[]): boolean {
  const name = entry.name.toLowerCase();
  const isSimilar = (accepted: string): boolean =>
    extname(accepted) === extname(name) || name.startsWith(basename(accepted, extname(accepted)));
  const isGenerated = isHandedOut(entry) || HANDED_OUT_DIRECTORY.test(basename(dirname(entry.path)));
  if (lab !== undefined || /\.(tar|gz|7z|rar)$/.test(name)) return true;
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
function withUnusedEntries(chosen: ChosenFiles, owners: readonly Owner[], student: string): ChosenFiles {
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
    return typeof bytes === 'string' ? [] : [[entry, decodeLeniently(bytes)]];
  });
}

/**
 * Canvas turns a second upload of `Store.java` into `Store-1.java`, so a helper gets its original name back, unless
 * another one needs it too. A script may really be named `step-1.py`, and keeps that name as well. A compiler would
 * refuse two copies.
 */
function helperNames({ name, path }: TreeEntry, all: readonly TreeEntry[]): string[] {
  const original = withoutCopySuffix(name);
  const isShared = all.filter((each) => withoutCopySuffix(each.name) === original).length > 1;
  if (name === basename(path) || isShared) return [name];
  return /\.(py|ts|js)$/.test(name) ? [name, original] : [original];
}
