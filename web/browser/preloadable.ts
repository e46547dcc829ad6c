/** Components that load on first use, like React's `lazy`, or ahead of time. */
import { createElement, use, type ComponentType, type ReactElement } from 'react';

export interface PreloadableComponent {
  (): ReactElement;
  readonly preload: () => void;
}

/** Once preloaded, the component renders without suspending. `lazy` would still show its fallback for a moment. */
export function lazyWithPreload(get: () => Promise<ComponentType>): PreloadableComponent {
  let loading: Promise<ComponentType> | undefined;
  let loaded: ComponentType | undefined;
  const start = (): Promise<ComponentType> => (loading ??= get().then((component) => (loaded = component)));
  const Loaded = (): ReactElement => createElement(loaded ?? use(start()));

  // A failure is reported when the component renders.
  return Object.assign(Loaded, { preload: () => void start().catch(() => undefined) });
}
