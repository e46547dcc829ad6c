// Setup file of every test process. Tests use Node's own `import`, because Vitest's module runner reads each imported
// name through a getter. That makes the simulator several times slower. Threads and processes that a test starts do not
// inherit the hooks.

import module from 'node:module';

if (module.registerHooks === undefined) module.register('./typescript-hooks.mjs', import.meta.url);
else module.registerHooks(await import('./typescript-hooks.mjs'));
