/**
 * The user's code for a lab, or their change to Zab. Each version of it is an entry of their work. A tab continues with
 * the version that it had, or else with the latest one, and only typing ever changes a version's text.
 */
import { hashString } from '../../src/base/hash.ts';
import { normalizeSource } from '../../src/programs/files.ts';
import { readTabStorage, writeTabStorage } from '../browser/tab-storage.ts';
import { detachDraft, linkDraft, programKey, readLinkedWork, readOwnWork } from './saved-draft.ts';
import { deleteWork, listWork, makeWorkId, saveWork, workStore, type Work } from './saved-work.ts';

export interface StoredProgram {
  readonly name: string;
  readonly starter: string;
  /** Other texts that the user didn't write, so replacing one loses nothing. */
  readonly examples?: readonly string[];
}

interface OpenLab extends StoredProgram {
  readonly file: string;
}

/** The text in this tab's editors, by program. What other tabs store mustn't change what's graded here. */
const shown = new Map<string, string>();
/** By program, the hashes of the user's text that this tab replaced last, and of the given text that took its place. */
const replacements = readTabStorage<Record<string, { readonly own: number; readonly given: number } | undefined>>(
  'replacements',
  {},
);
let switches = 0;
let openLab = readTabStorage<OpenLab | null>('open-lab', null);

/** Null if the user has no version of it. */
export function readProgram(name: string): string | null {
  return shown.get(name) ?? findVersion(name)?.text ?? null;
}

export const loadProgram = ({ name, starter }: StoredProgram): string => readProgram(name) ?? starter;

/** Returns the text for a new editor, and makes edits go to that version. */
export function openProgram({ name, starter }: StoredProgram): string {
  const version = findVersion(name);
  const text = version?.text ?? starter;
  linkDraft(programKey(name), version);
  shown.set(name, text);
  workStore.set({});
  return text;
}

/**
 * Stores an edit. A text that's stored already continues as that version, so Undo never overwrites one version with
 * another.
 */
export function saveProgram(name: string, text: string, isGiven = false): void {
  const key = programKey(name);
  const same = listWork(name).find((each) => each.text === text);
  const entry = same ?? { id: readOwnWork(key)?.id ?? makeWorkId(), text, program: name, ...(isGiven && { isGiven }) };
  shown.set(name, text);
  linkDraft(key, entry);
  saveWork(entry);
}

/**
 * Continues with another text, and keeps the current one as a version. `isGiven` says that the user didn't write the
 * new one.
 */
export function switchProgram(program: StoredProgram, text: string, isGiven: boolean): void {
  const { name } = program;
  const current = loadProgram(program);
  const isOwn = !givenTextTest(program)(current);

  // Another tab may have deleted or edited it.
  if (isOwn && !listWork(name).some((each) => each.text === current)) saveProgram(name, current);
  const own = isOwn ? hashString(current) : replacements[programKey(name)]?.own;
  replacements[programKey(name)] = isGiven && own !== undefined ? { own, given: hashString(text) } : undefined;
  writeTabStorage('replacements', replacements);
  switches += 1;
  detachDraft(programKey(name));
  saveProgram(name, text, isGiven);
}

/** After a switch, an editor's undo history belongs to another version. */
export const countProgramSwitches = (): number => switches;

/** The versions that the user wrote, except the one in this tab. The latest comes first. */
export function listOtherVersions(program: StoredProgram): Work[] {
  const all = listWork(program.name);
  const current = loadProgram(program);
  const isGiven = givenTextTest(program);
  const isFirst = (work: Work): boolean => all.find(({ text }) => text === work.text) === work;
  return all.filter((work) => work.text !== current && isFirst(work) && !isGiven(work.text));
}

export function hasNewerVersion(program: StoredProgram): boolean {
  const [latest] = listOtherVersions(program);
  const own = readLinkedWork(programKey(program.name));
  if (latest === undefined || own === null) return latest !== undefined && givenTextTest(program)(loadProgram(program));
  return Number(latest.editedAt) > Number(own.editedAt) || latest.id === own.id;
}

/** The user's own text, if the starter, an example, or a link's code has taken its place. */
export function findReplacedText(program: StoredProgram): string | null {
  const key = programKey(program.name);
  const current = loadProgram(program);
  const { own, given } = replacements[key] ?? {};
  if (given !== hashString(current) && (readLinkedWork(key) === null || !givenTextTest(program)(current))) return null;

  const others = listOtherVersions(program);
  return (others.find(({ text }) => hashString(text) === own) ?? others[0])?.text ?? null;
}

/** Several tabs may each have kept a copy of one text. */
export function deleteVersion(name: string, text: string): void {
  for (const each of listWork(name)) if (each.text === text) deleteWork(each.id);
}

export function rememberOpenLab(lab: OpenLab): void {
  openLab = lab;
  writeTabStorage('open-lab', lab);
}

/**
 * Applies an edit in the workbench to the lab's program, if that's the very text that was edited. An older run mustn't
 * replace newer work.
 */
export function carryEditToLab(file: string, before: string, after: string): void {
  if (openLab !== null && isLabText(file, before)) saveProgram(openLab.name, after);
}

export function isLabText(file: string, text: string): boolean {
  return openLab?.file === file && normalizeSource(loadProgram(openLab)) === normalizeSource(text);
}

/** An editor has only `\n`, but an instructor's starter may come from Windows. */
export const isSameText = (a: string, b: string): boolean => a.replaceAll('\r\n', '\n') === b.replaceAll('\r\n', '\n');

function findVersion(name: string): Work | null {
  return readLinkedWork(programKey(name)) ?? listWork(name)[0] ?? null;
}

/** Returns a test for the texts that the user didn't write. */
function givenTextTest({ name, starter, examples = [] }: StoredProgram): (text: string) => boolean {
  const linked = listWork(name).flatMap((each) => (each.isGiven === true ? each.text : []));
  return (text) => [starter, ...examples, ...linked].some((given) => isSameText(text, given));
}
