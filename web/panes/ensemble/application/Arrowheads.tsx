/** The heads of the picture's arrows. */
import type { ReactElement } from 'react';

const SIZES = { heavy: 11, thin: 8 } as const;

export const arrowhead = (id: string, weight: keyof typeof SIZES): string => `url(#${id}${weight})`;

/** `id` tells apart the pictures of one page. */
export function Arrowheads({ id }: { readonly id: string }): ReactElement[] {
  return Object.entries(SIZES).map(([weight, size]) => (
    <marker
      key={weight}
      id={`${id}${weight}`}
      viewBox="0 0 10 10"
      refX={9}
      refY={5}
      markerUnits="userSpaceOnUse"
      markerWidth={size}
      markerHeight={size}
      orient="auto-start-reverse"
    >
      <path className={`app-arrowhead is-${weight}`} d="M0 0L10 5L0 10Z" />
    </marker>
  ));
}
