/** The incident report: the likely root cause, its evidence, and what to do, followed by the timeline. */
import { useState, type ReactElement } from 'react';
import { knownBugText, occurrencesText, type Finding } from '../../../src/serverlog/diagnosis/finding.ts';
import { hasDate } from '../../../src/serverlog/read/timestamp.ts';
import { NO_ROOT_CAUSE, otherFindingsHeading } from '../../../src/serverlog/report.ts';
import type { Incident, IncidentChoice } from '../../../src/view/incident.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { StepBadge } from '../../browser/ui/StepBadge.tsx';
import { openFromLibrary } from '../../run/open-run.ts';
import { addressOf } from '../../store/route.ts';
import { coverageText, dateText, INCIDENT_TEXT, UNRECOGNIZED_NOTE } from '../../text/incident.ts';
import { IncidentTimeline } from './IncidentTimeline.tsx';
import { QuotedLogLine, SpansDays } from './QuotedLine.tsx';

export function IncidentVerdict({ incident }: { readonly incident: Incident }): ReactElement {
  const [picked, setPicked] = useState<IncidentChoice | null>(null);
  const { choices, spansDays } = incident;
  const chosen = choices.find((choice) => choice === picked) ?? choices[0];
  return (
    <SpansDays value={spansDays}>
      {chosen !== undefined && <IncidentList choices={choices} chosen={chosen} onChoose={setPicked} />}
      <Verdict key={chosen && choices.indexOf(chosen)} incident={{ ...incident, ...chosen?.details }} />
    </SpansDays>
  );
}

function IncidentList({
  choices,
  chosen,
  onChoose,
}: {
  readonly choices: readonly IncidentChoice[];
  readonly chosen: IncidentChoice;
  readonly onChoose: (choice: IncidentChoice) => void;
}): ReactElement {
  return (
    <nav className="incident-choices" aria-label={INCIDENT_TEXT.incidents}>
      <p className="muted">{INCIDENT_TEXT.incidents}</p>
      <div className="incident-card">
        {choices.map((choice) => (
          <button
            key={`${choice.time} ${choice.cause}`}
            type="button"
            aria-current={choice === chosen}
            onClick={() => onChoose(choice)}
          >
            <time>{choice.time}</time>
            <span>
              <b>{choice.cause}:</b> {choice.impact}{' '}
              {choice.repeats !== '' && <span className="tag">{choice.repeats}</span>}
            </span>
          </button>
        ))}
      </div>
    </nav>
  );
}

function Verdict({ incident }: { readonly incident: Incident }): ReactElement {
  const { rootCause, summary, others, window } = incident;
  const atMs = rootCause?.atMs ?? window.fromMs;
  const problems = others.filter(({ weight }) => weight !== 'harmless');
  return (
    <article>
      <p className="incident-kicker">
        <span className="incident-tag">{rootCause === null ? INCIDENT_TEXT.report : INCIDENT_TEXT.cause}</span>
        {hasDate(atMs) && <span className="muted">{dateText(atMs)}</span>}
      </p>
      <h2 className={`display ${(rootCause?.title.length ?? 0) > 60 ? 'incident-long' : ''}`}>
        {rootCause?.title ?? NO_ROOT_CAUSE}
      </h2>
      <p className="lede">
        <TextWithCommands text={summary} />
      </p>
      {rootCause === null ? (
        <>
          <Coverage incident={incident} />
          <Findings title={otherFindingsHeading(incident)} findings={problems} />
          <UnrecognizedLines incident={incident} />
          <IncidentTimeline incident={incident} />
        </>
      ) : (
        <>
          <div className="incident-columns">
            <Evidence cause={rootCause} />
            <RecommendedSteps cause={rootCause} incident={incident} />
          </div>
          <IncidentTimeline incident={incident} />
          <Findings title={otherFindingsHeading(incident)} findings={problems} />
          <UnrecognizedLines incident={incident} />
        </>
      )}
      <Findings title={INCIDENT_TEXT.harmless} findings={others.filter(({ weight }) => weight === 'harmless')} />
    </article>
  );
}

