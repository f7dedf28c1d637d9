/** Somebody has left a backup to named people, who claim it from devices of their own. */
import {
  addEvidence,
  commitRenewal,
  enrol,
  joinClaim,
  nameExecutors,
  sendEvidence,
  type ClientContext,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import { claimAs, findCase, joinedDevice, untilKnown, type TestClaim } from '../../e2e/support/claims/index.js';
import { waitFor, type RunningFederation } from '../../e2e/harness/index.js';

export const DEAD = { surname: 'Sample', givenNames: 'Ada Maria', dateOfBirth: '1934-02-28' };
export const HEIR = { surname: 'Sample', givenNames: 'Bruno', dateOfBirth: '1960-05-01' };
/** Named under her maiden name; has married since. */
const NIECE = { surname: 'Muster', givenNames: 'Clara', dateOfBirth: '1984-07-09' };
export const MARRIED = { ...NIECE, surname: 'Newman' };

const PNG = { mediaType: 'image/png', bytes: new Uint8Array(900).fill(7) } as const;
PNG.bytes.set([0x89, 0x50, 0x4e, 0x47]);

/** Ada leaves something to Bruno and Clara, who must come together, and tells guardians whom to ask. */
export async function enrolEstate(
  federation: RunningFederation,
  formerName?: IdentityInput,
): Promise<{ readonly device: ClientContext; readonly backupId: BackupId }> {
  const device = await joinedDevice(federation);
  const { named, told } = await nameExecutors(device, [
    { identity: HEIR, contact: '+41 44 000 00 01' },
    { identity: NIECE, contact: '+41 44 000 00 02' },
  ]);
  const estate = (identity: IdentityInput): Parameters<typeof enrol>[1] => ({
    identity,
    memorable: null,
    secrets: [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }],
    inheritance: {
      phrase: 'the green door at Soglio',
      policy: { ...DEFAULT_INHERITANCE, executors: named, together: 2, waitingSeconds: 3600, papers: ['appointment'] },
    },
    plan: {
      ...EMPTY_PLAN,
      owner: { contact: '+41 44 000 00 00', mail: null, language: 'en' },
      executors: told,
      informed: [{ name: 'Dora, her sister', contact: '+41 44 000 00 03', mail: null, language: 'en' }],
      facts: 'Born in Soglio, taught there for forty years',
      instruction: 'Call my sister first',
    },
  });
  const { backupId } = await enrol(device, estate(formerName ?? DEAD));
  if (formerName !== undefined) await commitRenewal(device, { ...estate(DEAD), backupId });
  return { device, backupId };
}

/** An heir claims what Ada has left; all guardians know of it. */
export async function claimEstate(federation: RunningFederation, identity: IdentityInput): Promise<TestClaim> {
  const claim = await claimAs(federation, DEAD, { heir: { identity }, contact: '+41 44 111 11 11' });
  await addEvidence(claim.device, {
    evidence: [
      { ...PNG, kind: 'other' },
      { ...PNG, bytes: PNG.bytes.toReversed(), kind: 'death' },
    ],
  });
  await untilKnown(federation, claim.claimId, [1, 2, 3]);
  return claim;
}

/** The heir's device sends what it has named, once a guardian has let it in. */
export const sendEstateEvidence = ({ device }: TestClaim): Promise<unknown> => sendEvidence(device);

/** Clara joins from a device of her own, under the name that she has now. */
export async function joinEstate(federation: RunningFederation, { claimId }: TestClaim): Promise<ClientContext> {
  const device = await joinedDevice(federation);
  await joinClaim(device, { claim: claimId, identity: MARRIED, contact: '+41 44 222 22 22' });
  const isKnown = async () => {
    const views = await Promise.all([1, 2, 3].map((index) => findCase(federation, index, claimId)));
    return views.every((found) => found?.heirs.joins.length === 1);
  };
  await waitFor('all guardians to know who joined', isKnown, 60_000);
  return device;
}
