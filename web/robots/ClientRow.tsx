/** A lesson's clients side by side, for steps that don't draw the servers as robots. */
import type { ComponentProps, ReactElement } from 'react';
import type { LessonClient } from '../../src/view/lesson/client-activity.ts';
import { DIAGRAM_TEXT } from '../text/lesson-stage.ts';
import { personName } from '../text/robots.ts';
import { clientCaption, ClientFigure } from './ClientFigure.tsx';
import type { StepFocus } from './visible-details.ts';

interface Props {
  readonly clients: readonly LessonClient[];
  readonly focus: StepFocus;
  readonly time: number;
  readonly buttonOf: (name: string) => ComponentProps<'button'>;
}

export function ClientRow({ clients, focus, time, buttonOf }: Props): ReactElement {
  return (
    <div className="client-row">
      {clients.map((client) => (
        <ClientFigure
          key={client.name}
          at={{ x: 0, y: 0 }}
          width={0}
          button={{
            'aria-label': DIAGRAM_TEXT.actOn(personName(client.name), clientCaption(client)),
            ...buttonOf(client.name),
          }}
          client={client}
          focus={focus}
          time={time}
          hasSessions={focus.draw.includes('sessions')}
          rowsMax={focus.draw.includes('latency') ? Infinity : 3}
        />
      ))}
    </div>
  );
}
