import { renameSync, rmSync, writeFileSync } from 'node:fs';

/** Replaces a file in one step, so that a kill or a full disk leaves the old one intact. */
export function replaceFile(path: string, content: string | Uint8Array, temporary: string): void {
  try {
    writeFileSync(temporary, content);
    renameSync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
