/**
 * The page's JSX runtime (see vite.config.ts), which lets a browser translate the page while it changes.
 *
 * A translator replaces text nodes with elements of its own. React then updates a node that has left the page, or
 * throws when it removes that node (React's issue 11538). But React keeps no node for a text that's an element's only
 * child, so this runtime makes every text one.
 *
 * It can't see a text that a component returns, or that goes to a portal or to one of React Aria's controls. Put those
 * in a fragment: `<>{text}</>`.
 */
import type { ElementType, Key, ReactElement } from 'react';
import * as react from 'react/jsx-runtime';
import { isName } from './names.ts';

type Props = Readonly<Record<string, unknown>>;

const CODE_TAGS = new Set(['code', 'kbd', 'pre', 'samp']);
const SVG_TEXT_TAGS = new Set<ElementType>(['text', 'textPath', 'tspan']);

export const Fragment = react.Fragment;

export function jsx(type: ElementType, props: Props, key?: Key): ReactElement {
  return react.jsx(type, translatableProps(type, props), key);
}

/** For children that are written out, and so need no keys. */
export function jsxs(type: ElementType, props: Props, key?: Key): ReactElement {
  const changed = translatableProps(type, props);
  return (Array.isArray(changed['children']) ? react.jsxs : react.jsx)(type, changed, key);
}

export function jsxDEV(type: ElementType, props: Props, key: Key | undefined, isStatic: boolean): ReactElement {
  return (isStatic ? jsxs : jsx)(type, props, key);
}

/** For Markdown, and for JSX whose key follows a spread. */
export function createElement(
  type: unknown,
  config: { readonly key?: Key | null | undefined } | null,
  ...children: unknown[]
): ReactElement {
  const { key, ...props } = config ?? {};
  return jsxs(type as ElementType, children.length === 0 ? props : { ...props, children }, key ?? undefined);
}

function translatableProps(type: ElementType, props: Props): Props {
  const children = translatableChildren(type, props['children']);
  const isVerbatim =
    typeof type === 'string' && (CODE_TAGS.has(type) || (typeof children === 'string' && isName(children)));
  if (isVerbatim) return { translate: 'no', ...props, children };
  return children === props['children'] ? props : { ...props, children };
}

function translatableChildren(type: ElementType, children: unknown): unknown {
  // A fragment's text ends up among its parent's other children.
  if (type === Fragment) return wrapTexts(Array.isArray(children) ? children : [children], 'span');
  if (!Array.isArray(children)) return children;
  return joinTexts(children) ?? wrapTexts(children, SVG_TEXT_TAGS.has(type) ? 'tspan' : 'span');
}

/** Returns all that a child shows as one text, or null if it has an element. */
function joinTexts(child: unknown): string | null {
  if (typeof child === 'string' || typeof child === 'number' || typeof child === 'bigint') return String(child);
  if (child === null || child === undefined || typeof child === 'boolean') return '';
  if (!Array.isArray(child)) return null;

  let joined = '';
  for (const each of child) {
    const text = joinTexts(each);
    if (text === null) return null;
    joined += text;
  }

  return joined;
}

/**
 * Gives each run of adjacent texts one element. The other children keep their indexes, and therefore their state and
 * focus.
 */
function wrapTexts(children: readonly unknown[], tag: 'span' | 'tspan'): unknown[] {
  const texts = children.map(joinTexts);
  let run = '';
  return children.map((child, i) => {
    const text = texts[i];
    if (typeof text !== 'string') return Array.isArray(child) ? wrapTexts(child, tag) : child;

    run += text;
    if (run === '' || typeof texts[i + 1] === 'string') return null;

    const props = { 'data-text': /^ +$/.test(run) ? 'space' : '', children: run };
    run = '';
    return jsx(tag, props, `text ${i}`);
  });
}
