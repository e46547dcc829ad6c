/** Settings of the user, stored by the browser if it allows that. */

export function readSetting(name: string): string | null {
  try {
    return localStorage.getItem(`zablab-${name}`);
  } catch {
    return null; // Storage is disabled, so every setting has its default.
  }
}

export function saveSetting(name: string, value: string): void {
  try {
    localStorage.setItem(`zablab-${name}`, value);
  } catch {
    // Without storage, the setting lasts until the page is closed.
  }
}

export function listSettings(): string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => /^zablab-(.+)$/s.exec(key)?.[1] ?? []);
  } catch {
    return []; // Storage is disabled.
  }
}

/** Only for a setting that has been read, which shows that storage works. */
export function removeSetting(name: string): void {
  localStorage.removeItem(`zablab-${name}`);
}

/** Reads a setting that's a list of words. */
export function readSettingList(name: string): string[] {
  return (readSetting(name) ?? '').split(' ').filter((each) => each !== '');
}

export function addToSetting(name: string, item: string): void {
  saveSetting(name, [...new Set([...readSettingList(name), item])].join(' '));
}
