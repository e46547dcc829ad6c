// Finds what would break a program that reads a command's output. New fields and columns are fine, and so are corrected
// figures and prose.

import { readdirSync, readFileSync } from 'node:fs';
import type { CommandResult } from './command-lines.ts';

/** Programs branch on these fields, so their values count too. */
const EXACT_FIELD =
  /\.(formatVersion|format|ok|complete|id|property|student|lab|verdict|preset)$|^\.(traceHash|units\..*)$/;

/** Returns the file with the last release's answers. */
export function findKeptResultsFile(): string {
  const names = readdirSync('test/kept').filter((name) => /^commands-.*\.json$/.test(name));
  if (names.length !== 1) throw new Error(`test/kept needs one commands-VERSION.json, but has ${names.length}.`);
  return `test/kept/${names[0]}`;
}

export function readKeptResults(): CommandResult[] {
  return JSON.parse(readFileSync(findKeptResultsFile(), 'utf8'));
}

export function findBreaks(kept: CommandResult, now: CommandResult): string[] {
  const lost = Object.entries(kept.outputs).flatMap(([name, text]) => {
    const current = now.outputs[name];
    if (current === undefined) return `${name} is missing`;
    const facts = new Set(listFacts(name, current));
    return [...new Set(listFacts(name, text))].filter((fact) => !facts.has(fact)).map((fact) => `${name} lost ${fact}`);
  });
  return now.code === kept.code ? lost : [`exit code ${now.code} instead of ${kept.code}`, ...lost];
}

/** Lists what a program may rely on. */
function listFacts(name: string, text: string): string[] {
  if (text === '') return [];
  if (name.endsWith('.csv')) return listCsvFacts(text);
  if (name.endsWith('.xml')) return [...text.matchAll(/<(\w+)([^>]*)>/g)].flatMap(listElementFacts);

  const documents = name.endsWith('.ndjson') ? text.trimEnd().split('\n') : [text];
  return documents.flatMap((each) => listJsonFacts(JSON.parse(each), ''));
}

function listCsvFacts(text: string): string[] {
  const [header = '', ...rows] = text.split(/\r?\n/);
  const columns = header.split(',').map((title, i) => `column ${i + 1}: ${title}`);
  return [...columns, `${rows.length} lines`, text.endsWith('\r\n') ? 'CRLF' : 'LF'];
}

function listElementFacts([, tag, attributes = '']: RegExpExecArray): string[] {
  return [`<${tag}>`, ...[...attributes.matchAll(/(\w+)="[^"]*"/g)].map(([, key]) => `<${tag} ${key}>`)];
}

function listJsonFacts(value: unknown, path: string): string[] {
  if (value === null) return [path];
  if (Array.isArray(value)) {
    return [path, `${path}: array`, ...value.flatMap((each) => listJsonFacts(each, `${path}[]`))];
  }

  const own = [path, `${path}: ${typeof value}`];
  if (typeof value === 'object') {
    return [...own, ...Object.entries(value).flatMap(([key, each]) => listJsonFacts(each, `${path}.${key}`))];
  }

  const written = JSON.stringify(value);
  return EXACT_FIELD.test(path) && !written.includes(' ') ? [...own, `${path} = ${written}`] : own;
}
