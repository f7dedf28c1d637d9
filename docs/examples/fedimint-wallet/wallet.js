import '@wardkeep/client/browser/no-eval';
import { findFedimintInvite } from '@wardkeep/client';
import { startClient } from '@wardkeep/client/browser';
import { SecretBytes, utf8 } from '@wardkeep/crypto';
import { federationMeta } from './federation-meta.js';
import { film, readPicture } from './scanner.js';

const client = startClient();
const part = (id) => document.getElementById(id);
let stopFilming = () => {};
let invite = '';

/** Runs `work` and shows its result or error. */
async function report(work) {
  part('result').textContent = 'One moment…';
  try {
    part('result').textContent = await work();
  } catch ({ message, code }) {
    part('result').textContent = typeof code === 'string' ? `${message} (${code})` : message;
  }
}

/** Accepts a Fedimint invite or a Wardkeep invite. */
async function join(text) {
  stopFilming();
  const isFedimint = /^fed(1|imint)/i.test(text);
  invite = isFedimint ? findFedimintInvite(await federationMeta(text)) : text;
  if (invite === null) return 'This federation names no Wardkeep guardians.';
  // The user sees the guardians before any secret leaves the device.
  const { name, guardians } = await client.join(invite);
  part('guardians').textContent = `${name}: ${guardians.map((guardian) => guardian.name).join(', ')}`;
  if (isFedimint) part('owner').elements.fedimint.value = text;
  part('scan').hidden = true;
  part('owner').hidden = false;
  return '';
}

async function scan() {
  part('camera').disabled = true;
  stopFilming = await film(part('film'), (text) => void report(() => join(text))).finally(() => {
    part('camera').disabled = false;
  });
  // An invite may have been pasted while the camera was starting.
  if (part('scan').hidden) stopFilming();
  return '';
}

part('camera').addEventListener('click', () => void report(scan));
part('picture').addEventListener('change', ({ target }) => {
  void report(async () => join(await readPicture(target.files[0])));
});
part('pasted').addEventListener('submit', (event) => {
  event.preventDefault();
  void report(() => join(new FormData(event.target).get('text').trim()));
});
part('owner').addEventListener('submit', (event) => {
  event.preventDefault();
  const { seed, fedimint, memorable, ...identity } = Object.fromEntries(new FormData(event.target));
  // The seed does not say which federation holds the funds. A restored wallet passes both to Fedimint's `recover`, never to its `join`.
  const secrets = [
    { label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) },
    { label: 'Fedimint invite', kind: 'note', bytes: SecretBytes.from(utf8(fedimint)) },
  ];
  void report(async () => {
    const { holders } = await client.joinAndEnrol({ invite, secrets, identity, memorable });
    return `${holders.length} guardians hold their parts.`;
  });
});

void report(scan);
