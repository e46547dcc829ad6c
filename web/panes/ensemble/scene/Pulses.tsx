/**
 * Traces the commits of background traffic along the leader's links. The state has already changed, so a pulse only
 * shows where it came from.
 */
import { useEffect, useRef, type ReactElement } from 'react';
import type { SceneView } from './context.tsx';
import './live.css';

const PULSE_MS = 400;
/** Slightly under half a second, so that two writes a second get a pulse each. */
const EVERY_MS = 420;
const KEYFRAMES = { offsetDistance: ['4%', '96%'], opacity: [0.3, 1, 1, 1, 0.3] };

/** `commit` is the event of the latest commit. */
export function CommitPulses({
  view: { stage, layout },
  commit,
}: {
  readonly view: SceneView;
  readonly commit: number;
}): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const last = useRef({ commit, at: 0 });
  useEffect(() => {
    const now = performance.now();
    const isNew = commit > last.current.commit && now - last.current.at >= EVERY_MS;
    last.current = { commit, at: isNew ? now : last.current.at };
    if (isNew) for (const pulse of root.current?.children ?? []) pulse.animate(KEYFRAMES, PULSE_MS);
  }, [commit]);

  const [leader] = stage.servers
    .filter(({ role, serving }) => role === 'leading' && serving)
    .toSorted((a, b) => b.epoch - a.epoch);
  const paths = stage.links.flatMap(({ a, b, kind, cutAB, cutBA }) => {
    const learner = stage.servers.find(({ node }) => node === (a === leader?.node ? b : b === leader?.node ? a : -1));
    if (leader === undefined || learner?.serving !== true || learner.paused || kind !== 'quorum' || cutAB || cutBA) {
      return [];
    }
    return layout.route(leader.node, learner.node)?.path ?? [];
  });

  return (
    <div className="pulses" ref={root} aria-hidden="true">
      {[...new Set(paths)].map((path) => (
        <i key={path} style={{ offsetPath: `path('${path}')` }} />
      ))}
    </div>
  );
}
