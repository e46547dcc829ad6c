/** Selects the planted bug in a build that has all of them (switchable-build.ts). */

let plantedId: string | null = null;

/** @public Only the edited functions import it. */
export function isPlanted(id: string): boolean {
  return plantedId === id;
}

/** Returns the result of `work`, which runs with that bug switched on and must be synchronous. */
export function withPlantedBug<Result>(id: string, work: () => Result): Result {
  plantedId = id;
  try {
    return work();
  } finally {
    plantedId = null;
  }
}
