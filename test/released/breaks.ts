// Finds what would break a program that reads a command's output. New fields and columns are fine, and so are corrected
// figures and prose.

import { readdirSync, readFileSync } from 'node:fs';
import type { CommandResult } from './command-lines.ts';

/** 0.4.0 broke these, so they're held to the exit codes that 0.3.0's users expect. */
const REPAIRED_CODES: Readonly<Record<string, number>> = {
  'run experiments/large-snapshot --jobs 1': 0,
  'serve --check command-inputs/missing-dynamic.cfg': 1,
  'serve --check command-inputs/mirror.yml': 0,
  'serve --check command-inputs/own-command.yml': 0,
  'lab grade command-inputs/class --lab vote --runs 1 --jobs 1': 0,
};

/** Programs branch on these fields, so their values count too. */
const EXACT_FIELD =
  /\.(formatVersion|format|ok|complete|id|property|student|lab|verdict|preset)$|^\.(traceHash|units\..*)$/;

export function readKeptResults(): CommandResult[] {
  return readdirSync('test/kept')
    .filter((name) => /^commands-.*\.json$/.test(name))
    .flatMap((name): CommandResult[] => JSON.parse(readFileSync(`test/kept/${name}`, 'utf8')));
}

/** Each command line with its answers from every release, so that it needs to run only once. */
export function readKeptAnswers(): [line: string, answers: CommandResult[]][] {
  const kept = readKeptResults();
  return [...new Set(kept.map(({ line }) => line))].map((line) => [line, kept.filter((each) => each.line === line)]);
}

export function findBreaks(kept: CommandResult, now: CommandResult): string[] {
  const code = REPAIRED_CODES[kept.line] ?? kept.code;
  const lost = Object.entries(kept.outputs).flatMap(([name, text]) => {
    const current = now.outputs[name];
    if (current === undefined) return `${name} is missing`;
    const facts = new Set(listFacts(name, current));
    // The byte order mark was another of 0.4.0's breaks.
    return [...new Set(listFacts(name, text.replace(/^\ufeff/, '')))].flatMap((fact) =>
      facts.has(fact) ? [] : `${name} lost ${fact}`,
    );
  });
  return now.code === code ? lost : [`exit code ${now.code} instead of ${code}`, ...lost];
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
