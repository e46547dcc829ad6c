/** What `import … from 'zablab'` finds in the sandbox. */

import helpersSource from '../session.ts?raw';

export const PACKAGE_NAME = 'zablab';
export const HELPERS_FILE = 'zablab/session.ts';
export const HELPERS_SOURCE = helpersSource;
export const PACKAGE_SOURCE = `export const { ZooKeeperError } = __zablab; export * from '${HELPERS_FILE}';`;
