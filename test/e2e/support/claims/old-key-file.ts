/** An owner saves a key file, and later makes a will that names her husband Rolf and her daughter Eva. */
import * as client from '@wardkeep/client/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId } from '@wardkeep/protocol/internal';
import { newIdentity } from './people.js';
import { memorable, secretOf } from './wallets.js';

const keller = (givenNames: string) => ({ surname: 'Keller', givenNames, dateOfBirth: '1970-06-07' });
export const [ROLF, EVA, IDA] = [keller('Rolf'), keller('Eva'), keller('Ida')];

/** @param store - of the laptop, which opens the key file */
export async function ownerWithOldKeyFile(phone: client.ClientContext, store = client.memoryStore()) {
  const identity = newIdentity();
  const request = async (label: string, heirs = [ROLF, EVA]) => {
    const { named, told } = await client.nameExecutors(
      phone,
      heirs.map((heir) => ({ identity: heir })),
    );
    return {
      identity,
      memorable,
      label,
      remembersName: true,
      inheritance: { phrase: 'four lamps on a quay', policy: { ...DEFAULT_INHERITANCE, executors: named } },
      plan: { ...EMPTY_PLAN, executors: told },
      secrets: [secretOf(label, 'note', 'text')],
    };
  };
  const enrol = async (label: string, changes: object = {}, heirs = [ROLF, EVA]) =>
    (await client.enrol(phone, { ...(await request(label, heirs)), ...changes })).backupId;
  const seed = await enrol('Seed');
  const laptop = { ...phone, store };
  await client.importState(laptop, await client.exportPlainState(phone));
  const will = await enrol('Will', { memorable: null });
  const heirsOf = async (backupId: BackupId) =>
    client.beneficiariesOf(await client.fetchPolicy(phone, backupId)).map(({ givenNames }) => givenNames);
  return { phone, laptop, identity, seed, will, request, enrol, heirsOf };
}
