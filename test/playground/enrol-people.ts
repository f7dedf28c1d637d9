/** Enrols the sample people with the real client, and prepares their devices and papers. */
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, encodePaperCode, parseInvite } from '@wardkeep/protocol/internal';
import type { DevFederation } from '../demo/dev-federation.js';
import { addOperator } from '../demo/dev-operator.js';
import { DECEASED, HEIR, OPERATOR, OWNER, SEEDS } from './sample-people.js';
import type { DeviceSetup, Role } from './views.js';

const secret = (label: string, kind: string, text: string) => ({ label, kind, bytes: SecretBytes.from(utf8(text)) });
const planWith = (mail: string) => ({ ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail } });

async function joinedDevice(invite: string): Promise<client.ClientContext> {
  const device = client.clientContext({ store: client.memoryStore() });
  await client.join(device, invite);
  return device;
}

/** @returns her device's state */
async function enrolOwner(invite: string): Promise<string> {
  const device = await joinedDevice(invite);
  const { identity, memorable, mail } = OWNER;
  const secrets = [secret('Savings wallet', 'bip39', SEEDS.owner)];
  await client.enrol(device, { identity, memorable, secrets, plan: planWith(mail), remembersName: true });
  return (await device.store.load()) ?? '';
}

/** @returns the heir's secret phrase */
async function enrolDeceased(invite: string): Promise<string> {
  const device = await joinedDevice(invite);
  const phrase = client.generateSecretPhrase();
  const { named, told } = await client.nameExecutors(device, [HEIR]);
  await client.enrol(device, {
    identity: DECEASED.identity,
    memorable: null,
    secrets: [secret('Rosa’s wallet', 'bip39', SEEDS.deceased), secret('Message', 'message', DECEASED.message)],
    inheritance: { phrase, policy: { ...DEFAULT_INHERITANCE, executors: named } },
    plan: { ...planWith(DECEASED.mail), executors: told },
  });
  return phrase;
}

export async function enrolPeople({ first }: DevFederation): Promise<Record<Role, DeviceSetup & { mail: string }>> {
  const { code } = await first.console.send('createInvite', { body: { uses: 1000 } });
  const [keys, phrase, password] = await Promise.all([
    enrolOwner(code),
    enrolDeceased(code),
    addOperator(first, OPERATOR),
  ]);
  const { federationId, epoch, configHash, guardianUrls } = parseInvite(code);
  const invite = { federationId, epoch, configHash, guardianUrls };
  const letter = encodePaperCode({ invite, kind: 'letter', owner: DECEASED.identity, beneficiary: HEIR.identity });
  const hers = { mail: OWNER.mail, answers: { 'Memorable information': OWNER.memorable } };
  return {
    owner: { ...hers, link: '#/backups', keys },
    phone: { ...hers, link: `#${encodePaperCode({ invite, kind: 'kit', owner: OWNER.identity })}` },
    heir: {
      mail: HEIR.mail,
      link: `#/letter/${letter}`,
      answers: { 'Your date of birth': HEIR.identity.dateOfBirth, 'Your email': HEIR.mail, 'Secret phrase': phrase },
    },
    guardian: {
      mail: `${OPERATOR}@${first.mailDomain}`,
      link: '#/cases',
      login: { name: OPERATOR, password },
      answers: { Username: OPERATOR, Password: password },
    },
  };
}
