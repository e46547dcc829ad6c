/** A region of the workbench, with a title or tabs. Its content adds to the header with `PaneNote` and `PaneControls`. */
import { createContext, useContext, useMemo, useState, type ReactElement, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { Tabs } from './Tabs.tsx';

const Slots = createContext<{ readonly note: HTMLElement | null; readonly controls: HTMLElement | null } | null>(null);

interface Props<Id extends string> {
  readonly label: string;
  /** A single tab is shown as a title. */
  readonly tabs: readonly { readonly id: Id; readonly label: string; readonly isBad?: boolean }[];
  readonly value: Id;
  /** Another tab, which stays mounted behind the selected one. */
  readonly covered?: { readonly id: Id; readonly content: ReactNode } | undefined;
  readonly onChange: (id: Id) => void;
  /** The last item of the header, such as a button that maximizes the pane. */
  readonly corner: ReactNode;
  /** Shown below every tab. */
  readonly footer?: ReactNode;
  readonly className: string;
  readonly children: ReactNode;
}

export function Pane<Id extends string>({
  label,
  tabs,
  value,
  covered,
  onChange,
  corner,
  footer,
  className,
  children,
}: Props<Id>): ReactElement {
  const [note, setNote] = useState<HTMLElement | null>(null);
  const [controls, setControls] = useState<HTMLElement | null>(null);
  const slots = useMemo(() => ({ note, controls }), [note, controls]);
  const head = (
    <>
      <div className="pane-note" ref={setNote} />
      <div className="pane-controls" ref={setControls} />
      <div className="pane-corner">{corner}</div>
    </>
  );

  const body = <Slots value={slots}>{children}</Slots>;
  return (
    <section className={`pane ${className}`} aria-label={label} data-pane={value}>
      {tabs.length > 1 ? (
        <>
          <h2 className="hidden">{label}</h2>
          <Tabs
            label={label}
            tabs={tabs}
            value={value}
            covered={covered && { ...covered, content: <Slots value={null}>{covered.content}</Slots> }}
            onChange={onChange}
            controls={head}
          >
            {body}
          </Tabs>
        </>
      ) : (
        <>
          <div className="pane-head">
            <h2>{tabs[0]?.label}</h2>
            {head}
          </div>
          <div className="pane-body">{body}</div>
        </>
      )}
      {footer}
    </section>
  );
}

/** Shows a short muted text after the pane's title. Outside a pane, it shows nothing. */
export function PaneNote({ children }: { readonly children: ReactNode }): ReactElement | null {
  const slot = useContext(Slots)?.note ?? null;
  return slot === null ? null : createPortal(<>{children}</>, slot);
}

/** Shows controls at the right of the pane's header. Outside a pane, it shows nothing. */
export function PaneControls({ children }: { readonly children: ReactNode }): ReactElement | null {
  const slot = useContext(Slots)?.controls ?? null;
  return slot === null ? null : createPortal(<>{children}</>, slot);
}
