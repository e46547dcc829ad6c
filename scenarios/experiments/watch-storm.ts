// Hosts join a registry, and every watcher lists it again
// each time that its watch fires.
import type { Client } from 'zablab';

export async function watcher(zk: Client, { backoffMs = 0 }) {
  for (;;) {
    let onChange = () => {};
    const changed = new Promise<void>((end) => (onChange = end));
    const list = () => zk.children('/hosts', onChange);
    const hosts = await zk.measure('listings', list);
    zk.report({ hosts: hosts.length });
    await changed;
    // Waiting spreads the reads, and covers several changes.
    await zk.sleep(backoffMs * zk.random());
  }
}

export async function fleet(zk: Client) {
  for (let n = 0; n < 20; n++) {
    await zk.create(`/hosts/host-${n}`, '', { ephemeral: true });
  }
}
