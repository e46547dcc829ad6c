/** A link to the page that the reader came from, which opens where they left it. */
import type { ComponentProps, ReactElement } from 'react';
import { followLinkBack } from './scroll-place.ts';

export function BackLink({ href, children, ...props }: ComponentProps<'a'> & { readonly href: string }): ReactElement {
  return (
    <a {...props} href={href} onClick={() => followLinkBack(href)}>
      {children}
    </a>
  );
}
