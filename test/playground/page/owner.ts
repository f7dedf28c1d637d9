/** Runs on the owner's phone. Also reports her enrolment, so that the later scenes continue with what the visitor made. */
import { browserStore } from '../../../libs/client/dist/browser/store/browser-store.js';
import { onStateChange } from '../../../libs/client/dist/browser/store/changes.js';
import { OWNER } from '../sample-people.js';
import type { OwnerReport } from '../views.js';
import './device.js';
import { fetchSetup } from './setup.js';

/** The portal keeps its place in the enrolment in the history. */
type Place = { readonly usr?: { readonly place?: { readonly step?: string } } } | null;

const store = browserStore();
const setup = fetchSetup();
let hasOwnMemorable = false;
let sent = '';
let previous = Promise.resolve();

const screen = () => ({
  isPastWelcome: (history.state as Place)?.usr?.place?.step === 'protect',
});

async function send(): Promise<void> {
  const report: OwnerReport = { id: (await setup).id, ...screen(), keys: await store.load(), hasOwnMemorable };
  const response = await fetch('/playground/report', { method: 'POST', body: JSON.stringify(report) });
  if (!response.ok) throw new Error(await response.text());
}

function sendInTurn(): void {
  previous = previous.then(send).catch(reportError);
}

addEventListener('input', ({ target }) => {
  const field = target as HTMLInputElement;
  if (field.labels?.[0]?.textContent.startsWith('Memorable information'))
    hasOwnMemorable = field.value !== OWNER.memorable;
});
onStateChange(sendInTurn);
new MutationObserver(() => {
  const shown = JSON.stringify(screen());
  if (shown !== sent) sendInTurn();
  sent = shown;
}).observe(document, { childList: true, subtree: true });
