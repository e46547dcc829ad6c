/** Notices about the page and the run, the newest first. Each one can be dismissed. */
import { useEffect, useState, type ReactElement } from 'react';
import { Icon } from '../browser/icons.tsx';
import { showPage } from '../run/navigate.ts';
import { copyLink } from '../run/copy-link.ts';
import { replaceOpenRun, restart, defaultRun } from '../run/open-run.ts';
import { openExperiment } from '../run/open-experiment.ts';
import { dismiss } from '../run/notify.ts';
import { enqueue } from '../run/queue.ts';
import { showsRun } from '../store/route.ts';
import type { Notice, NoticeAction } from '../store/state.ts';
import { getState, useStore } from '../store/store.ts';
import {
  FILE_NOTICES_LABEL,
  NOTICES_LABEL,
  NOTICE_ACTION_LABELS,
  dismissLabel,
  SHOW_ALL_LABEL,
} from '../text/notices.ts';

const AUTO_DISMISS_MS = 10_000;

/** Those about where the run comes from stand above the run, and have a strip only while there are some. */
export function Notices({ isAbove = false }: { readonly isAbove?: boolean }): ReactElement | null {
  const all = useStore((state) => state.notices).filter((notice) => (notice.isAbove ?? false) === isAbove);
  // Without a run, its notice says why none could start, which matters on any page.
  const isRunHidden = useStore(({ route, run }) => run !== null && !showsRun(route.page));
  const notices = isRunHidden ? all.filter(({ of }) => of !== 'run' && of !== 'branch') : all;
  if (isAbove && notices.length === 0) return null;

  return (
    <section
      className={isAbove ? 'notices notices-above' : 'notices'}
      aria-label={isAbove ? FILE_NOTICES_LABEL : NOTICES_LABEL}
      aria-live="polite"
    >
      {notices.toReversed().map((notice) => (
        <NoticeCard key={`${notice.id} ${notice.text}`} notice={notice} />
      ))}
    </section>
  );
}

function NoticeCard({ notice }: { readonly notice: Notice }): ReactElement {
  const { id, kind, title, text, offers, link } = notice;
  useEffect(() => {
    const timer = kind === 'confirmation' ? setTimeout(() => dismiss(id), AUTO_DISMISS_MS) : undefined;
    return () => clearTimeout(timer);
  }, [id, kind]);
  return (
    <div className={`notice notice-${kind}`}>
      <Icon name={kind === 'info' || kind === 'confirmation' ? 'flag' : 'bad'} />
      <div>
        <b>{title}</b>
        <Text text={text} />
        {link !== undefined && (
          <a className="link" href={link.address}>
            {link.label}
          </a>
        )}
        {offers.length > 0 && (
          <div className="actions">
            {offers.map((offer) => (
              <button key={offer} type="button" onClick={() => performNoticeAction(offer, id)}>
                {NOTICE_ACTION_LABELS[offer]}
              </button>
            ))}
          </div>
        )}
      </div>
      <button type="button" className="plain" aria-label={dismissLabel(title)} onClick={() => dismiss(id)}>
        <Icon name="x" />
      </button>
    </div>
  );
}

/** Length in characters above which a text is cut until the user expands it. */
const COLLAPSED_LENGTH_MAX = 320;

function Text({ text }: { readonly text: string }): ReactElement {
  const [isWhole, setWhole] = useState(text.length <= COLLAPSED_LENGTH_MAX);
  return (
    <>
      <p className={isWhole ? '' : 'notice-cut'}>{text}</p>
      {!isWhole && (
        <button type="button" className="link" onClick={() => setWhole(true)}>
          {SHOW_ALL_LABEL}
        </button>
      )}
    </>
  );
}

function performNoticeAction(offer: NoticeAction, id: string): void {
  switch (offer) {
    case 'open-default':
      dismiss(id);
      void replaceOpenRun(defaultRun());
      return;
    case 'compare-link':
      dismiss(id);
      showPage('compare');
      return;
    case 'restart':
      dismiss(id);
      restart();
      return;
    case 'run-experiment':
      dismiss(id);
      void openExperiment(getState().scenario.text);
      return;
    case 'open-followed':
      void import('../run/follow-file.ts').then(({ openFollowedFile }) => openFollowedFile());
      return;
    case 'open-followed-trace':
      void import('../run/lab-trace/follow-trace.ts').then(({ openFollowedTrace }) => openFollowedTrace());
      return;
    case 'reconfigure':
      dismiss(id);
      void import('../run/enable-reconfig.ts').then(({ rerunWithReconfig }) => enqueue(rerunWithReconfig));
      return;
    default:
      void copyLink();
  }
}
