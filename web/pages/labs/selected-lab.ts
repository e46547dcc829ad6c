/** The selected lab. */
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { useStore } from '../../store/store.ts';
import { listLabs, SITE_LABS } from './site-labs.ts';

/**
 * The lab in the address, or else the course's only one. A run's link has only the lab's ID, which may differ from its
 * name.
 */
export function findLab(linked: string): LoadedLab | undefined {
  const listed = listLabs();
  // Only a link opens a lab that the course leaves out.
  return findIn(listed, linked) ?? findIn(SITE_LABS.labs, linked) ?? (listed.length === 1 ? listed[0] : undefined);
}

export function useLab(): LoadedLab | undefined {
  return findLab(useStore((state) => state.route.id));
}

function findIn(labs: readonly LoadedLab[], name: string): LoadedLab | undefined {
  return labs.find((lab) => lab.name === name) ?? labs.find((lab) => lab.id === name);
}
