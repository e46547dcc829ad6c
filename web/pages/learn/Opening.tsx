/**
 * The course opens with what ZooKeeper is for: seven services, each with a live application. It plays in an embed, so
 * the reader's open run stays as it is.
 */
import { useEffect, useRef, type ReactElement } from 'react';
import { embedAddress } from '../../store/embed.ts';
import { addressOf } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { SERVICES, SERVICES_TEXT, type Service } from '../../text/services.ts';
import './opening.css';

/** The address chooses the service. Without one, the demo stays closed, so that the lessons are in view. */
export function CourseOpening(): ReactElement {
  const wanted = useStore(({ route }) => route.id);
  const shown = SERVICES.find(({ id }) => id === wanted) ?? null;

  return (
    <section className="course-opening" data-open={shown !== null || undefined}>
      <nav aria-label={SERVICES_TEXT.page}>
        <h2>{SERVICES_TEXT.title}</h2>
        <ul>
          {SERVICES.map((service) => (
            <li key={service.id}>
              <a href={addressOf('learn', service.id)} aria-current={service === shown || undefined}>
                <b>{service.title}</b> <span>{service.question}</span>
              </a>
            </li>
          ))}
        </ul>
        {shown !== null && <p className="opening-terms">{SERVICES_TEXT.terms}</p>}
      </nav>
      {shown !== null && <Demonstration service={shown} />}
    </section>
  );
}

function Demonstration({ service }: { readonly service: Service }): ReactElement {
  const { id, title, answer, task, scenario, fault, event } = service;
  // An embed reads the theme when it loads.
  const theme = useStore((state) => state.theme);
  const run = new URL(`#s=${scenario}${event === undefined ? '' : `&e=${event}`}`, location.href).href;

  // On a phone, the chosen service would otherwise open below the window.
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [id]); // oxlint-disable-line react/exhaustive-effect-dependencies

  return (
    <>
      <div className="opening-demo" ref={box}>
        <p>
          {answer} <b>{task}</b>
        </p>
        {/* oxlint-disable-next-line react/iframe-missing-sandbox -- it's this page, and its worker needs the same origin */}
        <iframe key={`${id} ${theme}`} title={title} src={embedAddress(run, ['ensemble', 'caption', 'next'], fault)} />
      </div>
      <p className="opening-foot">
        <a className="link" href={`#s=${scenario}`}>
          {SERVICES_TEXT.open}
        </a>
        <a className="link" href={addressOf('learn')}>
          {SERVICES_TEXT.close}
        </a>
      </p>
    </>
  );
}
