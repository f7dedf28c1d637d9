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

/** Does something, and says how it ended. */
async function tell(work) {
  part('result').textContent = 'One moment …';
  try {
    part('result').textContent = await work();
  } catch ({ message, code }) {
    part('result').textContent = typeof code === 'string' ? `${message} (${code})` : message;
  }
}

/** Takes the invite of a Fedimint federation, or of the guardians themselves. */
async function join(text) {
  stopFilming();
  const isFedimint = /^fed(1|imint)/i.test(text);
  invite = isFedimint ? findFedimintInvite(await federationMeta(text)) : text;
  if (invite === null) return 'This federation names no guardians of secrets.';
  // Users see who it is before anything leaves the device.
  const { name, guardians } = await client.join(invite);
  part('guardians').textContent = `${name}: ${guardians.map((guardian) => guardian.name).join(', ')}`;
  part('scan').hidden = true;
  part('owner').hidden = false;
  return '';
}

async function scan() {
  part('camera').disabled = true;
  stopFilming = await film(part('film'), (text) => void tell(() => join(text))).finally(() => {
    part('camera').disabled = false;
  });
  // Whoever has pasted a text meanwhile needs no camera any more.
  if (part('scan').hidden) stopFilming();
  return '';
}

part('camera').addEventListener('click', () => void tell(scan));
part('picture').addEventListener('change', ({ target }) => {
  void tell(async () => join(await readPicture(target.files[0])));
});
part('pasted').addEventListener('submit', (event) => {
  event.preventDefault();
  void tell(() => join(new FormData(event.target).get('text').trim()));
});
part('owner').addEventListener('submit', (event) => {
  event.preventDefault();
  const { seed, memorable, ...identity } = Object.fromEntries(new FormData(event.target));
  const secrets = [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(seed)) }];
  void tell(async () => {
    const { holders } = await client.joinAndEnrol({ invite, secrets, identity, memorable });
    return `${holders.length} guardians hold their parts.`;
  });
});

void tell(scan);
