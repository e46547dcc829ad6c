/** A code block in the manual, with buttons that copy it and open its scenario. */
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { parser as javascript } from '@lezer/javascript';
import { parser as yaml } from '@lezer/yaml';
import { useState, type ReactElement, type ReactNode } from 'react';
import { copyText } from '../../browser/clipboard.ts';
import { DOCS_TEXT } from '../../text/docs.ts';
import { listCommandScenarios } from './command-scenarios.ts';
import { scenarioAddress } from './pages.ts';

interface Props {
  readonly language: string;
  readonly code: string;
  readonly onOpen: (scenario: string) => void;
}

const typescript = javascript.configure({ dialect: 'ts' });
const PARSERS = new Map([
  ['yaml', yaml],
  ['js', javascript],
  ['ts', typescript],
]);

export function CodeBlock({ language, code, onOpen }: Props): ReactElement {
  const [copyLabel, setCopyLabel] = useState<string>(DOCS_TEXT.copy);
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(language === 'console' ? extractCommands(code) : code);
    setCopyLabel(isCopied ? DOCS_TEXT.copied : DOCS_TEXT.notCopied);
  };
  const builtIn = builtInScenarios(code);
  return (
    <div className="docs-code">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard users need to scroll it */}
      <pre tabIndex={0}>
        <code>{highlightSyntax(language, code)}</code>
      </pre>
      <div className="docs-code-actions">
        {language === 'yaml' && isScenario(code) && (
          <button type="button" onClick={() => onOpen(`${code}\n`)}>
            {DOCS_TEXT.open}
          </button>
        )}
        {builtIn.map(([name, address]) => (
          <a key={name} href={address}>
            {builtIn.length === 1 ? DOCS_TEXT.open : DOCS_TEXT.openNamed(name)}
          </a>
        ))}
        <button type="button" onClick={() => void copy()} onBlur={() => setCopyLabel(DOCS_TEXT.copy)}>
          {copyLabel}
        </button>
      </div>
    </div>
  );
}

/**
 * Whether a block can be opened as a scenario. YAML fragments have no `name`, and the browser can't read the
 * directories that `data` refers to.
 */
const isScenario = (code: string): boolean => /^name:/m.test(code) && !/\bdata: |^jobs:/m.test(code);

const extractCommands = (session: string): string =>
  [...session.matchAll(/^\$ (.*)$/gm)].map(([, command]) => command).join('\n');

/** The built-in scenarios that a block's commands name, each with its address. */
function builtInScenarios(code: string): [string, string][] {
  return listCommandScenarios(code).flatMap((name): [string, string][] => {
    const address = scenarioAddress(name);
    return address === null ? [] : [[name, address]];
  });
}

function highlightSyntax(language: string, code: string): ReactNode {
  if (language === 'console') {
    return code.split(/^(\$ .*)$/m).map((part, i) => (i % 2 === 1 ? <b key={i}>{part}</b> : part));
  }

  const parser = PARSERS.get(language);
  if (parser === undefined) return code;

  const parts: ReactNode[] = [];
  const addToken = (text: string, classes: string): void =>
    void parts.push(
      <span key={parts.length} className={classes}>
        {text}
      </span>,
    );

  highlightCode(code, parser.parse(code), classHighlighter, addToken, () => void parts.push('\n'));
  return parts;
}
