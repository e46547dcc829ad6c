/** Completes the members of a program's `Client` and of a `Stat`, from the published types. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
// oxlint-disable-next-line import/default -- Vite's ?raw gives the file's text
import types from '../../../src/library/simulate-types.d.ts?raw';

const MEMBER = /(?:\/\*\*([^]*?)\*\/\n)?^ {2}(?:readonly )?(\w+)(.*);$/gm;

const CLIENT_MEMBERS = listMembers('Client');
const STAT_MEMBERS = listMembers('Stat');

export function completeClient(context: CompletionContext): CompletionResult | null {
  const access = context.matchBefore(/\w+[?!]?\.\w*/);
  if (access === null) return null;

  const [name = ''] = access.text.split(/\W/);
  const source = context.state.doc.toString();
  const result = { from: access.from + access.text.indexOf('.') + 1, validFor: /^\w*$/ };
  if (isStat(name, source)) return { ...result, options: STAT_MEMBERS };
  return isClient(name, source) ? { ...result, options: CLIENT_MEMBERS } : null;
}

/** A client is called `zk`, has the type `Client`, or is the first parameter of an exported function. */
function isClient(name: string, source: string): boolean {
  const declaration = new RegExp(String.raw`\b${name}: Client\b|export (?:async )?function \w+\(\s*${name}\b`);
  return name === 'zk' || declaration.test(source);
}

/** A Stat is named like one, has that type, or comes from `get`, `exists`, or `set`. */
function isStat(name: string, source: string): boolean {
  const declaration = new RegExp(
    String.raw`\b${name}: Stat\b|\bstat: ${name}\b|\b${name} = await \w+\.(?:exists|set)\(`,
  );
  return name === 'stat' || name.endsWith('Stat') || declaration.test(source);
}

function listMembers(type: string): Completion[] {
  const body = new RegExp(String.raw`^export interface ${type} \{$(.*?)^\}`, 'ms').exec(types)?.[1] ?? '';
  return [...body.matchAll(MEMBER)].map(([, comment = '', label = '', signature = '']) => {
    const description = comment.replaceAll(/\n +\*/g, '').replaceAll('`', '');
    return { label, info: `${label}${signature.replaceAll('readonly ', '')}. ${description.trim()}` };
  });
}
