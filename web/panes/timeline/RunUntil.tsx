/** Searches for the next or previous event at which a condition becomes true. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { SEARCH_LENGTH_MAX } from '../../protocol/protocol.ts';
import { pause } from '../../run/controller.ts';
import { runUntilCondition } from '../../run/run-until.ts';
import { showPopup } from '../../run/navigate.ts';
import { useQuery } from '../../run/use-query.ts';
import { getState, useStore } from '../../store/store.ts';
import { searchProgressText, RUN_UNTIL_TEXT, runUntilPresets } from '../../text/timeline.ts';

export function RunUntilForm(): ReactElement {
  const [text, setText] = useState(getState().runUntil.text);
  const server = useStore(({ run, selectedServer }) => run?.nodes[selectedServer]?.name ?? 's1');
  const condition = useQuery('stopCondition', { text });
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);
  const pick = async (preset: string): Promise<void> => {
    setText(preset);
    if (preset.endsWith(' ')) input.current?.focus();
    else if ((await runUntilCondition(preset, 1)) && getState().popup === 'until') showPopup(null);
  };

  return (
    <div className="run-until">
      <div className="run-until-form">
        <input
          ref={input}
          id="watch"
          list="watch-options"
          value={text}
          placeholder={RUN_UNTIL_TEXT.example}
          aria-label={RUN_UNTIL_TEXT.condition}
          aria-describedby="watch-outcome"
          autoComplete="off"
          spellCheck={false}
          maxLength={SEARCH_LENGTH_MAX}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={({ key, shiftKey }) => key === 'Enter' && void runUntilCondition(text, shiftKey ? -1 : 1)}
        />
        <datalist id="watch-options">
          {condition?.completions.map((option) => (
            <option key={option}>{option}</option>
          ))}
        </datalist>
        <Button onPress={() => void runUntilCondition(text, -1)}>{RUN_UNTIL_TEXT.previous}</Button>
        <Button variant="primary" onPress={() => void runUntilCondition(text, 1)}>
          {RUN_UNTIL_TEXT.next}
        </Button>
      </div>
      <Outcome />
      <ul aria-label={RUN_UNTIL_TEXT.presets}>
        {runUntilPresets(server).map(({ label, text: preset }) => (
          <li key={label}>
            <Button onPress={() => void pick(preset)}>{label}</Button>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Outcome(): ReactElement {
  const { direction, problem } = useStore((state) => state.runUntil);
  const events = useStore((state) => state.progress?.events ?? 0);
  return (
    <div className="run-until-form">
      <output id="watch-outcome" className={problem === '' ? 'muted gap' : 'gap'}>
        {direction !== null ? searchProgressText(events) : problem === '' ? RUN_UNTIL_TEXT.hint : problem}
      </output>
      {direction !== null && <Button onPress={pause}>{RUN_UNTIL_TEXT.cancel}</Button>}
    </div>
  );
}
