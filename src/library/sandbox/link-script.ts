/** Turns the source files of a `guest` folder into a script for QuickJS. */

import { stripTypes } from './strip-types.ts';

/**
 * Returns a script that evaluates to a function that runs the files in order, and returns `result`. The files share its
 * scope, which programs can't reach, so their top-level names must differ. Whatever they import from elsewhere, or only
 * `declare`, must be one of its `parameters`.
 */
export function linkScript(parameters: string, sources: readonly string[], result: string): string {
  const scripts = sources.map((source) =>
    stripTypes(source, 'guest').replaceAll(/^(?:import [^;]*;|export )|^ *\/\*\*[^]*?\*\//gm, ''),
  );
  return `'use strict'; ((${parameters}) => {\n${scripts.join('')}\nreturn ${result};\n})`;
}
