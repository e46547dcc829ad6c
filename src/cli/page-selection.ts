/** Chooses which of a directory's files a site publishes, because an exam may lie beside the course. */

import { isLab, stopsOf, type Course } from '../lab/course.ts';
import type { LoadedLab } from '../lab/directory/load.ts';
import { LAB_PREFIX } from '../lab/read-course.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { OWN_PREFIX } from './course-material.ts';

export interface Included {
  /** Texts by file name, without the extension. */
  readonly scenarios: Map<string, string>;
  readonly labs: Map<string, LoadedLab>;
  /** Null if the directory has no course.yaml. */
  readonly course: Course | null;
}

interface Selection {
  readonly published: Included;
  /** The names under which a course would list them. */
  readonly leftOut: readonly string[];
}

/**
 * Returns the course's stops and the files that they use. With extras or without a course, that's everything but the
 * problems that aren't stops, since Practice shows a problem's answers.
 */
export function selectPublished({ scenarios, labs, course }: Included): Selection {
  const documents = new Map(
    [...scenarios].map(([name, text]) => [OWN_PREFIX + name, parseScenario(text, name).document]),
  );
  const labIds = [...labs.keys()].map((name) => LAB_PREFIX + name);
  const ids = [...documents.keys(), ...labIds];
  const isProblem = (id: string): boolean => documents.get(id)?.problem !== undefined;

  const stops = course === null ? [] : stopsOf(course).map((stop) => (isLab(stop) ? LAB_PREFIX + stop.id : stop.id));
  const extras = course === null || course.hasExtras ? ids.filter((id) => !isProblem(id)) : [];
  const chosen = new Set([...stops, ...extras]);

  // The loop also visits what it adds.
  for (const id of chosen) {
    const { beats = [], next = [] } = documents.get(id) ?? {};
    const experiments = beats.flatMap(({ experiment }) => experiment?.name ?? []);
    const links = [...beats.flatMap(({ pitfall }) => pitfall ?? []), ...next];
    for (const used of [...experiments, ...links.filter((link) => !isProblem(link))]) chosen.add(used);
  }

  return {
    published: {
      scenarios: new Map([...scenarios].filter(([name]) => chosen.has(OWN_PREFIX + name))),
      labs: new Map([...labs].filter(([name]) => chosen.has(LAB_PREFIX + name))),
      course,
    },
    leftOut: ids.filter((id) => !chosen.has(id)),
  };
}
