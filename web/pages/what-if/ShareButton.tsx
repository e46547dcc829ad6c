/** Copies the address, which already holds the experiment with its settings. */
import { useState, type ReactElement } from 'react';
import { copyText } from '../../browser/clipboard.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { COPIED_LABEL } from '../../text/page.ts';
import { EXPERIMENT_TEXT } from '../../text/what-if.ts';

export function ShareButton(): ReactElement {
  const [isCopied, setCopied] = useState<boolean | null>(null);
  return (
    <Button icon={isCopied === true ? 'check' : 'link'} onPress={() => void copyText(location.href).then(setCopied)}>
      <span aria-live="polite">
        {isCopied === null ? EXPERIMENT_TEXT.share : isCopied ? COPIED_LABEL : EXPERIMENT_TEXT.notCopied}
      </span>
    </Button>
  );
}
