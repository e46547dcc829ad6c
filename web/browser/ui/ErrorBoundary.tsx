/** Shows an error in place of a part that fails to render. The address stays, so that a reload returns to the run. */
import { Component, type ReactNode } from 'react';
import { RENDER_FAILURE_TEXT } from '../../text/page.ts';

interface Props {
  /** What the part shows. When it changes, a part that failed gets another try. */
  readonly subject?: unknown;
  /** Takes the place of the usual message. */
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
}

interface State {
  readonly error: Error | null;
  readonly subject?: unknown;
}

export class ErrorBoundary extends Component<Props, State> {
  override state: State = { error: null };

  static getDerivedStateFromProps({ subject }: Props, state: State): State | null {
    return subject === state.subject ? null : { error: null, subject };
  }

  static getDerivedStateFromError(error: Error): { readonly error: Error } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null) return this.props.children;
    if (this.props.fallback !== undefined) return this.props.fallback;

    return (
      <div className="failure" role="alert">
        <h2>{RENDER_FAILURE_TEXT.title}</h2>
        <p>{RENDER_FAILURE_TEXT.text}</p>
        <pre>{`${error.name}: ${error.message}`}</pre>
        <button type="button" className="primary" onClick={() => location.reload()}>
          {RENDER_FAILURE_TEXT.reload}
        </button>
      </div>
    );
  }
}
