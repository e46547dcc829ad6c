/**
 * Initial interval between a client's probes for a read-write server (CLI-15), in milliseconds. It doubles with each
 * probe.
 */
export const SEARCH_INTERVAL_MIN_MS = 100;
