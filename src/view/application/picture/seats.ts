/** Divides the picture's limited room. */

/** Returns each party's seats. They take turns, so a small demand is met in full, and large ones share the rest. */
export function shareSeats(demands: readonly number[], total: number): number[] {
  const parties = demands.map((demand) => ({ demand, seats: 0 }));
  let left = total;
  for (let round = 0; round < total; round++) {
    for (const party of parties.filter(({ demand }) => demand > round).slice(0, left)) {
      party.seats += 1;
      left -= 1;
    }
  }
  return parties.map(({ seats }) => seats);
}
