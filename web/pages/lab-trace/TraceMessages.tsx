/** The Messages pane: those that Story is about, or all of them. */
import type { ReactElement } from 'react';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { traceViewerStore } from '../../run/lab-trace/store.ts';
import { TRACE_TEXT } from '../../text/trace.ts';
import { ChoiceMenu } from './ChoiceMenu.tsx';
import { StoryDiagram } from './StoryDiagram.tsx';
import { TraceDiagram } from './TraceDiagram.tsx';

export function TraceMessages({ run }: { readonly run: TracedRun }): ReactElement {
  const { messages } = traceViewerStore.use();
  return (
    <>
      <PaneControls>
        <ChoiceMenu
          title={TRACE_TEXT.whichMessages}
          choices={['story', 'all']}
          labels={TRACE_TEXT.messages}
          value={messages}
          onChange={(id) => traceViewerStore.set({ messages: id })}
        />
      </PaneControls>
      {messages === 'story' ? <StoryDiagram run={run} /> : <TraceDiagram run={run} />}
    </>
  );
}
