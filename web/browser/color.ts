/**
 * Resolves a color token such as `--ink` for the current theme. A canvas can't use the token's own value, because that
 * contains `light-dark()`.
 */
export function resolveColorToken(token: string): string {
  const probe = document.body.appendChild(document.createElement('i'));
  probe.style.color = `var(${token})`;
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}
