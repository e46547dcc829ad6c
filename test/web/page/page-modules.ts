// The modules whose functions a virtual page offers.

import type * as Commands from '../../../web/panes/console/commands.ts';
import type * as Rerun from '../../../web/panes/editor/rerun.ts';
import type * as Actions from '../../../web/panes/ensemble/actions.ts';
import type * as StoryContents from '../../../web/panes/story/contents.ts';
import type * as Address from '../../../web/run/address.ts';
import type * as Beat from '../../../web/run/beat.ts';
import type * as Branches from '../../../web/run/branches.ts';
import type * as BugToggle from '../../../web/run/bug-toggle.ts';
import type * as Challenge from '../../../web/run/challenge.ts';
import type * as Clock from '../../../web/run/clock.ts';
import type * as Compare from '../../../web/run/compare.ts';
import type * as Connection from '../../../web/run/connection.ts';
import type * as Controller from '../../../web/run/controller.ts';
import type * as CopyLink from '../../../web/run/copy-link.ts';
import type * as Lesson from '../../../web/run/lesson.ts';
import type * as LoadLibrary from '../../../web/run/load-library.ts';
import type * as Navigate from '../../../web/run/navigate.ts';
import type * as NextStep from '../../../web/run/next-step.ts';
import type * as OpenExperiment from '../../../web/run/open-experiment.ts';
import type * as OpenRun from '../../../web/run/open-run.ts';
import type * as PerformAction from '../../../web/run/perform-action.ts';
import type * as Play from '../../../web/run/play.ts';
import type * as Queue from '../../../web/run/queue.ts';
import type * as Replay from '../../../web/run/replay.ts';
import type * as RunUntil from '../../../web/run/run-until.ts';
import type * as Slides from '../../../web/run/slides.ts';
import type * as Violation from '../../../web/run/violation.ts';
import type * as SavedRun from '../../../web/store/saved-run.ts';
import type * as Store from '../../../web/store/store.ts';

export type PageModules = typeof Commands &
  typeof Rerun &
  typeof Actions &
  typeof StoryContents &
  typeof Address &
  typeof Beat &
  typeof Branches &
  typeof BugToggle &
  typeof Challenge &
  typeof Clock &
  typeof Compare &
  typeof Connection &
  typeof Controller &
  typeof CopyLink &
  typeof Lesson &
  typeof LoadLibrary &
  typeof Navigate &
  typeof NextStep &
  typeof OpenExperiment &
  typeof OpenRun &
  typeof PerformAction &
  typeof Play &
  typeof Queue &
  typeof Replay &
  typeof RunUntil &
  typeof Slides &
  typeof Violation &
  typeof SavedRun &
  typeof Store;

export const PAGE_MODULES = [
  'web/panes/console/commands.ts',
  'web/panes/editor/rerun.ts',
  'web/panes/ensemble/actions.ts',
  'web/panes/story/contents.ts',
  'web/run/address.ts',
  'web/run/beat.ts',
  'web/run/branches.ts',
  'web/run/bug-toggle.ts',
  'web/run/challenge.ts',
  'web/run/clock.ts',
  'web/run/compare.ts',
  'web/run/connection.ts',
  'web/run/controller.ts',
  'web/run/copy-link.ts',
  'web/run/lesson.ts',
  'web/run/load-library.ts',
  'web/run/navigate.ts',
  'web/run/next-step.ts',
  'web/run/open-experiment.ts',
  'web/run/open-run.ts',
  'web/run/perform-action.ts',
  'web/run/play.ts',
  'web/run/queue.ts',
  'web/run/replay.ts',
  'web/run/run-until.ts',
  'web/run/slides.ts',
  'web/run/violation.ts',
  'web/store/saved-run.ts',
  'web/store/store.ts',
];