/** Text in which backticks mark commands. */
export function TextWithCommands({ text }: { readonly text: string }): ReactElement {
  return (
    <>{text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? <code key={`${i} ${part}`}>{part}</code> : part))}</>
  );
}

function Evidence({ cause: { evidence } }: { readonly cause: Finding }): ReactElement {
  return (
    <section>
      <h3>{INCIDENT_TEXT.evidence}</h3>
      <ol className="incident-card incident-evidence">
        {evidence.map(({ server, text, quotes }, i) => (
          <li key={`${server} ${text}`}>
            <StepBadge step={i + 1} />
            {text !== '' && <b>{text}</b>}
            {quotes.map((quote) => (
              <QuotedLogLine key={`${quote.file}:${quote.line}`} quote={quote} />
            ))}
          </li>
        ))}
      </ol>
    </section>
  );
}

function RecommendedSteps({
  cause: { steps, scenario, bug, release },
  incident,
}: {
  readonly cause: Finding;
  readonly incident: Incident;
}): ReactElement {
  return (
    <section className="incident-steps">
      <h3>{INCIDENT_TEXT.steps}</h3>
      {steps.map((step) => {
        const [, first = step, rest = ''] = /^(.*?\.) (.*)$/.exec(step) ?? [];
        return (
          <p key={step}>
            <b>
              <TextWithCommands text={first} />
            </b>{' '}
            <span className="muted">
              <TextWithCommands text={rest} />
            </span>
          </p>
        );
      })}
      {bug !== null && <a href={addressOf('bug', bug)}>{knownBugText(bug, release)}</a>}
      {scenario !== null && (
        <Button variant="primary" icon="play" onPress={() => openFromLibrary(scenario)}>
          {INCIDENT_TEXT.simulate}
        </Button>
      )}
      <Coverage incident={incident} />
    </section>
  );
}

function Coverage({ incident: { warnings, caveats } }: { readonly incident: Incident }): ReactElement {
  const { unrecognized, total } = warnings;
  return (
    <div className="incident-coverage">
      <b>{coverageText(unrecognized, total)}</b>
      {unrecognized > 0 && (
        <>
          <span className="incident-meter">
            <span style={{ width: `${(100 * unrecognized) / total}%` }} />
          </span>
          <p>{UNRECOGNIZED_NOTE}</p>
        </>
      )}
      {caveats.map((caveat) => (
        <p key={caveat}>{caveat}</p>
      ))}
    </div>
  );
}

function Findings({
  title,
  findings,
}: {
  readonly title: string;
  readonly findings: readonly Finding[];
}): ReactElement | null {
  if (findings.length === 0) return null;
  return (
    <section>
      <h3>{title}</h3>
      <ul className="incident-card">
        {findings.map(({ id, title: what, summary, steps, count, similar = 0, evidence }) => (
          <li key={id}>
            <p>
              <b>{what}.</b> {count > 1 && <span className="tag">{occurrencesText({ count, similar })}</span>}{' '}
              <span className="muted">
                <TextWithCommands text={[summary, ...steps].join(' ')} />
              </span>
            </p>
            {evidence[0]?.quotes[0] !== undefined && <QuotedLogLine quote={evidence[0].quotes[0]} />}
          </li>
        ))}
      </ul>
    </section>
  );
}

function UnrecognizedLines({ incident: { unrecognized } }: { readonly incident: Incident }): ReactElement | null {
  if (unrecognized.length === 0) return null;
  return (
    <section>
      <h3>{INCIDENT_TEXT.unrecognized}</h3>
      <ul className="incident-card">
        {unrecognized.map((each) => (
          <li key={`${each.file}:${each.line}`}>
            <p>
              <b>{each.server}</b> <span className="tag">{each.level}</span>{' '}
              <span className="tag">{occurrencesText(each)}</span>
            </p>
            <QuotedLogLine quote={each} />
          </li>
        ))}
      </ul>
    </section>
  );
}
