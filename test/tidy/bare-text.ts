// A text that a component returns bypasses web/browser/translation/jsx-runtime.ts, so it would break a translated page.

import { isNode, nodesOf, type Rule, type Source } from './source.ts';

export const noBareText: Rule = {
  name: 'a component returns elements, never a bare text',
  check: (sources) => sources.filter(({ path }) => path.endsWith('.tsx')).flatMap(findTextComponents),
  bad: [
    { 'web/A.tsx': 'function Name(): string { return name; }' },
    { 'web/A.tsx': 'function Name(): ReactNode { return name; }' },
  ],
  good: [
    { 'web/A.tsx': 'function Name(): ReactElement { return <>{name}</>; } function nameOf(): string { return name; }' },
  ],
};

function findTextComponents({ path, text, program }: Source): string[] {
  return nodesOf(program).flatMap(({ node: { type, id, returnType } }) => {
    if (type !== 'FunctionDeclaration' || !isNode(id) || !isNode(returnType)) return [];

    const name = text.slice(id.start, id.end);
    const mayReturnText = /\b(string|ReactNode)\b/.test(text.slice(returnType.start, returnType.end));
    return /^[A-Z]/.test(name) && mayReturnText
      ? [`${path}: ${name} must return a ReactElement, such as <>{text}</>`]
      : [];
  });
}
