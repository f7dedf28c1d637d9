/** The playground's own page: the switch between people, their steps, papers and messages, and the buttons. */
import { type Device, DEVICES, type Mail, type PlaygroundView, type Role, type StepsDone } from '../views.js';

const POLL_MS = 1000;
/** Until a backup is made or a claim is open, a reloaded device starts from its invite or paper again. */
const FIRST_SCREENS = /^#\/(open|protect|recover|heirs)?(\?|$)/;
/** The paper whose words the first step of a scene compares. */
const PAPERS: Partial<Record<Role, Device>> = { heir: 'letter' };
const WORKING: Partial<Record<string, string>> = {
  enrol: 'Amina is making her backup …',
  restart: 'Starting four new guardians …',
};

const all = <T extends HTMLElement>(selector: string): T[] => [...document.querySelectorAll<T>(selector)];
const byId = (id: string): HTMLElement => document.getElementById(id)!;
/** Where `sessionStorage` keeps the screen that a device's frame shows. */
const screenKey = (frame: HTMLElement): string => `${frame.id} ${frame.dataset.setup}`;

let role: Role = 'owner';
/** The phone stays in view while the visitor is the guardian. */
let phone: Role = 'owner';
let view: PlaygroundView | undefined;
let isActing = false;
let failure: string | undefined;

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
  byId('mail').replaceChildren(...(threads.length === 0 ? ['No messages yet.'] : threads));
}

/** An answer that is typed twice is listed once. */
function showAnswers(answers: Readonly<Record<string, string>>): void {
  const texts = Object.values(answers);
  const distinct = Object.entries(answers).filter(([, text], at) => texts.indexOf(text) === at);
  byId('typed').hidden = distinct.length === 0;
  byId('answers').replaceChildren(...distinct.flatMap(([label, text]) => [element('dt', label), element('dd', text)]));
}

/** Marks the current step of the chosen scene, and the button that takes it. */
function showSteps(stepsDone: StepsDone): void {
  const done = stepsDone === 'stopped' ? -1 : stepsDone;
  byId('stopped').hidden = stepsDone !== 'stopped';
  const steps = all(`article[data-role=${role}] ol > li`);
  for (const step of all('[aria-current]')) step.removeAttribute('aria-current');
  for (const [at, step] of steps.entries()) step.classList.toggle('done', at < done);
  steps[done]?.setAttribute('aria-current', 'step');
  for (const end of all('article .end')) end.hidden = done < steps.length;
  for (const button of all('#shortcuts button'))
    button.classList.toggle('next', button.id === steps[done]?.dataset.button);
}

/** Replaces a device's frame with an empty one. Giving it another address would let its app ask before leaving. */
function unload(name: Device): HTMLIFrameElement {
  const frame = byId(name).cloneNode() as HTMLIFrameElement;
  for (const attribute of ['src', 'data-setup', 'data-skipped-ms']) frame.removeAttribute(attribute);
  byId(name).replaceWith(frame);
  return frame;
}

/** A device gets its setup and the time when it loads. */
function showDevice(name: Device, isShown: boolean, { devices, skippedMs }: PlaygroundView): void {
  const device = devices.find((each) => each.name === name);
  const { setup, skippedMs: loadedAt } = byId(name).dataset;
  byId(name).hidden = !isShown;
  if (setup !== undefined && setup !== device?.id) unload(name);
  if (!isShown || device === undefined || (setup === device.id && loadedAt === String(skippedMs))) return;
  const frame = unload(name);
  Object.assign(frame.dataset, { setup: device.id, skippedMs });
  frame.src = `${device.origin}/playground/start${sessionStorage.getItem(screenKey(frame)) ?? ''}`;
}

