import type { Plugin, Rolldown } from 'vite';

const NAME = 'engine';

/** Sources that run at every event. */
const ENGINE = /src[\\/](kernel|zookeeper[\\/](zab|server|client)|ensemble|actions|properties|simulation[\\/]simulation)\b/;
/** Sources of the engine that the command needs before it knows its subcommand. `zablab --help` must not load the engine for them. */
const EARLY = /src[\\/]base[\\/](text|version)\.ts$/;

/**
 * Bundles the engine as one chunk, inside one function. V8 assumes that every top-level name of a module may be assigned, so it loads and checks a
 * function before each call, and a constant before each use. Names in a function's scope are compiled in. The simulator runs a tenth faster this way.
 */
export function engineChunk(): Plugin {
  return {
    name: 'zablab-engine-chunk',
    outputOptions: (options) => ({
      ...options,
      topLevelVar: false,
      codeSplitting: {
        groups: [
          { name: 'early', test: EARLY, priority: 1 },
          { name: NAME, test: ENGINE },
        ],
      },
    }),
    renderChunk(code, { name }, { format }) {
      // A CommonJS module is a function already.
      return name === NAME && format === 'es' ? enclosed(code, this.parse(code).body) : null;
    },
  };
}

type Statements = ReturnType<Rolldown.PluginContext['parse']>['body'];

/** Moves the code between a chunk's imports and its list of exports into a function that returns the exported values. */
function enclosed(code: string, statements: Statements): string {
  const start = statements.findLast(({ type }) => type === 'ImportDeclaration')?.end ?? 0;
  const list = statements.at(-1);
  if (list?.type !== 'ExportNamedDeclaration') throw new Error(`the chunk ${NAME} does not end with its exports`);
  const names = [...new Set(list.specifiers.map(({ local }) => code.slice(local.start, local.end)))].join(', ');
  const scope = `(function () {${code.slice(start, list.start)}return { ${names} };\n})()`;
  return `${code.slice(0, start)}\nconst { ${names} } = ${scope};\n${code.slice(list.start)}`;
}
