/** What a visitor on a slow line reads and chooses from until React has arrived, which then replaces it. */
import { ICON_PATHS, type IconName, LANGUAGE_KEY, LANGUAGES, preferredLanguage } from '@wardkeep/ui/boot';
import { shell as shellEn, start as startEn } from '../messages/en.json';
import { shell as shellEs, start as startEs } from '../messages/es.json';
import { MAIN_ACTIONS } from '../start/main-actions.js';

const TEXTS = { en: { shell: shellEn, start: startEn }, es: { shell: shellEs, start: startEs } };
type Texts = typeof TEXTS.en;

function element(tag: string, attributes: Readonly<Record<string, string>>, ...children: (Node | string)[]): Element {
  const isDrawing = tag === 'svg' || tag === 'path';
  const made = isDrawing ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

const icon = (name: IconName, width: string): Element =>
  element('svg', { width, viewBox: '0 0 24 24', 'aria-hidden': 'true' }, element('path', { d: ICON_PATHS[name] }));

function startPage({ start }: Texts): Element[] {
  const doors = MAIN_ACTIONS.map(([name, picture]) => {
    const label = element('span', {}, element('strong', {}, start[name]), element('span', {}, start[`${name}Text`]));
    return element('li', {}, element('a', { class: 'portal-door', href: `#/${name}` }, icon(picture, '30'), label));
  });
  return [
    element('h1', {}, start.title),
    element('p', {}, start.text),
    element('ul', { class: 'portal-doors' }, ...doors),
    element('a', { href: '#/move' }, start.move),
  ];
}

const openingPage = ({ shell, start }: Texts): Element[] => [
  element('h1', {}, start.opening.title),
  element('p', {}, start.text),
  element('p', {}, start.opening.text),
  element('progress', { class: 'ward-starting', 'aria-label': shell.loading }),
];

function languageSwitch({ start }: Texts, onChange: () => void): Element {
  const options = Object.entries(LANGUAGES).map(([value, name]) => element('option', { value }, name));
  const select = element('select', { 'aria-label': start.opening.language }, ...options) as HTMLSelectElement;
  select.value = preferredLanguage();
  select.addEventListener('change', () => {
    localStorage.setItem(LANGUAGE_KEY, select.value);
    onChange();
  });
  return select;
}

/** Numbers the history's entries as the router does, because the question before leaving a form counts them. */
function navigate(hash: string): void {
  const state = { idx: 0, ...(history.state as { readonly idx?: number } | null) };
  history.replaceState(state, '');
  history.pushState({ idx: state.idx + 1 }, '', hash);
  window.dispatchEvent(new PopStateEvent('popstate', { state: history.state as unknown }));
}

export function showFirstScreen(root: HTMLElement): void {
  const screen = element('div', { class: 'portal-first' });
  const draw = (): void => {
    if (!screen.isConnected) return;
    document.documentElement.lang = preferredLanguage();
    const texts = TEXTS[preferredLanguage()];
    const brand = element('span', { class: 'portal-brand' }, icon('shield', '26'), texts.shell.product);
    const page = ['', '#/'].includes(window.location.hash) ? startPage : openingPage;
    screen.replaceChildren(
      element('header', { class: 'portal-header' }, brand, languageSwitch(texts, draw)),
      element('main', { class: 'portal-main' }, ...page(texts)),
    );
  };
  screen.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a');
    if (link === null) return;
    event.preventDefault();
    navigate(link.hash);
  });
  window.addEventListener('popstate', draw);
  root.replaceChildren(screen);
  draw();
}
