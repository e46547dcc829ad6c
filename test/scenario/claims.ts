// Checks that a run shows what its scenario's description mentions: packets, errors, faults, servers and epochs.

import type { Action } from '../../src/actions/action.ts';
import type { EventNote } from '../../src/actions/note.ts';
import type { Run } from '../../src/simulation/run-scenario.ts';

interface Shown {
  readonly notes: readonly EventNote[];
  readonly voters: number;
  readonly names: readonly string[];
}

const acted = ({ notes }: Shown, ...types: readonly Action['type'][]): boolean =>
  notes.some((note) => note.type === 'acted' && types.includes(note.action.type));

const NUMBERS = ['one', 'two', 'three', 'four', 'five'];

const CLAIMS: readonly (readonly [words: RegExp, isShown: (shown: Shown, found: string) => boolean])[] = [
  [
    /\b(?:DIFF|TRUNC|SNAP)\b/g,
    ({ notes }, mode) => notes.some((note) => note.type === 'sync-plan' && note.mode === mode),
  ],
  [
    /\b(?:CONNECTIONLOSS|NONODE|NODEEXISTS|BADVERSION|NOAUTH|UNIMPLEMENTED)\b/g,
    ({ notes }, error) => notes.some((note) => note.type === 'client-returned' && note.error === error),
  ],
  [
    /\bepoch (?=\d)\d+/g,
    ({ notes }, epoch) => notes.some((note) => note.type === 'established' && `epoch ${note.epoch}` === epoch),
  ],
  [/^(?:Three|Five) servers/g, ({ voters }, found) => NUMBERS[voters - 1] === found.split(' ')[0]?.toLowerCase()],
  [/\b(?:Alice|Bob|Carol|s[1-5])\b/g, ({ names }, name) => names.includes(name.toLowerCase())],
  [/\b(?:loses? power|power fails|power is lost)\b/g, (shown) => acted(shown, 'power-loss')],
  [/\bis killed\b/g, (shown) => acted(shown, 'kill')],
  [/\b(?:cut off (?:from|with)|partition)\b/g, (shown) => acted(shown, 'partition', 'cut', 'cut-off')],
  [
    /\bsession expires\b/g,
    ({ notes }) => notes.some((note) => note.type === 'session-expired' || note.type === 'client-expired'),
  ],
];

/** Returns the terms in the scenario's description that the run's notes do not contain. */
export function claimsNotShown(run: Run, notes: readonly EventNote[]): string[] {
  const { servers, clients, spec, world } = run.ensemble;
  const shown: Shown = {
    notes,
    voters: spec.servers.filter(({ learnerType }) => learnerType === 'PARTICIPANT').length,
    names: [...servers, ...clients].map(({ node }) => world.nodes[node]?.name ?? ''),
  };
  const about = run.scenario.document.about ?? '';
  return CLAIMS.flatMap(([words, isShown]) => (about.match(words) ?? []).filter((found) => !isShown(shown, found)));
}
