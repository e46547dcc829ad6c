export const commits = (_isQuorum: boolean, acks: readonly number[]): boolean => acks.length >= 1;
