/**
 * A chip for each active fault, with the button that ends it. Chips are never cut: those that don't fit move into a
 * menu.
 */
import { useRef, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { FAULT_KINDS } from '../../../src/text/narration/network.ts';
import type { ActiveFault } from '../../../src/view/stage/faults.ts';
import type { SiteViewModel } from '../../../src/view/stage/sites.ts';
import type { IconName } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Chip } from '../../browser/ui/Chip.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { useFittingLevel } from '../../browser/use-fitting-level.ts';
import { isChaosOn } from '../../store/state.ts';
import { getState, useStore } from '../../store/store.ts';
import { FAULT_BAR_TEXT } from '../../text/ensemble.ts';
import { CHAOS_TEXT } from '../../text/network.ts';
import { chipRepairLabel, REPAIR_VERBS } from '../../text/repairs.ts';
import { SITE_TEXT } from '../../text/sites.ts';
import { performEnsembleActions, setChaosEnabled } from './actions.ts';
import { isSiteLost } from './lookups.ts';
import { leaderMenuItems } from './menus.ts';

interface Props {
  readonly width: number;
  /** A button that follows the chips while they leave room for it. */
  readonly offer: ReactElement | null;
}

interface FaultChip extends Pick<ActiveFault, 'key' | 'title' | 'detail'> {
  readonly icon: IconName;
  readonly shortDetail: string;
  readonly verb: string;
  readonly repair: () => void;
}

/** The ways to save room, in order. Each further level moves one more chip into the menu. */
const LEVELS = { shortDetails: 1, noOffer: 2 } as const;

const CHAOS_CHIP: FaultChip = {
  key: 'chaos',
  icon: 'dice',
  title: CHAOS_TEXT.title,
  detail: '',
  shortDetail: '',
  verb: REPAIR_VERBS.chaos,
  repair: () => void setChaosEnabled(false),
};

export function FaultChips({ width, offer }: Props): ReactElement {
  const chips = useChips();
  const hasOffer = useStore(({ stage }) => offer !== null && leaderMenuItems(stage).length > 0);
  const row = useRef<HTMLDivElement>(null);
  const content = [width, hasOffer, ...chips.map(({ title, detail }) => title + detail)].join();
  const level = useFittingLevel(row, content, LEVELS.noOffer + chips.length);
  const shown = chips.length - Math.max(0, level - LEVELS.noOffer);

  return (
    <div className="fault-chips" ref={row}>
      {chips.slice(0, shown).map(({ key, icon, title, detail, shortDetail, verb, repair }) => (
        <Chip
          key={key}
          icon={icon}
          removeText={verb}
          removeLabel={chipRepairLabel(verb, title, detail)}
          onRemove={repair}
        >
          <b title={detail}>{title}</b> {level < LEVELS.shortDetails ? detail : shortDetail}
        </Chip>
      ))}
      {shown < chips.length && (
        <MenuTrigger>
          <Button>{FAULT_BAR_TEXT.overflow(chips.length - shown, shown > 0)}</Button>
          <Menu title={FAULT_BAR_TEXT.label}>
            {chips.slice(shown).map(({ key, icon, title, detail, verb, repair }) => (
              <MenuItem key={key} icon={icon} label={chipRepairLabel(verb, title, detail)} onAction={repair} />
            ))}
          </Menu>
        </MenuTrigger>
      )}
      {level < LEVELS.noOffer && offer}
    </div>
  );
}

function useChips(): FaultChip[] {
  const faults = useStore(({ stage }) => stage.faults);
  const hasChaos = useStore(isChaosOn);
  const lost = useStore(({ stage }) => stage.sites.map((site) => Number(isSiteLost(stage, site))).join(''));
  const lostSites = getState().stage.sites.filter((_, i) => lost[i] === '1');
  return [...(hasChaos ? [CHAOS_CHIP] : []), ...groupFaults(faults, lostSites).map(toChip)];
}

function toChip({ key, kind, title, detail, subject, isIsolation, ends }: ActiveFault): FaultChip {
  // The picture shows a partition's sides, and the title of a fault on all links already names its subject.
  const isSubjectKnown = kind === 'network' || (kind === 'partition' && isIsolation !== true);
  return {
    key,
    icon: FAULT_KINDS[kind].icon,
    title,
    detail,
    shortDetail: isSubjectKnown ? '' : subject,
    verb: REPAIR_VERBS[kind],
    repair: () => void performEnsembleActions(ends),
  };
}

/** A lost site has one chip in place of its servers'. */
function groupFaults(faults: readonly ActiveFault[], lost: readonly SiteViewModel[]): ActiveFault[] {
  const others = faults.filter(
    ({ kind, nodes }) => kind !== 'off' || !lost.some(({ servers }) => servers.includes(nodes[0] ?? -1)),
  );
  const ofSites = lost.map(({ name, servers }): ActiveFault => ({
    key: `site ${name}`,
    kind: 'off',
    isSlight: false,
    nodes: servers,
    title: SITE_TEXT.lostChip,
    subject: name,
    settings: [],
    pieces: [],
    detail: name,
    ends: [['start', name]],
  }));
  return [...ofSites, ...mergeSimilarFaults(others)];
}

/** More than two faults of a kind share a chip. */
function mergeSimilarFaults(faults: readonly ActiveFault[]): ActiveFault[] {
  return faults.flatMap((fault) => {
    const alike = faults.filter(({ kind }) => kind === fault.kind);
    if (alike.length <= 2) return [fault];
    const detail = [
      ...alike.slice(0, 3).map((each) => each.subject),
      ...(alike.length > 3 ? [`+${alike.length - 3}`] : []),
    ].join(', ');
    return alike[0] === fault
      ? [
          {
            ...fault,
            detail,
            subject: `${fault.subject}, +${alike.length - 1}`,
            ends: alike.flatMap(({ ends }) => ends),
          },
        ]
      : [];
  });
}
