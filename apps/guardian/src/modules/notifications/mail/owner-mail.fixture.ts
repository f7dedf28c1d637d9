// One node, an owner with one address for all her items, and peers that say what they have mailed.
import { systemRng } from '@wardkeep/crypto/internal';
import {
  buildPolicy,
  EMPTY_PLAN,
  type SealedBackup,
  type SentMailQuery,
  type SentMailResponse,
} from '@wardkeep/protocol/internal';
import { originOf } from '@wardkeep/testing';
import { keyOf, type VersionChoices } from '../../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY } from '../../../testing/heirs.fixture.js';
import { startOwnerNode } from '../../claims/status/owner-node.fixture.js';
import { headerOf } from '../mailing-node.fixture.js';

export const ADA = 'ada@example.org';
export const planFor = (mail = ADA) => ({ ...EMPTY_PLAN, owner: { contact: '', mail, language: 'en' } });

export type OwnerMail = Awaited<ReturnType<typeof startOwnerMail>>;

export async function startOwnerMail(database: Parameters<typeof startOwnerNode>[0]) {
  const started = await startOwnerNode(database);
  const { node, mail } = started;
  const server = await mail.start();
  const peers = { say: (_: SentMailQuery): Partial<SentMailResponse> => ({}), toldOff: 0 };
  const { answer } = node.peers;
  node.peers.answer = async (index, path, body) => {
    if (path === '/peer/v1/sent-mail') return { canSend: false, sentAt: null, ...peers.say(body as SentMailQuery) };
    if (path !== '/peer/v1/yearly-mail/off') return answer(index, path, body);
    peers.toldOff += 1;
    return { isOff: true };
  };
  let last: string[] = [];
  const mailsTo = (address: string) => last.filter((each) => headerOf(each, 'To') === address);
  const subjectsTo = (address: string) =>
    mailsTo(address).map((each) => headerOf(each.replaceAll('\r\n ', ' '), 'Subject').replace('Wardkeep: ', ''));
  return {
    ...started,
    server,
    peers,
    subjectsTo,
    /** The text of her mail after the last step. */
    text: () => mailsTo(ADA).join().replaceAll('=\r\n', ''),
    /** Lets time pass, and returns the subjects that she got. */
    async after(ms = 0): Promise<string[]> {
      node.clock.time += ms;
      await node.sweeper.sweep();
      await mail.deliverDue();
      last = server.mails.splice(0);
      return subjectsTo(ADA);
    },
    add: (device: string, name: string, choices: VersionChoices = {}) =>
      node.enrol(device, undefined, {
        origin: originOf(keyOf(device), name),
        heirs: INHERITANCE_POLICY,
        plan: planFor(),
        ...choices,
      }),
    async change({ policy: { body } }: SealedBackup, number: number, address: string, paths = {}) {
      const signer = { membership: node.federation.membership, ownerKey: keyOf('ada') };
      const wanted = { number, paths: { ...body.paths, ...paths }, plan: planFor(address) };
      const input = { ...signer, backupId: body.backupId, policy: wanted, issuedAt: node.clock.now() };
      const { policy, parcels } = await buildPolicy(input, systemRng);
      await node.statements.accept({ text: policy.text, parcels: [...parcels] }, 'client');
    },
  };
}
