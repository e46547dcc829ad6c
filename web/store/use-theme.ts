/**
 * Hook that returns the effective theme, 'light' or 'dark'. Canvas drawings need it, because stylesheets don't apply to
 * them.
 */
import { useEffect, useState } from 'react';
import { useStore } from './store.ts';

export function useTheme(): string {
  const theme = useStore((state) => state.theme);
  const [isDark, setDark] = useState(() => matchMedia('(prefers-color-scheme: dark)').matches);
  useEffect(() => {
    const query = matchMedia('(prefers-color-scheme: dark)');
    const follow = (): void => setDark(query.matches);
    query.addEventListener('change', follow);
    return () => query.removeEventListener('change', follow);
  }, []);
  return theme === 'system' ? (isDark ? 'dark' : 'light') : theme;
}
