/** Embedding in other pages: `?embed=ensemble,timeline` shows only these panes. */
import { PANE_NAMES, type PaneName } from './panes.ts';
import { escapeXml } from '../../src/base/xml.ts';

/**
 * Released names of views that are now panes, or parts of panes. `branches`, `compare`, `caption`, and `next` are
 * outside the panes.
 */
const ALIASES: Readonly<Record<string, readonly PaneName[]>> = {
  stage: ['ensemble'],
  faults: ['ensemble'],
  narration: ['timeline'],
  until: ['timeline'],
  'space-time': ['messages'],
  event: ['inspect'],
  tree: ['znodes'],
  properties: ['invariants', 'story'],
  now: ['story'],
  guide: ['story'],
  violation: ['story'],
  monitor: ['metrics'],
  scenario: ['editor'],
  branches: [],
  compare: [],
  caption: [],
  next: [],
};

const EMBEDDABLE: readonly string[] = [...PANE_NAMES, ...Object.keys(ALIASES)];

export interface Embedding {
  /** The valid names, as written. */
  readonly names: readonly string[];
  readonly panes: readonly PaneName[];
  readonly unknown: readonly string[];
}

/** Parses the parameter. Returns null for the full page. */
export function parseEmbedParameter(search: string): Embedding | null {
  const requested = new URLSearchParams(search).get('embed');
  if (requested === null) return null;

  const written = requested
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');

  const names = written.filter((name) => EMBEDDABLE.includes(name));
  const panes = names.flatMap((name) => ALIASES[name] ?? PANE_NAMES.filter((pane) => pane === name));
  return { names, panes: [...new Set(panes)], unknown: written.filter((name) => !names.includes(name)) };
}

/** What this page's address asks for. It never changes. */
export const EMBEDDED = parseEmbedParameter(typeof location === 'undefined' ? '' : location.search);

/** The label of the only thing to try that an embedded application offers; null for all of them. */
export const EMBEDDED_TRY = EMBEDDED === null ? null : new URLSearchParams(location.search).get('try');

/** Whether `?embed=` allows this pane. If it names no panes, all are allowed. */
export function isEmbedded(pane: PaneName): boolean {
  return EMBEDDED === null || EMBEDDED.panes.length === 0 || EMBEDDED.panes.includes(pane);
}

export function embedAddress(address: string, panels: readonly string[], onlyTry?: string): string {
  const url = new URL(address);
  url.search = `?embed=${panels.join(',')}${onlyTry === undefined ? '' : `&try=${encodeURIComponent(onlyTry)}`}`;
  return url.href;
}

export function iframeSnippet(address: string, title: string, height = 520): string {
  return `<iframe src="${escapeXml(address)}" title="${escapeXml(title)}" width="100%" height="${height}" loading="lazy"></iframe>`;
}
