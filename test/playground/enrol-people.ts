/** Enrols the sample people with the real client. */
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import { DECEASED, HEIR, OWNER, SEEDS } from './sample-people.js';

const secret = (label: string, kind: string, text: string) => ({ label, kind, bytes: SecretBytes.from(utf8(text)) });
const planWith = (mail: string) => ({ ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail } });

async function joinedDevice(invite: string): Promise<client.ClientContext> {
  const device = client.clientContext({ store: client.memoryStore() });
  await client.join(device, invite);
  return device;
}

/** @returns her device's state */
export async function enrolOwner(slip: string): Promise<string> {
  const device = await joinedDevice(slip);
  const secrets = [secret('Savings wallet', 'bip39', SEEDS.owner)];
  await client.enrol(device, { identity: OWNER.identity, lock: 'name', contact: OWNER.phone, secrets });
  return (await device.store.load()) ?? '';
}

/** @returns her device's state, and the heir's secret phrase */
export async function enrolDeceased(invite: string): Promise<{ keys: string; phrase: string }> {
  const device = await joinedDevice(invite);
  const phrase = client.generateSecretPhrase();
  const { named, told } = await client.nameExecutors(device, [HEIR]);
  await client.enrol(device, {
    identity: DECEASED.identity,
    remembersName: true,
    memorable: null,
    secrets: [secret('Rosa’s wallet', 'bip39', SEEDS.deceased), secret('Message', 'message', DECEASED.message)],
    inheritance: { phrase, policy: { ...DEFAULT_INHERITANCE, executors: named } },
    plan: { ...planWith(DECEASED.mail), executors: told },
  });
  return { keys: (await device.store.load()) ?? '', phrase };
}
