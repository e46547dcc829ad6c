/** The lines between nodes. */
import { memo, use, type ReactElement } from 'react';
import { linkHint } from '../../../text/ensemble.ts';
import { routePastCountdown } from '../layout/layout.ts';
import type { LinkRoute } from '../layout/routes.ts';
import { nodeName } from '../lookups.ts';
import { classNames, PressContext, type SceneView } from './context.tsx';
import { runsOn, type Wire } from './wires.ts';

interface LinksProps {
  readonly view: SceneView;
  readonly wires: readonly Wire[];
  /** The nodes that have a countdown. */
  readonly counting: readonly number[];
}

export function SceneLinks({ view: { stage, layout, selection }, wires, counting }: LinksProps): ReactElement {
  const shorten = ({ route, link: { a, b } }: Wire): LinkRoute => {
    const group = layout.groups.find(({ nodes }) => nodes.includes(a) || nodes.includes(b));
    if (group?.nodes.some((node) => counting.includes(node)) !== true) return route;
    return routePastCountdown(layout, group, group.nodes.includes(a) ? b : a) ?? route;
  };
  return (
    <g>
      {wires.map((wire) => {
        const { a, b } = wire.link;
        const hint = linkHint(nodeName(stage, a), nodeName(stage, b));
        const isSelected = selection?.kind === 'link' && runsOn(selection)({ from: a, to: b });
        return <Link key={`${a}-${b}`} {...{ a, b, hint, isSelected }} path={shorten(wire).path} look={wire.look} />;
      })}
      {[...layout.ports.values()].map(({ x, y }, i) => (
        <circle key={i} className="scene-port" cx={x} cy={y} r="3.5" />
      ))}
    </g>
  );
}

/** Only plain values, so that a link is drawn again only when it looks different. */
interface Props {
  readonly a: number;
  readonly b: number;
  readonly path: string;
  readonly look: string;
  readonly hint: string;
  readonly isSelected: boolean;
}

const Link = memo(({ a, b, path, look, hint, isSelected }: Props): ReactElement => {
  const onPress = use(PressContext);
  return (
    <g className={classNames('scene-link', isSelected && 'is-chosen')}>
      <path className="scene-hit" d={path} data-link={`${a}-${b}`} onClick={() => onPress?.({ a, b }, false)}>
        {onPress !== null && <title>{hint}</title>}
      </path>
      <path className={`scene-wire is-${look}`} d={path} />
    </g>
  );
});
