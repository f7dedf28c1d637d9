import { ClientError, recover as runRecovery, type Recovered } from '@wardkeep/client/internal';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import fc from 'fast-check';
import { checkAttachments } from '../invariants/cases.js';
import { explain } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { expectation, GUESS_LIMIT } from '../oracle/release.js';
import { IMPOSTOR, type RealClaim, targetOf } from '../people.js';
import { command } from './command.js';
import { canRenew, enrolVersion, hasWill, TERMS } from './owner-key.js';

/** A claimant who knows the phrase asks for the secret, whether or not it is due. An owner takes the backup over, and may renew it. */
export const recover = command({
  name: 'recover',
  weight: 8,
  args: fc.record({ renewal: fc.option(TERMS, { freq: 4 }) }),
  targets: (life) =>
    life.openClaims.filter(
      ({ claimant, kind, owner }) => claimant !== IMPOSTOR && (kind === 'inheritance' || owner.diedAt === null),
    ),
  async run(life, claim, { renewal }) {
    const { owner } = claim;
    const at = Date.now();
    if (claim.kind === 'inheritance') await checkAttachments(life, claim);
    const recovered = await fetchSecret(life, claim);
    if (recovered === null) return;
    claim.isReleased = true;
    life.record(claim.kind === 'recovery' ? 'recovered' : 'inherited', claim.name, owner);
    if (claim.kind === 'recovery') {
      const { status, error } = recovered.ownership;
      if (status !== 'installed') throw new Error(`${owner.name} could not install a new owner key`, { cause: error });
      if (owner.holder === 'thief') owner.replacedDevice = owner.device;
      Object.assign(owner, { device: claim.device, holder: 'owner', key: { key: owner.key.key + 1, at } });
      if (renewal !== null && canRenew(life, owner)) await enrolVersion(life, owner, renewal, hasWill(owner));
    }
    await life.settle();
  },
});

async function fetchSecret(life: Life, claim: RealClaim): Promise<Recovered | null> {
  const { owner, kind } = claim;
  const version = targetOf(claim);
  const expect = (of = version) => expectation(life.situationOf(owner), claim, of);
  const before = expect();
  const input = { memorable: version.phrases[kind], backup: version.manifestId, afterwards: 'install' } as const;
  const outcome = await life
    .onDevice(claim.device, (device) => runRecovery(device, input))
    .catch((error: unknown) => {
      if (error instanceof ClientError) return error;
      throw error;
    });

  if (outcome instanceof ClientError) {
    // The claimable versions of a backup share one limit.
    const shared = owner.versions.filter((each) => expect(each).verdict !== 'never');
    const mayBeLocked = shared.reduce((sum, each) => sum + each.wrongGuesses[kind], 0) >= GUESS_LIMIT;
    if (before.verdict === 'must' && expect().verdict === 'must' && !mayBeLocked && !version.isLost)
      life.fail('liveness', `${claim.name} fails with ${outcome.code} (${outcome.message}); ${explain(before)}`);
    return null;
  }
  if (before.verdict === 'never' && expect().verdict === 'never')
    life.fail('safety', `${claim.name} got ${version.name}; ${explain(before)}`);
  if (version.wrongGuesses[kind] >= GUESS_LIMIT) life.fail('guesses', `${version.name} opened although it is locked`);
  if (fromUtf8(outcome.secrets[0]!.bytes.reveal()) !== version.secret)
    life.fail('safety', `${claim.name} got another secret`);
  return outcome;
}
