/** A reshare of one batch without nodes: both configs, and all that the guardians of the old one hold. */
import { setImmediate } from 'node:timers/promises';
import { encodeBase64url, systemRng, type SealingKeyPair, type SigningKey } from '@wardkeep/crypto/internal';
import {
  cosignConfig,
  LIMITS,
  membershipOf,
  proposeConfig,
  proposeSuccessor,
  verifyEpochPart,
  verifyFoundingConfig,
  verifyManifest,
  verifySuccessorConfig,
  type Batch,
  type KnownBackup,
  type Membership,
  type Parcel,
  type ProposedConfig,
  type SealedConfig,
  type SealingKeyText,
  type StatementId,
  type Suite,
} from '@wardkeep/protocol/internal';
import { makeBackup } from '../solo/synthetic-backup.js';
import { makeSimulatedGuardian, type SimulatedGuardian } from '../solo/simulated-guardian.js';

/** t of n. */
export type Size = readonly [threshold: number, guardians: number];

export interface HeldBatch {
  readonly membership: Membership;
  readonly batch: Batch;
  /** Of the config that is left, by index from 1. */
  readonly dealers: readonly SimulatedGuardian[];
  /** Those that follow, by index from 1; their sealing keys are those of this reshare. */
  readonly recipients: readonly SimulatedGuardian[];
  /** One that stays, as whom the work is done: in the middle, since a higher index takes longer to check. */
  readonly self: { readonly index: number; readonly signing: SigningKey; readonly sealing: SealingKeyPair };
  /** What an old guardian holds of each backup, by manifest. */
  readonly heldBy: (index: number) => ReadonlyMap<StatementId, Parcel>;
}

/** Makes backups of a federation, and the config that another one is to follow it with. */
export async function makeHeldBatch(
  from: Size,
  to: Size,
  backups: number,
  suite: Suite = 'wardkeep-2',
): Promise<HeldBatch> {
  const [dealers, recipients] = [guardiansOf(from, 1, suite), guardiansOf(to, 2, suite)];
  const membership = found(from, dealers);
  const successor = follow(membership, to, dealers, recipients);
  const { federationId } = membership;
  const made: (readonly [KnownBackup, ReadonlyMap<number, Parcel>])[] = [];
  for (let at = 0; at < backups; at++) {
    const backup = await makeBackup(membership.current);
    const manifest = verifyManifest(backup.manifest.text, { federationId });
    made.push([{ manifest, epochPart: verifyEpochPart(backup.epochPart.text, manifest, membership) }, backup.parcels]);
  }
  const keys = recipients.map(
    ({ index, sealing }) => [index, encodeBase64url(sealing.publicKey) as SealingKeyText] as const,
  );
  const batch: Batch = {
    reshareId: encodeBase64url(systemRng.bytes(32)) as StatementId,
    number: 1,
    successor,
    reshareKeys: new Map(keys),
    backups: made.map(([known]) => known),
    pause: setImmediate,
  };
  const heldBy = (index: number) =>
    new Map(made.map(([{ manifest }, parcels]) => [manifest.id, parcels.get(index)!] as const));
  const at = Math.floor(Math.min(dealers.length, recipients.length) / 2);
  const self = { index: at + 1, signing: dealers[at]!.signing, sealing: recipients[at]!.sealing };
  return { membership, batch, dealers, recipients, self, heldBy };
}

const guardiansOf = ([, guardians]: Size, epoch: number, suite: Suite): SimulatedGuardian[] =>
  Array.from({ length: guardians }, (_, at) => makeSimulatedGuardian(at + 1, 'http://127.0.0.1:1', epoch, suite));

function found([threshold]: Size, guardians: readonly SimulatedGuardian[]): Membership {
  const { payloadBytes } = LIMITS;
  const proposal = {
    name: 'Bench',
    cards: guardians.map(({ bundle }) => bundle.card),
    recoverThreshold: threshold,
    approvalThreshold: threshold,
    policies: {
      openEnrolment: true,
      recoveryDelaySeconds: 0,
      inheritanceWaitingSeconds: 0,
      trial: true,
      payloadBytes,
    } as const,
    issuedAt: Date.now(),
  };
  const proposed = proposeConfig(proposal, guardians[0]!.signing);
  const sealed = guardians.reduce((config, { signing }) => cosignConfig(config, signing), proposed);
  return membershipOf(verifyFoundingConfig(sealed.statement.text));
}

function follow(
  membership: Membership,
  [threshold]: Size,
  before: readonly SimulatedGuardian[],
  after: readonly SimulatedGuardian[],
): SealedConfig {
  const [proposer] = before as [SimulatedGuardian];
  const proposal = {
    epoch: 2,
    guardians: after.map(({ index, bundle }) => ({ index, card: bundle.card })),
    recoverThreshold: threshold,
    approvalThreshold: threshold,
    issuedAt: Date.now(),
  };
  const signer = { index: proposer.index, generation: 1, key: proposer.signing };
  const proposed: ProposedConfig = proposeSuccessor(proposal, membership, signer);
  const signed = [...before, ...after].reduce((config, { signing }) => cosignConfig(config, signing), proposed);
  return verifySuccessorConfig(signed.statement.text, membership);
}
