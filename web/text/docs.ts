/** Text of the Docs page. The manual itself is in docs/. */

export const DOCS_TEXT = {
  name: 'Docs',
  search: 'Search the docs',
  contents: 'Contents',
  chapters: {
    start: 'Start',
    learn: 'Learn',
    script: 'Script failures',
    teach: 'Teach with labs',
    hunt: 'Hunt for bugs',
    real: 'Real clients, servers, and logs',
    reference: 'Reference',
    about: 'About',
  },
  open: 'Open in workbench',
  openNamed: (name: string): string => `Open ${name} in workbench`,
  copy: 'Copy',
  copied: 'Copied',
  notCopied: 'Couldn’t copy',
  results: (query: string): string => `Results for “${query.trim()}”`,
  nothing: (query: string): string => `No results for “${query.trim()}”`,
  noPicture: 'This picture didn’t load. If you started Zablab in a lab’s directory, that copy has no pictures.',
  missing: 'Page not found',
  missingText: (id: string): string =>
    `The docs have no page named “${id}”. Choose one from the contents, or search for it.`,
} as const;
