/** Client groups: `{ name: app, count: 3 }` declares app1, app2, and app3, and `app` refers to all three. */

interface Declared {
  readonly name: string;
  readonly count?: number | undefined;
}

/** One client. `entry` is the index of its declaration under `clients`. */
export type GroupMember<T extends Declared> = Omit<T, 'count'> & { readonly entry: number; readonly group?: string };

export function expandClientGroups<T extends Declared>(declared: readonly T[]): GroupMember<T>[] {
  return declared.flatMap(({ count, ...client }, entry) =>
    count === undefined
      ? [{ ...client, entry }]
      : Array.from({ length: count }, (_, i) => ({
          ...client,
          name: `${client.name}${i + 1}`,
          entry,
          group: client.name,
        })),
  );
}

export function groupNames(clients: readonly { readonly group?: string | undefined }[]): string[] {
  return [...new Set(clients.flatMap(({ group }) => group ?? []))];
}
