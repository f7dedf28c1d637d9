// The app's home is the last one that q guardians signed, whatever has happened to those guardians since.
import { readState } from '@wardkeep/client/internal';
import { type FederationResponse, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { Life } from '../life.js';
import type { Device } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { sleep } from '../world/virtual-time.js';

const PATIENCE_SECONDS = 60;

const agreedIn = ({ federation }: Life): string[] =>
  federation.homes.filter(({ isAgreed }) => isAgreed).map(({ url }) => url);

const votesIn = (texts: readonly string[] = []) => texts.map((text) => parseEnvelopeOf(text, 'app-home').body);

/** Every guardian shows the standing home, with the signatures of q guardians who are in office. */
export async function checkHome(life: Life): Promise<void> {
  for (const guardian of life.federation.up) {
    let fault = await findFault(life, guardian);
    // Tolerance: votes take a moment to travel, and nodes sign again only once they have heard each other.
    for (let waited = 0; fault !== null && waited < PATIENCE_SECONDS; waited++) {
      await sleep(1000);
      fault = await findFault(life, guardian);
    }
    if (fault !== null) life.fail('home', `${guardian.name} ${fault}`);
  }
}

async function findFault(life: Life, guardian: Guardian): Promise<string | null> {
  const { current, size } = life.federation;
  const { body } = (await guardian.serve('public', { method: 'GET', path: '/v1/federation' })) ?? {};
  const votes = votesIn((body as FederationResponse | undefined)?.home);
  const agreed = agreedIn(life);
  const unsigned = votes.find(({ url }) => !agreed.includes(url));
  if (unsigned !== undefined) life.fail('home', `${guardian.name} shows ${unsigned.url}, which fewer than q signed`);
  const standing = votes.filter(({ url, epoch }) => url === agreed.at(-1) && epoch === current.epoch);
  const signers = new Set(standing.map(({ signer }) => signer.index)).size;
  return signers >= size.q ? null : `shows ${signers} current votes for ${agreed.at(-1)!}`;
}

/** A device knows the standing home after a check-up. */
export async function checkHomeOn(life: Life, { context }: Device): Promise<void> {
  const [{ url = 'no home' } = {}] = votesIn((await readState(context)).federations[0]?.home);
  if (url !== agreedIn(life).at(-1)) life.fail('home', `a device has ${url} after a check-up`);
}
