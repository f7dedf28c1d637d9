import { systemRng } from '@wardkeep/crypto/internal';
import { proposeSuccessor, signingKeyField, signStatement, verifyCard } from '@wardkeep/protocol/internal';
import { HOUR } from '../oracle/history.js';
import type { Guardian } from '../world/guardian.js';
import { buildGuardian, Database, FederationService, Keystore, StatementStoreService } from '../world/product.js';
import { command, NO_ARGS } from './command.js';
import { beginReshare } from './reshare.js';

/** Has a node sign and publish a proposal to hand the federation to strangers with the highest indexes. */
async function propose(guardian: Guardian, epoch: number): Promise<void> {
  const federation = guardian.get(FederationService);
  const membership = await federation.current();
  const { current } = membership;
  const issuedAt = Date.now();
  // The version selects the suite, which a successor must not lower.
  const { softwareVersion } = current.guardians[0].card.body;
  const guardians = [253, 254, 255].map((index) => {
    const { card, signing } = buildGuardian(index, systemRng, issuedAt, { epoch });
    return { index, card: verifyCard(signStatement({ ...card.body, softwareVersion }, signing).text) };
  });
  const signer = {
    index: federation.self(membership).index,
    generation: 1,
    key: guardian.get(Keystore).signingKey(current.epoch),
  };
  const successor = proposeSuccessor(
    { epoch, guardians, recoverThreshold: 2, approvalThreshold: 2, issuedAt },
    membership,
    signer,
  );
  const statement = await federation.sign('reshare-proposal', {
    configId: current.id,
    successor: successor.statement.text,
    reason: 'routine',
    deadline: issuedAt + HOUR,
    keys: current.guardians.map(({ index, signingKey }: { index: number; signingKey: string }) => ({
      index,
      key: signingKeyField.parse(signingKey),
    })),
  });
  const store = guardian.get(StatementStoreService);
  await guardian.get(Database).write((tx: unknown) => store.record(tx, [{ statement, shared: true, origin: 'self' }]));
}

/** A guardian proposes reshares that nobody wants, for near and far epoch numbers. The others must still be able to replace it. */
export const spam = command({
  name: 'spam',
  weight: 1,
  args: NO_ARGS,
  targets: (life) =>
    life.reshare === null ? life.federation.up.filter((each) => !each.wasRestored && life.tolerates(each)) : [],
  async run(life, guardian) {
    for (const ahead of [1, 2, 3, 63, 64, 1_000_000]) await propose(guardian, life.federation.current.epoch + ahead);
    await life.settle();
    await life.federation.takeOffline(guardian);
    await beginReshare(life, 1, 'done');
  },
});
