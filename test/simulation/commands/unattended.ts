// A wallet that keeps its backup current by itself, whether or not its owner lives.
import { ClientError, commitRenewal, fetchPolicy } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { checkDeathNotice } from '../invariants/truth.js';
import { enrolledNameOf, isThere, newestOf } from '../people.js';
import { command, NO_ARGS } from './command.js';
import { actOf, addVersion, canRenew, receiptsNow } from './owner-key.js';

export const updateUnattended = command({
  name: 'update-unattended',
  weight: 8,
  args: NO_ARGS,
  targets: (life) =>
    life.items.filter(
      (item) =>
        newestOf(item).isByName &&
        item.device.holder === 'owner' &&
        isThere(item) &&
        !item.isEmptied &&
        canRenew(life, item) &&
        life.isQuiet,
    ),
  async run(life, item) {
    const old = newestOf(item);
    const secret = `${old.secret}, updated`;
    const policy = { ...item.policies.at(-1)!, ...actOf(item), isUnattended: true };
    const saved = await life.onDevice(item.device, async (device) => {
      const { paths, plan } = await fetchPolicy(device, item.backupId!);
      const request = {
        backupId: item.backupId!,
        identity: enrolledNameOf(item.owner),
        lock: 'name' as const,
        isUnattended: true as const,
        secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }],
        policy: paths.recovery,
        inheritance: paths.inheritance === undefined ? null : { phrase: null, policy: paths.inheritance },
        plan: plan ?? undefined,
        ...receiptsNow(life),
      };
      return commitRenewal(device, request).catch((error: unknown) => {
        if (error instanceof ClientError && error.code === 'UPDATE_PUT_OFF') return null;
        throw error;
      });
    });
    if (saved !== null) addVersion(life, item, { ...old, policy, secret }, saved);
    await life.settle();
    await checkDeathNotice(life, item.owner);
  },
});
