/**
 * Gives a build Zablab's own license, and LICENSES.md for its packages. Vite's own `build.license` leaves out workers,
 * and notices that a package keeps in its README.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

interface PackageManifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
}

/** Supplies the standard MIT terms for packages that only name that license. */
const MIT_SAMPLE = 'node_modules/react/LICENSE';

/** Code under the MIT license that a package's compiler added, and that its own notice leaves out. */
const COMPILED_IN: Readonly<Record<string, readonly (readonly [part: string, copyright: string])[]>> = {
  '@jitl/quickjs-singlefile-mjs-release-sync': [
    ["Emscripten's runtime", 'Copyright (c) 2010-2014 Emscripten authors, see AUTHORS file.'],
    ['musl libc', 'Copyright © 2005-2020 Rich Felker, et al.'],
  ],
};

/** `collect` goes into each worker's build, and `emit` into the main one, which finishes after its workers. */
export function licensePlugins(): { readonly collect: Plugin; readonly emit: Plugin } {
  const packages = new Set<string>();
  const collect: Plugin = {
    name: 'zablab-licenses',
    buildEnd() {
      for (const id of this.getModuleIds()) {
        const folder = /^[^\0].*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll('\\', '/'))?.[0];
        if (folder !== undefined && existsSync(join(folder, 'package.json'))) packages.add(folder);
      }
    },
  };
  const emit: Plugin = {
    ...collect,
    generateBundle() {
      const notices = [...packages].map(formatLicenseNotice).toSorted();
      const source = ['# Licenses', 'This build of Zablab contains the following packages.', ...notices].join('\n\n');
      this.emitFile({ type: 'asset', fileName: 'LICENSES.md', source: `${source}\n` });
      for (const fileName of ['LICENSE', 'NOTICE']) {
        this.emitFile({ type: 'asset', fileName, source: readFileSync(fileName) });
      }
    },
  };
  return { collect, emit };
}

/** Throws if the package has no notice, so that a build never ships without one. */
export function formatLicenseNotice(folder: string): string {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageManifest;
  const read = (pattern: RegExp): string[] =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && pattern.test(entry.name))
      .map(({ name }) => readFileSync(join(folder, name), 'utf8').trim());

  const files = read(/^(?:licen[cs]e|copying|notice)/i);
  const inReadme = read(/^readme/i).flatMap(
    (text) => /^Copyright [^]*Permission is hereby granted[^]*/m.exec(text)?.[0] ?? [],
  );
  const texts = files.length > 0 ? files : inReadme.length > 0 ? inReadme : [standardMitNotice(manifest)];
  const compiledIn = (COMPILED_IN[manifest.name] ?? []).map(
    ([part, copyright]) => `### ${part}\n\n${mitNotice(copyright)}`,
  );
  return [
    `## ${manifest.name} - ${manifest.version} (${manifest.license ?? 'see below'})`,
    ...texts,
    ...compiledIn,
  ].join('\n\n');
}

function standardMitNotice({ name, license, author }: PackageManifest): string {
  const holder = typeof author === 'object' ? author.name : author;
  if (license !== 'MIT') throw new Error(`${name} is bundled, but has no license notice`);
  return mitNotice(`Copyright (c) ${holder ?? `the authors of ${name}`}`);
}

function mitNotice(copyright: string): string {
  const sample = readFileSync(MIT_SAMPLE, 'utf8');
  return `${copyright}\n\n${sample.slice(sample.indexOf('Permission is hereby granted')).trim()}`;
}