function show(): void {
  document.body.dataset.role = role;
  for (const each of all('nav button')) each.setAttribute('aria-pressed', String(each.dataset.role === role));
  for (const each of all('article')) each.hidden = each.dataset.role !== role;
  if (view === undefined) return;
  byId('guardians').textContent = view.guardians.map(({ name, isUp }) => `${name} ${isUp ? 'on' : 'OFF'}`).join(' · ');
  byId('on').hidden = view.guardians.every(({ isUp }) => isUp);
  for (const words of all('.fingerprint')) words.textContent = view.fingerprint.join(' ');
  byId('documents').replaceChildren(...view.documents.map((person) => element('li', person)));
  const done = role === 'guardian' ? 0 : view.stepsDone[role];
  showSteps(done);
  const beside = (done === 0 ? PAPERS[role] : undefined) ?? 'guardian';
  byId('admin').hidden = beside !== 'guardian';
  byId('paper').hidden = beside === 'guardian';
  byId('paper-title').textContent = byId(beside).title;
  for (const link of all<HTMLAnchorElement>('article a'))
    if (beside === 'guardian') link.removeAttribute('href');
    else link.href = '#paper';
  for (const name of DEVICES) showDevice(name, name === phone || name === beside, view);
  const own = view.devices.find(({ name }) => name === role);
  showAnswers(own?.answers ?? {});
  showMail(own?.mail ?? []);
}

/** “My backups” checks for claims only once a minute, so the next `show` loads it again. */
function recheckOwner(): void {
  if (sessionStorage.getItem(screenKey(byId('owner'))) === '#/backups') delete byId('owner').dataset.skippedMs;
}

async function fetchView(): Promise<PlaygroundView> {
  const response = await fetch('/view');
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as PlaygroundView;
}

function update(next: PlaygroundView): void {
  if (byId('result').textContent === failure) byId('result').textContent = '';
  if (JSON.stringify(next) === JSON.stringify(view)) return;
  // Another tab has started over.
  if (view !== undefined && String(next.fingerprint) !== String(view.fingerprint)) role = phone = 'owner';
  view = next;
  show();
}

function setActing(is: boolean): void {
  isActing = is;
  // A `disabled` button would lose the keyboard's focus.
  for (const button of all('button')) button.setAttribute('aria-disabled', String(is));
}

async function act(name: string): Promise<void> {
  setActing(true);
  byId('result').textContent = WORKING[name] ?? 'Working …';
  try {
    const result = await (await fetch(`/${name}`, { method: 'POST' })).text();
    update(await fetchView());
    recheckOwner();
    show();
    byId('result').textContent = result;
  } finally {
    setActing(false);
  }
}

function showFailure(error: unknown): undefined {
  failure = `The playground does not respond (${String(error)}). Run npm start again, and open its new link.`;
  byId('result').textContent = failure;
}

async function choose(chosen: Role): Promise<void> {
  role = chosen;
  if (role !== 'guardian') phone = role;
  byId('result').textContent = '';
  recheckOwner();
  show();
  // The new phone needs a backup to recover, so the playground makes one if the visitor has not.
  if (role === 'phone' && view?.devices.some(({ name }) => name === 'phone') !== true) await act('enrol');
}

async function startOver(): Promise<void> {
  view = undefined;
  role = phone = 'owner';
  for (const name of DEVICES) unload(name);
  sessionStorage.clear();
  show();
  showSteps(0);
  await act('restart');
}

async function poll(): Promise<void> {
  const next = await fetchView().catch(showFailure);
  if (next !== undefined && !isActing) update(next);
  setTimeout(() => void poll(), POLL_MS);
}

function onClick(button: HTMLElement, work: () => Promise<void>): void {
  button.addEventListener('click', () => {
    if (!isActing) work().catch(showFailure);
  });
}

for (const button of all('nav button')) onClick(button, () => choose(button.dataset.role as Role));
for (const button of all('#shortcuts button')) onClick(button, () => act(button.id));
onClick(byId('restart'), startOver);
addEventListener('message', ({ source, data }) => {
  const frame = all<HTMLIFrameElement>('iframe').find(({ contentWindow }) => contentWindow === source);
  if (frame !== undefined && typeof data === 'string' && data.startsWith('#/'))
    sessionStorage.setItem(screenKey(frame), FIRST_SCREENS.test(data) ? '' : data);
});
show();
void poll();
