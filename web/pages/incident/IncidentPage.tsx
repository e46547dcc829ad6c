/** The page for logs and data directories of real servers. */
import { useEffect, useState, type ReactElement } from 'react';
import { copyText } from '../../browser/clipboard.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Chip } from '../../browser/ui/Chip.tsx';
import { INCIDENT_TEXT, judgedAsText, moreFilesText, removeFileLabel } from '../../text/incident.ts';
import type { DroppedFile, DroppedFilesResult } from '../../worker/jobs/read-files.ts';
import { DataDirectoryReport } from './Directories.tsx';
import { addFiles, openFiles, pickFiles, openSampleLogs, useOpenedFiles } from './opened-files.ts';
import { TextWithCommands, IncidentVerdict } from './Verdict.tsx';
import './incident.css';

export function IncidentPage(): ReactElement {
  const { files, isExample, progress, read, problem } = useOpenedFiles();
  useEffect(listenToPastes, []);
  const isEmpty =
    progress === null &&
    (read === null || (read.incident === null && read.directories === null && read.configs.length === 0));
  return (
    <div className="incident">
      <FileBar files={files} isExample={isExample} read={read} />
      <div className="site-page">
        {progress !== null && (
          <div className="incident-welcome">
            <label>
              {INCIDENT_TEXT.reading}
              <progress value={progress} />
            </label>
            <Button onPress={() => void openFiles([])}>{INCIDENT_TEXT.cancel}</Button>
          </div>
        )}
        {isEmpty && <Welcome problem={problem} />}
        {read !== null && <Results read={read} />}
      </div>
    </div>
  );
}

function listenToPastes(): () => void {
  const onPaste = ({ clipboardData, target }: ClipboardEvent): void => {
    const text = clipboardData?.getData('text') ?? '';
    if (text.trim() !== '' && !(target instanceof HTMLInputElement)) {
      void addFiles([{ path: INCIDENT_TEXT.pasted, file: new File([text], INCIDENT_TEXT.pasted) }]);
    }
  };
  document.addEventListener('paste', onPaste);
  return () => document.removeEventListener('paste', onPaste);
}

const CHIPS_MAX = 6;

function FileBar({
  files,
  isExample,
  read,
}: {
  readonly files: readonly DroppedFile[];
  readonly isExample: boolean;
  readonly read: DroppedFilesResult | null;
}): ReactElement {
  const topOf = ({ path }: DroppedFile): string =>
    isExample ? INCIDENT_TEXT.exampleFiles : (path.split('/')[0] ?? path);
  const names = [...new Set(files.map(topOf))];
  const incident = read?.incident ?? null;
  return (
    <div className="incident-bar">
      <h1>{titleOf(read)}</h1>
      {names.slice(0, CHIPS_MAX).map((name) => (
        <Chip
          key={name}
          icon="file"
          removeLabel={removeFileLabel(name)}
          onRemove={() => void openFiles(files.filter((each) => topOf(each) !== name))}
        >
          {name}
        </Chip>
      ))}
      {names.length > CHIPS_MAX && <Chip>{moreFilesText(names.length - CHIPS_MAX)}</Chip>}
      {names.length > 0 && (
        <Button variant="plain" icon="plus" onPress={() => pickFiles(false)}>
          {isExample ? INCIDENT_TEXT.openOwn : INCIDENT_TEXT.add}
        </Button>
      )}
      <span className="incident-private muted">{INCIDENT_TEXT.private}</span>
      {incident !== null && <CopyButton text={incident.markdown} />}
    </div>
  );
}

function titleOf(read: DroppedFilesResult | null): string {
  if (read === null || read.incident !== null) return INCIDENT_TEXT.title;
  if (read.directories !== null) return INCIDENT_TEXT.dataTitle;
  return read.configs.length > 0 ? INCIDENT_TEXT.configTitle : INCIDENT_TEXT.title;
}

function CopyButton({ text }: { readonly text: string }): ReactElement {
  const [label, setLabel] = useState<string>(INCIDENT_TEXT.copy);
  const copy = async (): Promise<void> =>
    setLabel((await copyText(text)) ? INCIDENT_TEXT.copied : INCIDENT_TEXT.copyFailed);
  return (
    <Button onPress={() => void copy()} onBlur={() => setLabel(INCIDENT_TEXT.copy)}>
      <span aria-live="polite">{label}</span>
    </Button>
  );
}

function Welcome({ problem }: { readonly problem: string }): ReactElement {
  return (
    <div className="incident-welcome">
      <h2 className="display">{problem === '' ? INCIDENT_TEXT.welcome : INCIDENT_TEXT.failed}</h2>
      <p className="lede" role={problem === '' ? undefined : 'alert'}>
        <TextWithCommands text={problem === '' ? INCIDENT_TEXT.about : problem} />
      </p>
      <div className="incident-actions">
        <Button variant="primary" isBig onPress={() => pickFiles(false)}>
          {INCIDENT_TEXT.files}
        </Button>
        <Button isBig onPress={() => pickFiles(true)}>
          {INCIDENT_TEXT.directory}
        </Button>
        <Button isBig onPress={() => void openSampleLogs()}>
          {INCIDENT_TEXT.sample}
        </Button>
      </div>
    </div>
  );
}

const SKIPPED_MAX = 50;

function Results({
  read: { incident, directories, scenario, configs, skipped },
}: {
  readonly read: DroppedFilesResult;
}): ReactElement {
  return (
    <>
      {incident !== null && <IncidentVerdict incident={incident} />}
      {directories !== null && <DataDirectoryReport report={directories} scenario={scenario} />}
      {configs.map(({ name, outcome, verdict, release, warnings }) => (
        <section key={name}>
          <h3>{name}</h3>
          <ul className="incident-card">
            <li className={outcome === 'refused' ? 'incident-refuses' : undefined}>
              <b>
                <TextWithCommands text={verdict.charAt(0).toUpperCase() + verdict.slice(1)} />
              </b>
              {release !== undefined && <span className="muted">{judgedAsText(release)}</span>}
            </li>
            {warnings.map((warning) => (
              <li key={warning}>{warning}</li>
            ))}
          </ul>
        </section>
      ))}
      {skipped.length > 0 && (
        <section>
          <h3>{INCIDENT_TEXT.skipped}</h3>
          <ul className="incident-card">
            {skipped.slice(0, SKIPPED_MAX).map(({ path, why }) => (
              <li key={path}>
                <p>
                  <b>{path}</b> <TextWithCommands text={why} />
                </p>
              </li>
            ))}
            {skipped.length > SKIPPED_MAX && <li>{moreFilesText(skipped.length - SKIPPED_MAX)}</li>}
          </ul>
        </section>
      )}
    </>
  );
}
