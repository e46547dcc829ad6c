// Serves a folder like any static web host.

import { createServer } from 'node:http';
import sirv from 'sirv';

export interface StaticHost {
  /** URL of the folder, ending in a slash. */
  readonly address: string;
  readonly close: () => void;
}

/**
 * Serves only the files of this folder, on a free port. Browsers may cache them. `path` is where the folder appears; it
 * starts and ends with a slash.
 */
export async function serveFolder(folder: string, path = '/'): Promise<StaticHost> {
  const files = sirv(folder, { maxAge: 3600, immutable: true });
  const server = createServer((request, response) => {
    const refuse = (): void => void response.writeHead(404).end();
    const { url = '' } = request;
    request.url = url.slice(path.length - 1);
    if (url.startsWith(path)) files(request, response, refuse);
    else refuse();
  });

  // Closing an idle connection could reset a request that's already on its way.
  server.keepAliveTimeout = 0;
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const bound = server.address();
  if (typeof bound !== 'object' || bound === null) throw new Error('the server has no port');
  return {
    address: `http://127.0.0.1:${bound.port}${path}`,
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
