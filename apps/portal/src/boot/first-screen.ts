/** What a visitor on a slow line reads and chooses from until React has arrived, which then replaces it. */
import { ICON_PATHS, type IconName, LANGUAGE_KEY, LANGUAGES, preferredLanguage } from '@wardkeep/ui/boot';
import { shell as shellEn, start as startEn } from '../messages/en.json';
import { shell as shellEs, start as startEs } from '../messages/es.json';
import { welcome as welcomeEn } from '../messages/forms.en.json';
import { welcome as welcomeEs } from '../messages/forms.es.json';
import { MAIN_ACTIONS } from '../start/main-actions.js';
import { element } from './element.js';
import { drawGuardians, type InvitePreview, PREVIEW_EVENT } from './invite-preview.js';

const TEXTS = {
  en: { shell: shellEn, start: startEn, welcome: welcomeEn },
  es: { shell: shellEs, start: startEs, welcome: welcomeEs },
};
type Texts = typeof TEXTS.en;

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

const stillLoading = ({ shell, start }: Texts): Element[] => [
  element('p', {}, start.opening.text),
  element('progress', { class: 'ward-starting', 'aria-label': shell.loading }),
];

let preview: InvitePreview | null = null;
window.addEventListener(PREVIEW_EVENT, (event) => (preview = (event as CustomEvent<InvitePreview>).detail));
const openedHash = window.location.hash;

function pageOf(texts: Texts): Element[] {
  const { hash } = window.location;
  const { start, welcome } = texts;
  if (['', '#/'].includes(hash)) return startPage(texts);
  if (preview === null || hash !== openedHash)
    return [element('h1', {}, start.opening.title), element('p', {}, start.text), ...stillLoading(texts)];
  const guardians = drawGuardians(preview, welcome.idea, preferredLanguage());
  return [
    element('h1', {}, welcome.title),
    element('div', { class: 'portal-welcome' }, ...guardians),
    ...stillLoading(texts),
  ];
}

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
  const main = element('main', { class: 'portal-main' });
  // Leaves the header alone, where she may be choosing a language.
  const drawPage = (): void => main.replaceChildren(...pageOf(TEXTS[preferredLanguage()]));
  const draw = (): void => {
    if (!screen.isConnected) return;
    document.documentElement.lang = preferredLanguage();
    const texts = TEXTS[preferredLanguage()];
    const brand = element('span', { class: 'portal-brand' }, icon('shield', '26'), texts.shell.product);
    screen.replaceChildren(element('header', { class: 'portal-header' }, brand, languageSwitch(texts, draw)), main);
    drawPage();
  };
  screen.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a');
    if (link === null) return;
    event.preventDefault();
    navigate(link.hash);
  });
  for (const event of ['popstate', PREVIEW_EVENT]) window.addEventListener(event, drawPage);
  root.replaceChildren(screen);
  draw();
}
