/** Parses and compares the IPv4 and IPv6 addresses of ACLs (IPAuthenticationProvider). */

/** Returns the address as 4 or 16 bytes; null if it is invalid. */
export function parseIp(text: string): readonly number[] | null {
  return text.includes(':') ? parseV6(text) : parseV4(text);
}

/** Accepts the numbers of Java's parseInt, such as '+1' and '007'. */
function parseV4(text: string): readonly number[] | null {
  const parts = text.split('.');
  if (parts.length !== 4 || !parts.every((part) => /^[+-]?[0-9]+$/.test(part))) return null;
  const bytes = parts.map(Number);
  return bytes.every((byte) => byte >= 0 && byte <= 255) ? bytes : null;
}

/** Accepts eight groups, of which one '::' replaces at least one. An embedded IPv4 address is invalid. */
function parseV6(text: string): readonly number[] | null {
  const halves = text.split('::');
  if (halves.length > 2) return null;

  const [front = [], back = []] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const groups = [...front, ...back];
  const isWhole = halves.length === 1 ? groups.length === 8 : groups.length < 8;
  if (!isWhole || !groups.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return null;

  const zeros: string[] = Array.from({ length: 8 - groups.length }, () => '0');
  return [...front, ...zeros, ...back].flatMap((group) => {
    const value = parseInt(group, 16);
    return [value >> 8, value & 0xff];
  });
}

/** Whether the first `bits` bits of both addresses are equal. Always false for addresses of different length. */
export function samePrefix(a: readonly number[], b: readonly number[], bits: number): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0, left = bits; left > 0; i++, left -= 8) {
    const ignored = Math.max(0, 8 - left);
    if ((a[i] ?? 0) >> ignored !== (b[i] ?? 0) >> ignored) return false;
  }
  return true;
}
