/**
 * Traces the commits of background traffic along the leader's links. The state has already changed, so a pulse only
 * shows where it came from.
 */
import { useEffect, useEffectEvent, useRef, type ReactElement } from 'react';
import type { SceneView } from './context.tsx';
import { pulseKeyframes } from './pulse-keyframes.ts';
import './live.css';

const PULSE_MS = 400;
/** Slightly under half a second, so that two writes a second get a pulse each. */
const EVERY_MS = 420;

/** `commit` is the event of the latest commit. */
export function CommitPulses({
  view: { stage, layout },
  commit,
}: {
  readonly view: SceneView;
  readonly commit: number;
}): ReactElement {
  const [leader] = stage.servers
    .filter(({ role, serving }) => role === 'leading' && serving)
    .toSorted((a, b) => b.epoch - a.epoch);
  const routes = stage.links.flatMap(({ a, b, kind, cutAB, cutBA }) => {
    const learner = stage.servers.find(({ node }) => node === (a === leader?.node ? b : b === leader?.node ? a : -1));
    if (leader === undefined || learner?.serving !== true || learner.paused || kind !== 'quorum' || cutAB || cutBA) {
      return [];
    }
    return layout.route(leader.node, learner.node) ?? [];
  });
  const byPath = new Map(routes.map((route) => [route.path, route]));

  const root = useRef<HTMLDivElement>(null);
  const last = useRef({ commit, at: 0 });
  const sendPulses = useEffectEvent(() => {
    for (const [i, route] of [...byPath.values()].entries()) {
      root.current?.children[i]?.animate(pulseKeyframes(route), PULSE_MS);
    }
  });

  useEffect(() => {
    const now = performance.now();
    const isNew = commit > last.current.commit && now - last.current.at >= EVERY_MS;
    last.current = { commit, at: isNew ? now : last.current.at };
    if (isNew) sendPulses();
  }, [commit]);

  return (
    <div className="pulses" ref={root} aria-hidden="true">
      {[...byPath.keys()].map((path) => (
        <i key={path} />
      ))}
    </div>
  );
}
