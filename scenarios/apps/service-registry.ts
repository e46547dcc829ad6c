// Providers register their addresses under /services, and a
// caller spreads its requests over the ones that are listed.
import type { Client, Watcher } from 'zablab';
import { eachSession, ignore, untilChange } from 'zablab';

// The simulated network knows 10.0.0.2 as provider2.
const addressOf = (name: string) =>
  name.replace('provider', '10.0.0.');
const hostAt = (address: string) =>
  address.replace('10.0.0.', 'provider');

export async function provider(
  zk: Client,
  { checkOwner = true },
) {
  const path = `/services/${zk.name}`;
  zk.onCall(() => 'hello');
  await eachSession(zk, async () => {
    zk.report({ role: 'joining' });
    for (;;) {
      await zk
        .create(path, addressOf(zk.name), { ephemeral: true })
        .catch(ignore('NODEEXISTS'));
      if (!checkOwner) break;
      // After a quick restart, the znode that exists is the
      // previous session's, and it's about to be deleted.
      const stat = await zk.exists(path);
      if (stat?.ephemeralOwner === zk.session) break;
      await untilChange(zk, (watch) => zk.exists(path, watch));
    }
    zk.report({ role: 'registered' });
  });
}

export async function caller(zk: Client) {
  let addresses: string[] = [];
  const lookUp = (name: string) =>
    zk.get(`/services/${name}`).catch(ignore('NONODE'));
  const refresh = async (watch: Watcher) => {
    const names = await zk.children('/services', watch);
    const found = await Promise.all(names.toSorted().map(lookUp));
    addresses = found.flatMap((znode) => znode?.text ?? []);
    zk.report({ providers: addresses.length });
  };
  const follow = async () => {
    for (;;) await untilChange(zk, refresh);
  };
  zk.spawn(() => eachSession(zk, follow));
  for (let n = 0; ; n++) {
    await zk.sleep(500);
    const address = addresses[n % addresses.length];
    const request = async () => {
      if (address === undefined) throw new Error('no providers');
      await zk.call(hostAt(address), 'hi');
    };
    await zk.measure('requests', request).catch(() => {});
  }
}
