/** An owner replaces Ben with Cara as her beneficiary. A hundred days later a thief names himself, and she opens a claim. */
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { waitFor, type Answer, type RunningFederation } from '../../harness/index.js';
import { caseOn, claimAs, newIdentity, untilApproved, untilReleasable } from './people.js';
import type { SharedTime } from './shared-time.js';
import { storeUndatedOverride } from './undated-override.js';

export const DAY = 86_400_000;
export const MEMORABLE = 'the blue boat at Arosa';
const ALL = [1, 2, 3];

export interface Theft {
  /** `too early` is dated before she named Cara. */
  readonly override: 'exact' | 'too early' | 'undated' | 'none';
  /** Days that pass after the override; 8 by default. */
  readonly days?: number;
  /** Whether the thief makes a version of his own. */
  readonly renews?: boolean;
  /** The item is then a will, which her new device takes over after recovering another backup. */
  readonly isWill?: boolean;
  /** Of her new device. */
  readonly store?: client.ClientContext['store'];
}

const secretsOf = (text: string) => [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(text)) }];

/** Needs a trial federation of three. */
export async function stealPhone(
  federation: RunningFederation,
  time: Pick<SharedTime, 'device' | 'pass'>,
  theft: Theft,
) {
  const { override, days = 8, renews = false, isWill = false, store } = theft;
  const [phone, identity] = [await time.device(), newIdentity()];
  const leaveTo = async (givenNames: string) => {
    const { named, told } = await client.nameExecutors(phone, [{ identity: { ...newIdentity(), givenNames } }]);
    const inheritance = { ...DEFAULT_INHERITANCE, executors: named, waitingSeconds: 1 };
    return { paths: { ...(!isWill && { recovery: {} }), inheritance }, plan: { ...EMPTY_PLAN, executors: told } };
  };
  const content = { identity, memorable: isWill ? null : MEMORABLE, secrets: secretsOf('her seed') };
  const versionFor = async (name: string) => {
    const { paths, plan } = await leaveTo(name);
    return { ...content, plan, inheritance: { phrase: null, policy: paths.inheritance } };
  };
  if (isWill) await client.enrol(phone, { ...content, memorable: MEMORABLE, label: 'seed' });
  const { backupId } = await client.enrol(phone, await versionFor('Ben'));
  const staleCopy = { ...phone, store: client.memoryStore((await phone.store.load()) ?? undefined) };
  await time.pass(2 * DAY);
  await client.changePolicy(phone, { backupId, ...(await leaveTo('Cara')) });
  await time.pass(100 * DAY);
  if (renews)
    await client.commitRenewal(phone, { ...(await versionFor('Thief')), backupId, secrets: secretsOf('his seed') });
  else await client.changePolicy(phone, { backupId, ...(await leaveTo('Thief')) });

  const claim = await claimAs(federation, identity, {
    device: await time.device(store && { store }),
    approvedBy: [1, 2],
  });
  const { claimId, device } = claim;
  await untilApproved(federation, claim, ALL, 2);
  const untilItem = async (what: string, holds: (item: Answer) => boolean): Promise<void> => {
    for (const index of ALL)
      await waitFor(what, async () =>
        holds((await caseOn(federation, index, claimId))[isWill ? 'wills' : 'backups'][0]),
      );
  };
  if (override !== 'none') {
    const since = phone.clock.now() - (override === 'exact' ? 1 : 101) * DAY;
    const body = { backupId, identity, method: 'in-person', documents: ['passport'], since };
    if (override === 'undated') await storeUndatedOverride(federation, phone.clock, claimId, backupId);
    else for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, body);
    await untilItem('the overrides to spread', ({ overriddenAt }) => typeof overriddenAt === 'number');
  }
  await time.pass(days * DAY);
  await untilReleasable(claim);
  if (isWill) {
    await client.finishRecovery(device, await client.recover(device, { memorable: MEMORABLE }));
    await untilItem("the will's wait to end", ({ status }) => status === 'ready');
    await client.takeOverWills(device);
    await untilItem('the take-over to spread', ({ status }) => status === 'taken-over');
  }
  return { staleCopy, device, claimId, backupId, leaveTo, renewal: { ...content, backupId } };
}
