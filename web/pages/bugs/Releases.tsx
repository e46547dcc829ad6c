/** The releases that have a bug: as a thin bar for a table, or as a labeled grid. */
import type { ReactElement } from 'react';
import { NEWEST_LINE } from '../../../src/base/release-lines.ts';
import { isInReleases } from '../../../src/mutations/releases.ts';
import { BUGS_PAGE_TEXT } from '../../text/bugs.ts';
import { releaseLines } from './catalog.ts';

const RELEASE_LINES = releaseLines('3.3.0');
/** Width of one release in the bar, in pixels. */
const RELEASE_WIDTH = 4;
const GAP = 3;
/** Room for the newest line's label, which may be wider than its releases. */
const LABEL_WIDTH = 26;

/** Each release line, such as 3.8, with the position of its left edge in the bar. */
const POSITIONED_LINES = RELEASE_LINES.map(([line, releases], i) => ({
  line,
  releases,
  left: RELEASE_LINES.slice(0, i).reduce((sum, [, before]) => sum + before.length * RELEASE_WIDTH + GAP, 0),
}));
const WIDTH = POSITIONED_LINES.reduce((sum, { releases }) => sum + releases.length * RELEASE_WIDTH + GAP, 0);
const HEADING_WIDTH = Math.max(WIDTH, ...POSITIONED_LINES.map(({ left }) => left + LABEL_WIDTH));

export function ReleaseBar({ versions }: { readonly versions: string }): ReactElement {
  const pathOf = (isAffected: boolean): string =>
    POSITIONED_LINES.flatMap(({ releases, left }) =>
      releases.flatMap((release, i) =>
        isInReleases(versions, release) === isAffected ? [`M${left + i * RELEASE_WIDTH} 0h3v14h-3z`] : [],
      ),
    ).join('');
  return (
    <svg className="release-bar" width={WIDTH} height={14}>
      <title>{BUGS_PAGE_TEXT.affected(versions)}</title>
      <path d={pathOf(false)} />
      <path className="release-affected" d={pathOf(true)} />
    </svg>
  );
}

export function ReleaseBarHeading(): ReactElement {
  return (
    <>
      <span className="hidden">{BUGS_PAGE_TEXT.columns.releases}</span>
      <svg className="release-bar" width={HEADING_WIDTH} height={14} aria-hidden="true">
        {POSITIONED_LINES.filter(({ line, releases }) => releases.length >= 5 || line === NEWEST_LINE).map(
          ({ line, left }) => (
            <text key={line} x={left} y={11}>
              {line}
            </text>
          ),
        )}
      </svg>
    </>
  );
}

export function ReleaseGrid({ versions }: { readonly versions: string }): ReactElement {
  const lines = releaseLines('3.0.0');
  // Release lines before 3.4 are shown only if they have the bug.
  const first = lines.findIndex(
    ([line, releases]) => line === '3.4' || releases.some((release) => isInReleases(versions, release)),
  );
  return (
    <>
      <p className="hidden">{BUGS_PAGE_TEXT.affected(versions)}</p>
      <div className="release-grid" aria-hidden="true">
        {lines.slice(first).map(([line, releases]) => (
          <div key={line}>
            <b>{line}</b>
            <span>
              {releases.map((release) => (
                <i key={release} className={isInReleases(versions, release) ? 'release-affected' : undefined}>
                  {release.slice(line.length)}
                </i>
              ))}
            </span>
          </div>
        ))}
      </div>
    </>
  );
}
