// Says so when a part of the site doesn't load. It's a classic script with its own styles, because the failed part can be any other file.
(() => {
  const ownUrl = new URL('load-failure.js', document.baseURI);
  if (document.currentScript?.id === 'server-probe' || location.protocol === 'file:') return;

  /** @type {(tag: string, properties: object, style?: string) => HTMLElement} */
  const create = (tag, properties, style = '') => {
    const element = Object.assign(document.createElement(tag), properties);
    element.style.cssText = style;
    return element;
  };
  const message = create('span', {}, 'flex: 1 1 20em');
  const banner = create(
    'div',
    { id: 'load-failure', role: 'alert' },
    `position: fixed; inset: auto 12px 12px; z-index: 1000; display: flex; flex-wrap: wrap; gap: 8px 12px; align-items: center; max-width: 44em;
     margin: auto; padding: 12px 16px; border: 1px solid; border-radius: 10px; background: Canvas; color: CanvasText; font: 15px/1.4 system-ui`,
  );
  // Without the site, the page would have no landmark or heading.
  const addEmptyPage = () => {
    const emptyPage = create('main', {});
    emptyPage.replaceChildren(
      create('h1', { textContent: 'Zablab' }, 'margin: 0; padding: 24px; font: bold 24px system-ui'),
    );
    document.querySelector('#root')?.append(emptyPage);
  };
  /** @type {(text: string, ...controls: HTMLElement[]) => void} */
  const show = (text, ...controls) => {
    document.querySelector('#root > .loading')?.remove();
    if (document.querySelector('#root > *') === null) addEmptyPage();
    message.textContent = text;
    banner.replaceChildren(message, ...controls);
    if (document.body === null) addEventListener('DOMContentLoaded', () => show(text, ...controls));
    else document.body.append(banner);
  };

  if (window.origin === 'null') {
    const link = create('a', { href: location.href, target: '_blank', textContent: 'Open Zablab in a new tab' });
    show("Zablab can't run in this frame, because its sandbox attribute lacks allow-same-origin.", link);
    return;
  }

  // Browsers remember a failed import, so only a reload helps. That would lose the page while the server is still away, so ask it first.
  const retry = () => {
    const probe = create('script', { id: 'server-probe', src: `${ownUrl.href}?${Date.now()}` });
    probe.addEventListener('load', () => location.reload());
    probe.addEventListener('error', () => (message.textContent = "Zablab's web server still doesn't answer."));
    document.head.append(probe);
  };
  /** @type {(textContent: string, onclick: () => void) => HTMLElement} */
  const button = (textContent, onclick) =>
    create('button', { type: 'button', textContent, onclick }, 'min-height: 32px; padding: 0 12px');
  const showFailure = () =>
    show(
      "Part of Zablab couldn't be loaded. Check your connection, and that its web server is running.",
      button('Try again', retry),
      button('Dismiss', () => banner.remove()),
    );
  addEventListener('zablab:start-error', ({ detail }) => {
    if (!banner.isConnected) show(`Zablab couldn't start in this browser: ${detail}`, button('Try again', retry));
  });
  addEventListener('vite:preloadError', showFailure);
  addEventListener(
    'error',
    ({ target }) => (target.type === 'module' || target.rel === 'stylesheet') && showFailure(),
    true,
  );
})();
