// `npm run build`: builds whatever is missing or stale in the published package. Arguments limit it to some of Vite's
// modes.

import { ready, readyBuilds } from './ready.mjs';

const modes = process.argv.slice(2);

ready();
readyBuilds(modes.length > 0 ? modes : undefined);
