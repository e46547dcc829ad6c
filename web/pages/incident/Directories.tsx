/** What data directories hold, and what their servers would do on the next start. */
import type { ReactElement } from 'react';
import type { DirectoryReport } from '../../../src/simulation/data-directory-report.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { replaceOpenRun } from '../../run/open-run.ts';
import { INCIDENT_TEXT, outcomeText, simulatedReleaseText } from '../../text/incident.ts';
import { TextWithCommands } from './Verdict.tsx';

export function DataDirectoryReport({
  report,
  scenario,
}: {
  readonly report: DirectoryReport;
  readonly scenario: string | null;
}): ReactElement {
  const { servers, history, outcome, preset, warnings } = report;
  return (
    <article>
      <p className="incident-kicker">
        <span className="incident-tag">{INCIDENT_TEXT.nextStart}</span>
        <span className="muted">{simulatedReleaseText(preset)}</span>
      </p>
      <h2 className="display">{outcomeText(outcome)}</h2>
      <p className="lede">{history.join(' ')}</p>
      {warnings.map((warning) => (
        <p key={warning} className="incident-coverage">
          <b>{warning}</b>
        </p>
      ))}
      <div className="incident-actions">
        {scenario === null ? (
          <p className="muted">
            <TextWithCommands text={INCIDENT_TEXT.tooLarge} />
          </p>
        ) : (
          <Button
            variant="primary"
            icon="play"
            onPress={() =>
              void replaceOpenRun({ id: null, text: scenario, seed: null, event: null, clicks: [], plays: true })
            }
          >
            {INCIDENT_TEXT.start}
          </Button>
        )}
      </div>
      {scenario !== null && <p className="muted">{INCIDENT_TEXT.valuesLeftOut}</p>}
      {servers.map(({ name, path, files, start, refuses }) => (
        <section key={name}>
          <h3>
            {name} <small className="muted">{path}</small>
          </h3>
          <ul className="incident-card">
            <li className={refuses ? 'incident-refuses' : undefined}>
              <b>{`${name} ${start}`}</b>
            </li>
            {files.map((file) => (
              <li key={file.name} className="incident-file">
                <code>{file.name}</code>
                <span>
                  {file.says}
                  {file.notes.map((note) => (
                    <b key={note}>{note}</b>
                  ))}
                </span>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </article>
  );
}
