// npm runs this script before it packs Zablab, including for an install from a git address, which has no build yet.
// It's the `prepack` and `postprepare` script rather than `prepare`, because npm warns everyone who installs a package
// that has that one.

// npm also runs it for the `npm ci` that ready.mjs starts, and when `npx zablab` links a checkout. In both cases the
// launcher builds what it needs.
const isLauncherBuilding = process.env.ZABLAB_READY !== undefined || process.env.npm_command === 'exec';

if (!isLauncherBuilding) await import('./build.mjs');
