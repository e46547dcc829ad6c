/** The built-in scenarios that lists and menus leave out. They still run by their names. */

const REPLACED_SERVICES = ['configuration', 'group-membership', 'leader-election', 'lock', 'naming'].map(
  (name) => `services/${name}`,
);

/** Whether the scenario is there only as the content of stored links. */
export function isEarlierText(id: string): boolean {
  return id.startsWith('earlier/');
}

/** Whether a newer text or an application has replaced the scenario. */
export function isSuperseded(id: string): boolean {
  return isEarlierText(id) || REPLACED_SERVICES.includes(id);
}
