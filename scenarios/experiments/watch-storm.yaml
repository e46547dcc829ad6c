# yaml-language-server: $schema=../scenario.schema.json
name: What does a watch storm cost other clients?
about: >
  Twenty hosts join a registry, and every watcher lists it again whenever its watch fires. Another client's reads wait behind those listings,
  unless the watchers back off for a random time. The backoff is its limit in milliseconds.
preset: 3.9.5
timing: realistic
vary:
  watchers: [10, 300]
  backoff: [0, 500]
seeds: 1..5
show: [probe p50, listings confirmed]
hardware: {}
options: { backoffMs: $backoff }
clients:
  - probe
  - { name: watcher, count: $watchers, run: watcher, start: none }
  - { name: fleet, run: fleet, start: none }
script:
  - until: all serving
  - probe: create /hosts
  - until: /hosts exists on all
  - start: watcher
  - wait: 1s
  - workload: { clients: probe, do: get /hosts, rate: 1000/s, for: 80ms }
  - start: fleet
  - wait: 1s
eventually:
  - watcher reports hosts 20
program:
  watch-storm.ts: |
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
