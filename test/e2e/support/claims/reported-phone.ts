/** An owner's phone is stolen, and guardians report its key at her claim. */
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { waitFor, type RunningFederation } from '../../harness/index.js';
import { claimAs, newIdentity, type TestClaim, untilApproved } from './people.js';
import type { SharedTime } from './shared-time.js';
import { DAY, MEMORABLE } from './stolen-phone.js';

export const secretsOf = (text: string) => [{ label: text, kind: 'text', bytes: SecretBytes.from(utf8(text)) }];

type DeviceOptions = Parameters<SharedTime['device']>[0];

/** Needs a trial federation of three. The phone has a backup, and whatever `enrolMore` adds before the theft. */
export async function robbedOwner<More = undefined>(
  federation: RunningFederation,
  time: Pick<SharedTime, 'device' | 'pass'>,
  enrolMore?: (phone: client.ClientContext, identity: ReturnType<typeof newIdentity>) => Promise<More>,
  options?: DeviceOptions,
) {
  const [phone, identity] = [await time.device(options), newIdentity()];
  const { backupId } = await client.enrol(phone, { identity, memorable: MEMORABLE, secrets: secretsOf('seed') });
  const more = (await enrolMore?.(phone, identity)) as More;
  await time.pass(2 * DAY);
  const since = phone.clock.now();
  await time.pass(DAY);
  return {
    ...{ phone, identity, backupId, more },
    async claim(claimant?: DeviceOptions): Promise<TestClaim> {
      const claim = await claimAs(federation, identity, { device: await time.device(claimant), approvedBy: [1, 2] });
      await untilApproved(federation, claim, [1, 2, 3], 2);
      return claim;
    },
    /** An override covers a deleted will only if guardians choose it. */
    async report({ claimId }: TestClaim, chosenId = backupId): Promise<void> {
      const body = { backupId: chosenId, identity, method: 'in-person', documents: ['passport'], since };
      for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, body);
      for (const node of federation.nodes)
        await waitFor('the report to spread', async () => {
          const { backups, wills = [] } = await node.get(`/admin/v1/cases/${claimId}`);
          return [...backups, ...wills].some((item) => item.backupId === chosenId && item.overriddenAt !== null);
        });
    },
  };
}

export async function enrolWill(phone: client.ClientContext, identity: ReturnType<typeof newIdentity>) {
  const inheritance = { phrase: 'a red kite over Chur' };
  return (await client.enrol(phone, { identity, memorable: null, secrets: secretsOf('will'), inheritance })).backupId;
}
