// The owner's pause page. It is one fixed document that needs no portal, storage, worker or WebAssembly.
import { sha256, utf8 } from '@wardkeep/crypto/internal';
import { PAUSE_PATH, PAUSE_SCHEME, PAUSE_STATUS_PATH } from '@wardkeep/protocol/internal';
import { PAUSE_TEXTS } from './pause-texts.js';

const { en, es } = PAUSE_TEXTS;
const failuresOf = ({ failed, invalid, buttons }: typeof en): string =>
  JSON.stringify({ failed, invalid, retry: buttons.unconfirmed });

const STYLE = `
:root { color-scheme: light dark; font: 1.0625rem/1.5 system-ui, sans-serif; }
main { max-width: 34rem; margin: 2rem auto; padding: 0 0.75rem; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; line-height: 1.2; }
button { width: 100%; padding: 0.9rem; border: 0; border-radius: 0.5rem; background: #b42318; color: #fff; font: inherit; font-weight: 600; }
button:disabled { opacity: 0.6; }
li { margin-bottom: 0.5rem; }
#failure:not(:empty) { padding-left: 0.75rem; border-left: 0.25rem solid #b42318; font-weight: 600; }
`;

// Loading only reads the status. A mail scanner that runs the script, or clicks by script, pauses nothing.
const SCRIPT = `
const token = location.hash.slice(0, 200);
const failures = /[.]es([^\\w-]|$)/.test(token) ? ${failuresOf(es)} : ${failuresOf(en)};
const byId = (id) => document.getElementById(id);
const button = byId('button');
let nextPath = '${PAUSE_STATUS_PATH}';

function list(id, tag, texts) {
  byId(id).textContent = '';
  for (const text of texts) byId(id).appendChild(document.createElement(tag)).textContent = text;
}

function offer(label) {
  button.hidden = label === null;
  button.textContent = label;
}

function show({ page, until }) {
  const date = new Date(until).toLocaleString(page.language, { dateStyle: 'long', timeStyle: 'short' });
  document.documentElement.lang = page.language;
  byId('title').textContent = page.title;
  byId('text').textContent = page.text.replace('{date}', date);
  list('advice', 'p', page.advice);
  list('guardians', 'li', page.guardians);
  offer(page.button);
  nextPath = '${PAUSE_PATH}';
}

function fail({ code }) {
  const isInvalid = code === 'PAUSE_LINK_INVALID';
  byId('failure').textContent = isInvalid ? failures.invalid : failures.failed;
  offer(isInvalid ? null : failures.retry);
}

async function send() {
  button.disabled = true;
  byId('failure').textContent = '';
  try {
    const headers = { 'Content-Type': 'application/json', Authorization: '${PAUSE_SCHEME} ' + btoa(token) };
    const response = await fetch('..' + nextPath, { method: 'POST', headers, body: JSON.stringify({ token }) });
    (response.ok ? show : fail)(await response.json());
  } catch (error) {
    fail(error);
  }
  button.disabled = false;
}

button.addEventListener('click', (event) => event.isTrusted && send());
addEventListener('hashchange', () => location.reload());
send();
`;

export const PAUSE_PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Wardkeep</title>
<style>${STYLE}</style>
<main>
<div role="status"><h1 id="title">Wardkeep</h1><p id="text"></p></div>
<noscript><p>${en.noScript}</p><p lang="es">${es.noScript}</p></noscript>
<p id="failure" role="alert"></p>
<button id="button" type="button" hidden></button>
<div id="advice"></div>
<ul id="guardians"></ul>
</main>
<script>${SCRIPT}</script>
</html>
`;

const sourceOf = (text: string): string => `'sha256-${Buffer.from(sha256(utf8(text))).toString('base64')}'`;

export const PAUSE_PAGE_POLICY = [
  "default-src 'none'",
  `script-src ${sourceOf(SCRIPT)}`,
  `style-src ${sourceOf(STYLE)}`,
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');
