// The rule that keeps commands from writing users' files behind the back of src/cli/io/output.ts.

import { finding, type Rule } from './source.ts';

/** The writer itself, the terminal's streams, and the code that writes only into temporary directories. */
const MAY_WRITE =
  /^src\/cli\/(io\/(output-sink|terminal)\.ts|workers\/|bench\/server-process\.ts|lab\/reduced-copy\.ts)/;

const WRITES =
  /\b(writeFile|appendFile|copyFile|cp|rename|truncate)(Sync)?\b(?=[^;]*from 'node:fs)|\b(writeSync|createWriteStream|replaceFile)\(/;

export const oneWriter: Rule = {
  name: 'commands write their outputs through io/output.ts',
  check: (sources) =>
    sources
      .filter(({ path }) => path.startsWith('src/cli/') && !MAY_WRITE.test(path))
      .flatMap((source) => {
        const at = source.text.search(WRITES);
        return at === -1 ? [] : [finding(source, at, "use writeOutput, which protects the user's files")];
      }),
  bad: [{ 'src/cli/run/a.ts': "import { writeFileSync } from 'node:fs';" }],
  good: [
    { 'src/cli/run/a.ts': "import { readFileSync } from 'node:fs';" },
    { 'src/cli/workers/a.ts': "import { writeFileSync } from 'node:fs';" },
  ],
};
