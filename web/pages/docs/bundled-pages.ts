/** Bundles the manual, so that it works offline and from a file. The search needs it without the pictures. */
import { registerDocPages } from './pages.ts';

registerDocPages(
  import.meta.glob<string>(['../../../docs/**/*.md', '../../../CHANGELOG.md'], {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);
