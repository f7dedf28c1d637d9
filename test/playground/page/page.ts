/** The playground's own page: the switch between people, their mailboxes and the buttons. */
import { DECEASED, HEIR, OWNER } from '../sample-people.js';
import type { Mail, PlaygroundView, Role } from '../views.js';

const POLL_MS = 1000;
/** Until a claim is open, a reloaded device starts from its paper again. */
const FIRST_SCREENS = /^#\/(open|recover|heirs)?(\?|$)/;

const all = <T extends HTMLElement>(selector: string): T[] => [...document.querySelectorAll<T>(selector)];
const byId = (id: string): HTMLElement => document.getElementById(id)!;

let role: Role = 'owner';
let view: PlaygroundView | undefined;

function element(tag: string, ...children: (string | Node)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** Every guardian sends its own copy of a warning. */
function showMail(mail: readonly Mail[]): void {
  const open = all('#mail [open] b').map(({ textContent }) => textContent);
  const subjects = [...new Set(mail.map(({ subject }) => subject).reverse())];
  const threads = subjects.map((subject) => {
    const copies = mail.filter((each) => each.subject === subject).reverse();
    const texts = copies.map(({ from, text }) => element('pre', `From: ${from}\n\n${text}`));
    const thread = element('details', element('summary', element('b', subject), ` (${copies.length})`), ...texts);
    thread.toggleAttribute('open', open.includes(subject));
    return thread;
  });
  byId('mail').replaceChildren(...(threads.length === 0 ? ['No mail yet.'] : threads));
}

function show(): void {
  document.body.dataset.role = role;
  for (const each of all('nav button')) each.setAttribute('aria-pressed', String(each.dataset.role === role));
  for (const each of all('article')) each.hidden = each.dataset.role !== role;
  if (view === undefined) return;
  byId('guardians').textContent = view.guardians.map(({ name, isUp }) => `${name} ${isUp ? 'on' : 'OFF'}`).join(' · ');
  byId('on').hidden = view.guardians.every(({ isUp }) => isUp);
  for (const person of view.people) {
    const frame = byId(person.role) as HTMLIFrameElement;
    if (role !== 'guardian') frame.hidden = person.role !== role && person.role !== 'guardian';
    // A device gets the time when it loads.
    if (!frame.hidden && frame.dataset.skippedMs !== String(view.skippedMs)) {
      frame.dataset.skippedMs = String(view.skippedMs);
      frame.src = `${person.origin}/playground/start${sessionStorage.getItem(person.origin) ?? ''}`;
    }
    if (person.role !== role) continue;
    const answers = Object.entries(person.answers);
    byId('answers').replaceChildren(...answers.flatMap(([label, text]) => [element('dt', label), element('dd', text)]));
    showMail(person.mail);
  }
}

/** “My backups” checks for claims only once a minute, so the next `show` loads it again. */
function recheckOwner(): void {
  const origin = view?.people.find((person) => person.role === 'owner')?.origin ?? '';
  if (sessionStorage.getItem(origin) === '#/backups') delete byId('owner').dataset.skippedMs;
}

async function refresh(): Promise<void> {
  const text = await (await fetch('/view')).text();
  if (text === JSON.stringify(view)) return;
  view = JSON.parse(text) as PlaygroundView;
  show();
}

async function act(name: string): Promise<void> {
  byId('shortcuts').toggleAttribute('disabled', true);
  byId('result').textContent = 'Working …';
  try {
    const result = await (await fetch(`/${name}`, { method: 'POST' })).text();
    await refresh();
    recheckOwner();
    show();
    byId('result').textContent = result;
  } finally {
    byId('shortcuts').toggleAttribute('disabled', false);
  }
}

function showFailure(error: unknown): void {
  byId('result').textContent =
    `The playground does not respond (${String(error)}). Run npm start again, and open its new link.`;
}

for (const button of all('nav button'))
  button.addEventListener('click', () => {
    role = button.dataset.role as Role;
    recheckOwner();
    show();
  });
for (const button of all('#shortcuts button'))
  button.addEventListener('click', () => void act(button.id).catch(showFailure));
addEventListener('message', ({ origin, data }) => {
  if (typeof data === 'string' && data.startsWith('#/'))
    sessionStorage.setItem(origin, FIRST_SCREENS.test(data) ? '' : data);
});
for (const { identity } of [OWNER, HEIR, DECEASED])
  byId('documents').append(element('li', `${identity.givenNames} ${identity.surname}, born ${identity.dateOfBirth}`));
show();
refresh().catch(showFailure);
setInterval(() => void refresh().catch(showFailure), POLL_MS);
