/** The sites: a panel behind each one's servers, its name with a menu, and one link for each pair. */
import { Fragment, type ReactElement } from 'react';
import { shortenMiddle } from '../../../../src/base/text.ts';
import { Icon } from '../../../browser/icons.tsx';
import { boxStyle } from '../../../robots/geometry.ts';
import { partitionSideCaption } from '../../../text/ensemble.ts';
import { SITE_TEXT, siteLabel } from '../../../text/sites.ts';
import type { SiteLinkLabel } from '../layout/free-room.ts';
import { isSiteLost } from '../lookups.ts';
import { classNames, Pressable, type SceneView } from './context.tsx';
import { sideOfPanel, siteLinkLook } from './site-states.ts';
import { Barrier } from './Sides.tsx';
import './sites.css';

/** Below this width, a header leaves out the count of a side's servers. */
const WIDE_HEADER = 200;

/** Goes below everything else. */
export function SitePanels({ view: { stage, layout } }: { readonly view: SceneView }): ReactElement[] {
  return layout.panels.map(({ box }, i) => {
    const isCutOff = stage.sides[sideOfPanel(stage, layout, i)]?.hasQuorum === false;
    const className = classNames(
      'scene-site',
      isSiteLost(stage, stage.sites[i]) && 'is-lost',
      isCutOff && 'is-cut-off',
    );
    return <div key={i} className={className} style={boxStyle(box)} />;
  });
}

export function SiteLinks({ view: { stage, layout } }: { readonly view: SceneView }): ReactElement[] {
  return layout.siteLinks.map((link) => (
    <path
      key={`${link.a} ${link.b}`}
      className={`scene-site-link is-${siteLinkLook(stage, layout, link)}`}
      d={link.route.path}
    />
  ));
}

export function SiteLabels({
  view: { stage, layout },
  labels,
}: {
  readonly view: SceneView;
  readonly labels: readonly SiteLinkLabel[];
}): ReactElement {
  const cut = labels.filter(
    ({ link }) => new Set([-1, sideOfPanel(stage, layout, link.a), sideOfPanel(stage, layout, link.b)]).size === 3,
  );
  return (
    <>
      {layout.panels.map(({ header }, i) => {
        const site = stage.sites[i];
        const side = stage.sides[sideOfPanel(stage, layout, i)];
        const caption =
          side === undefined ? [] : partitionSideCaption(side).slice(0, header.width < WIDE_HEADER ? 1 : 2);
        const note = isSiteLost(stage, site) ? SITE_TEXT.lost : caption.join(', ');
        const { width, ...style } = boxStyle(header);
        const name = shortenMiddle(site?.name ?? SITE_TEXT.none, Math.floor((width - 30 - 5.8 * note.length) / 7.6));
        return (
          <Fragment key={i}>
            <p className="scene-site-header" style={{ ...style, width }}>
              {site === undefined && <span>{name}</span>}
              <span>{note}</span>
            </p>
            {site !== undefined && (
              <Pressable
                subject={{ site: i }}
                label={siteLabel(site.name, note)}
                className="scene-site-name"
                style={style}
              >
                <b>{name}</b>
                <Icon name="down" size={12} />
              </Pressable>
            )}
          </Fragment>
        );
      })}
      {cut.map(({ link, box }, i) => (
        <Barrier key={`${link.a} ${link.b}`} style={boxStyle(box)} isFirst={i === 0} />
      ))}
      {labels
        .filter((label) => !cut.includes(label))
        .map(({ link, text, box }) => (
          <p key={`${link.a} ${link.b}`} className="scene-round-trip" style={boxStyle(box)} title={SITE_TEXT.roundTrip}>
            {text}
          </p>
        ))}
    </>
  );
}
