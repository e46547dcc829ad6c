/** Copies a link to a bug that has a preview when it's pasted into a chat. */
import { useState, type ReactElement } from 'react';
import { copyText } from '../../browser/clipboard.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { bugPreviewPath } from '../../store/route.ts';
import { COPIED_LABEL, COPY_LINK_LABEL } from '../../text/page.ts';

export function CopyBugLink({ id }: { readonly id: string }): ReactElement {
  const [isCopied, setCopied] = useState(false);
  return (
    <Button
      isBig
      icon="link"
      onPress={() => void copyText(new URL(bugPreviewPath(id), location.href).href).then(setCopied)}
    >
      {isCopied ? COPIED_LABEL : COPY_LINK_LABEL}
    </Button>
  );
}
