/** Zab on one page: every rule with a switch for each condition, and a run that shows what goes wrong without it. */
import { useRef, useState, type ReactElement } from 'react';
import { PAPER_PROPERTIES, SUPPORTING_FACTS } from '../../../src/spec/guarantees.ts';
import { PHASES, RULES, type RuleName } from '../../../src/spec/step.ts';
import { Icon } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { Switch } from '../../browser/ui/Switch.tsx';
import { enterPage } from '../../run/address-bar.ts';
import { addressOf } from '../../store/route.ts';
import { update, useStore } from '../../store/store.ts';
import { ZAB_TEXT } from '../../text/zab.ts';
import { useFoundPlace } from '../search/found-place.ts';
import { placeName } from '../search/places.ts';
import { CONDITIONS, SUGGESTED } from './conditions.ts';
import { Experiment, hasFailingRun } from './Experiment.tsx';
import type { Naming } from './Servers.tsx';
import './zab.css';

const NAMINGS = (['zookeeper', 'paper'] as const).map((id) => ({ id, label: ZAB_TEXT.namings[id] }));

const GUARANTEE_GROUPS = [
  [ZAB_TEXT.properties, PAPER_PROPERTIES],
  [ZAB_TEXT.facts, SUPPORTING_FACTS],
] as const;

/** What an address can name besides a condition to switch off. */
const PLACES: ReadonlySet<string> = new Set([
  ...PHASES.flatMap(({ name, rules }) => [placeName(name), ...rules]),
  ...GUARANTEE_GROUPS.flatMap(([title, guarantees]) => [title, ...Object.keys(guarantees)].map(placeName)),
]);

export function ZabPage(): ReactElement {
  const id = useStore((state) => state.route.id);
  const off = CONDITIONS.find((each) => each.id === id) ?? null;
  const [naming, setNaming] = useState<Naming>('zookeeper');
  const [lit, setLit] = useState<RuleName | null>(null);
  const stage = useRef<HTMLElement>(null);
  const page = useFoundPlace(id);

  /** Unlike `showPage`, this keeps the scroll position and the focus. */
  function switchOff(next: string): void {
    enterPage(addressOf('zab', next));
    update((draft) => void (draft.route = { page: 'zab', id: next }));
    if (next !== '') stage.current?.scrollIntoView({ block: 'nearest' });
  }

  return (
    <div className="site-page zab-page" ref={page}>
      <header>
        <h1 className="display">{ZAB_TEXT.title}</h1>
        <p className="lede">{ZAB_TEXT.lede}</p>
        <p className="muted">
          <RunMark />
          {ZAB_TEXT.markLegend}
        </p>
        {id !== '' && off === null && !PLACES.has(id) && <p className="error">{ZAB_TEXT.unknown(id.slice(0, 60))}</p>}
        <div className="zab-tools">
          <span className="muted">{ZAB_TEXT.tryFirst}</span>
          {SUGGESTED.map((each) => (
            <Button key={each} isOn={each === id} onPress={() => switchOff(each === id ? '' : each)}>
              {ZAB_TEXT.suggested[each]}
            </Button>
          ))}
          <a className="link" href={addressOf('hunt', 'change')}>
            {ZAB_TEXT.ownChange}
          </a>
          <span className="gap" />
          <SegmentedControl label={ZAB_TEXT.names} options={NAMINGS} value={naming} onChange={setNaming} />
        </div>
      </header>
      <section ref={stage} className="zab-stage" aria-label={ZAB_TEXT.run}>
        <Experiment key={off?.id} off={off} naming={naming} onRule={setLit} onReset={() => switchOff('')} />
      </section>
      <div className="zab-phases">
        {PHASES.map(({ name, rules }) => (
          <section key={name} data-place={placeName(name)}>
            <h2 className="serif">{name}</h2>
            <div>
              {rules.map((rule) => (
                <RuleCard key={rule} rule={rule} naming={naming} isLit={rule === lit} off={id} onSwitch={switchOff} />
              ))}
            </div>
          </section>
        ))}
        <Guarantees />
      </div>
    </div>
  );
}

interface RuleCardProps {
  readonly rule: RuleName;
  readonly naming: Naming;
  readonly isLit: boolean;
  /** ID of the condition that is switched off. */
  readonly off: string;
  readonly onSwitch: (off: string) => void;
}

function RuleCard({ rule, naming, isLit, off, onSwitch }: RuleCardProps): ReactElement {
  const { title, paper, message } = RULES[rule];
  const conditions = CONDITIONS.filter((each) => each.rule === rule);
  return (
    <article className="zab-rule" aria-current={isLit} data-place={rule}>
      <h3>
        <code>{rule}</code>{' '}
        {message !== undefined && <span className="tag">{message[naming === 'paper' ? 1 : 0]}</span>}
        <small>{paper.join(', ')}</small>
      </h3>
      <p>{conditions.length === 0 ? title : ZAB_TEXT.onlyIf(title)}</p>
      {conditions.map(({ id, text }) => (
        <Switch
          key={id}
          className="zab-condition"
          isSelected={id !== off}
          onChange={(isOn) => onSwitch(isOn ? '' : id)}
        >
          <span>
            {hasFailingRun(id) && <RunMark />}
            {text}
          </span>
        </Switch>
      ))}
    </article>
  );
}

function RunMark(): ReactElement {
  return (
    <span className="zab-has-run" title={ZAB_TEXT.hasRun}>
      <Icon name="play" size={10} />
    </span>
  );
}

function Guarantees(): ReactElement {
  return (
    <>
      {GUARANTEE_GROUPS.map(([title, guarantees]) => (
        <section key={title} data-place={placeName(title)}>
          <h2 className="serif">{title}</h2>
          <div>
            {Object.entries<{ readonly statement: string }>(guarantees).map(([name, { statement }]) => (
              <p key={name} data-place={placeName(name)}>
                <b>{name}.</b> {statement}
              </p>
            ))}
          </div>
        </section>
      ))}
      <p className="zab-footnote muted">
        {ZAB_TEXT.numbers}{' '}
        <a className="link" href={addressOf('docs', 'specification')}>
          {ZAB_TEXT.manual}
        </a>
      </p>
    </>
  );
}
