/**
 * Container of an editor. Its shadow root lets CodeMirror use adopted style sheets, so the content security policy
 * needn't allow inline styles.
 */
import { useEffect, useRef, type KeyboardEvent, type ReactElement } from 'react';
import styles from './code.css?inline';

/** `mount` creates an editor in the shadow root and returns a function that removes it. */
export function EditorContainer({ mount }: { readonly mount: (root: ShadowRoot) => () => void }): ReactElement {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = host.current;
    return element === null ? undefined : mount(element.shadowRoot ?? styledRoot(element));
  }, [mount]);
  return <div className="editor" ref={host} role="presentation" onKeyDown={stopShortcuts} />;
}

function styledRoot(element: HTMLElement): ShadowRoot {
  const root = element.attachShadow({ mode: 'open' });
  const styleSheet = new CSSStyleSheet();
  styleSheet.replaceSync(styles);
  root.adoptedStyleSheets = [styleSheet];
  return root;
}

/** Keeps typing away from the page's shortcuts, except for the command palette. */
function stopShortcuts(event: KeyboardEvent): void {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) event.stopPropagation();
}
