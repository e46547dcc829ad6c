/** Opens, shares, or saves a run that a hunt or a sweep has found. */
import { useState, type ReactElement, type ReactNode } from 'react';
import { VERSION } from '../../../src/base/version.ts';
import { UNPACKED_BYTES_MAX } from '../../../src/scenario/link.ts';
import { writeFragment } from '../../../src/scenario/share/fragment.ts';
import { copyText } from '../../browser/clipboard.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { CopyableText } from '../../browser/ui/CopyableText.tsx';
import { downloadBlob } from '../../panes/editor/download.ts';
import { compareWithFix } from '../../panes/violation/compare-with-fix.ts';
import { showPane } from '../../run/navigate.ts';
import { showViolation } from '../../run/violation.ts';
import { HUNT_TEXT } from '../../text/hunt.ts';
import { linkCommand, SHARE_TEXT } from '../../text/share.ts';
import { openFinding } from './open-finding.ts';

interface Props {
  /** The run's scenario. */
  readonly text: string;
  readonly file: string;
  /** What the workbench shows first. */
  readonly opensAt: 'violation' | 'editor' | 'comparison';
  readonly children?: ReactNode;
}

interface Shared {
  readonly text: string;
  /** Null if the scenario is too large for a link. */
  readonly address: string | null;
  readonly isCopied: boolean;
}

export function FindingActions({ text, file, opensAt, children }: Props): ReactElement {
  const [shared, setShared] = useState<Shared | null>(null);
  const [isOpening, setIsOpening] = useState(false);

  const open = async (): Promise<void> => {
    if (!(await openFinding(text))) return;
    if (opensAt === 'violation') await showViolation();
    else if (opensAt === 'comparison') await compareWithFix();
    else showPane('editor');
  };

  const startOpening = (): void => {
    setIsOpening(true);
    void open().finally(() => setIsOpening(false));
  };

  const share = async (): Promise<void> => {
    const address = await linkTo(text);
    setShared({ text, address, isCopied: address !== null && (await copyText(address)) });
  };

  return (
    <>
      <div className="actions">
        <Button variant="primary" isPending={isOpening} onPress={startOpening}>
          {isOpening ? HUNT_TEXT.opening : HUNT_TEXT.open[opensAt]}
        </Button>
        <Button onPress={() => void share()}>{HUNT_TEXT.copyLink}</Button>
        <Button onPress={() => downloadBlob(new Blob([text], { type: 'application/yaml' }), file)}>
          {HUNT_TEXT.save}
        </Button>
        {children}
      </div>
      {shared?.text === text && <SharedLink {...shared} />}
    </>
  );
}

function SharedLink({ address, isCopied }: Shared): ReactElement {
  if (address === null) return <output className="error">{HUNT_TEXT.tooLarge}</output>;
  return (
    <>
      <output className="small">{isCopied ? HUNT_TEXT.copied : HUNT_TEXT.notCopied}</output>
      <CopyableText
        title={HUNT_TEXT.link}
        text={address}
        hint={`${SHARE_TEXT.receiver(address)} ${SHARE_TEXT.length(address.length)}`.trim()}
      />
      <CopyableText title={HUNT_TEXT.terminal} text={linkCommand('explain', address)} hint="" />
    </>
  );
}

/** A link without an event opens a counterexample at its violation. */
async function linkTo(text: string): Promise<string | null> {
  if (new TextEncoder().encode(text).length > UNPACKED_BYTES_MAX) return null;
  const link = {
    scenario: { text },
    choices: {},
    clicks: [],
    event: null,
    hash: null,
    marks: [],
    lesson: null,
    engine: VERSION,
  };
  return new URL(await writeFragment(link), location.href).href;
}
