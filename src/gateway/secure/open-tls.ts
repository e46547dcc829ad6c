/**
 * Sets up TLS at startup. If a store is bad or a secure port is taken, the ensemble starts without it, unless it has no
 * other client port.
 */

import { InputError } from '../../scenario/input-error.ts';
import type { ClientPort } from '../client-port.ts';
import type { TlsPlan } from './tls-plan.ts';
import type { TlsTerminator } from './tls-terminator.ts';

export interface TlsEndpoints {
  readonly terminator: TlsTerminator | null;
  /** Secure ports next to the servers' usual client ports. */
  readonly ports: readonly ClientPort[];
}

export const NO_TLS: TlsEndpoints = { terminator: null, ports: [] };

/**
 * Opens the TLS endpoints. `usual` are the client ports already bound. `bind` opens more, or rejects with an
 * InputError.
 */
export async function openTls(
  plan: TlsPlan,
  usual: readonly ClientPort[],
  bind: (ports: readonly number[]) => Promise<ClientPort[]>,
  log: (line: string) => void,
): Promise<TlsEndpoints> {
  // Imported lazily, because the key store parsers take a while to load and most ensembles don't need them.
  const { TlsTerminator } = await import('./tls-terminator.ts');
  let terminator: TlsTerminator | null = null;
  try {
    terminator = new TlsTerminator(plan, log);
    for (const port of usual) port.tls = plan.isOnly ? 'required' : plan.isUnified ? 'optional' : 'off';
    const ports = plan.isOnly || plan.ports.length === 0 ? [] : await bind(plan.ports);
    for (const port of ports) port.tls = 'required';
    return { terminator, ports };
  } catch (error) {
    if (!(error instanceof InputError) || plan.isOnly) throw error;
    log(error.message);
    log(`starting without ${terminator === null ? 'TLS' : 'the secure ports'}. Clients can still use the plain ports`);
    return { terminator, ports: [] };
  }
}
