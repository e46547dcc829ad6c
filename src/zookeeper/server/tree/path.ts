/** Rules for the paths of znodes (TREE-15, VAL-17, TREE-29). */

/** Nodes that cannot be deleted (VAL-02). */
const specialPaths: ReadonlySet<string> = new Set(['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config']);

export function isSpecialPath(path: string): boolean {
  return specialPaths.has(path);
}

/** Text before the last '/'; '' for the root. Null if the path contains no '/', or a NUL. */
export function parentOf(path: string): string | null {
  const slash = path.lastIndexOf('/');
  return slash === -1 || path.includes('\0') ? null : path.slice(0, slash);
}

/** The parent of a valid path, as a client writes it. The root is its own parent. */
export function parentPath(path: string): string {
  return parentOf(path) || '/';
}

/** The znodes above a valid path, from the top down, without the root. */
export function ancestorsOf(path: string): string[] {
  const parent = parentPath(path);
  return parent === '/' ? [] : [...ancestorsOf(parent), parent];
}

export function childPath(parent: string, name: string): string {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/** The text after the last '/'. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Whether a path is valid (TREE-15). Characters are checked as UTF-16 units. */
export function isValidPath(path: string): boolean {
  if (path === '/') return true;
  if (!path.startsWith('/') || path.endsWith('/')) return false;

  let start = 1;
  for (let i = 1; i < path.length; i++) {
    const unit = path.charCodeAt(i);
    if (unit === 0x2f) {
      if (!isValidComponent(path, start, i)) return false;
      start = i + 1;
    } else if (isRefused(unit)) return false;
  }

  return isValidComponent(path, start, path.length);
}

/** Whether a part of a path is neither empty nor '.' nor '..'. */
function isValidComponent(path: string, start: number, end: number): boolean {
  const length = end - start;
  if (length === 0) return false;
  if (length > 2 || path.charCodeAt(start) !== 0x2e) return true;
  return length === 2 && path.charCodeAt(start + 1) !== 0x2e;
}

function isRefused(unit: number): boolean {
  if (unit < 0x7f) return unit <= 0x1f;
  return unit <= 0x9f || (unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0;
}

/** Suffix of a sequential node, in the format `%010d` of Java: the sign counts as one of the ten characters (TREE-10). */
export function sequenceSuffix(cversion: number): string {
  return cversion < 0 ? `-${String(-cversion).padStart(9, '0')}` : String(cversion).padStart(10, '0');
}
