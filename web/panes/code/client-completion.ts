/** Completes the members of a program's `Client`, from the published types. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
// oxlint-disable-next-line import/default -- Vite's ?raw gives the file's text
import types from '../../../src/library/simulate-types.d.ts?raw';

const CLIENT_BODY = /^export interface Client \{$(.*?)^\}/ms.exec(types)?.[1] ?? '';
const MEMBER = /(?:\/\*\*([^]*?)\*\/\n)?^ {2}(?:readonly )?(\w+)(.*);$/gm;

const MEMBERS = [...CLIENT_BODY.matchAll(MEMBER)].map(([, comment = '', label = '', signature = '']): Completion => ({
  label,
  info: `${label}${signature.replaceAll('readonly ', '')}. ${comment
    .replaceAll(/\n +\*/g, '')
    .replaceAll('`', '')
    .trim()}`,
}));

/** A client is called `zk`, has the type `Client`, or is the first parameter of an exported function. */
export function completeClient(context: CompletionContext): CompletionResult | null {
  const access = context.matchBefore(/\w+\.\w*/);
  if (access === null) return null;
  const [name = ''] = access.text.split('.');
  const declaration = new RegExp(String.raw`\b${name}: Client\b|export (?:async )?function \w+\(\s*${name}\b`);
  if (name !== 'zk' && !declaration.test(context.state.doc.toString())) return null;
  return { from: access.from + name.length + 1, options: MEMBERS, validFor: /^\w*$/ };
}
