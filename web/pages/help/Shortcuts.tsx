/** The list of keyboard shortcuts, and the switch for those that are a single key. */
import type { ReactElement } from 'react';
import { Switch } from '../../browser/ui/Switch.tsx';
import { singleKeysStore, switchSingleKeys } from '../../store/single-keys.ts';
import { HELP_TEXT, SHORTCUTS } from '../../text/help.ts';
import './help.css';

export function Shortcuts(): ReactElement {
  const { isOn } = singleKeysStore.use();
  return (
    <div className="help-columns">
      <div className="help-switch">
        <Switch isSelected={isOn} onChange={switchSingleKeys}>
          {HELP_TEXT.singleKeys}
        </Switch>
      </div>
      {SHORTCUTS.map(({ title, rows }) => (
        <section key={title}>
          <h2>{title}</h2>
          <dl className="help-list">
            {rows.map(([keys, text]) => (
              <div key={text}>
                <dt>
                  {keys.map((key) => (
                    <kbd key={key}>{key}</kbd>
                  ))}
                </dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </div>
  );
}
