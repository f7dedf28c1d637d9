/** Reshares of the specs: a federation, its backups, and all that its guardians deal to those that follow. */
import {
  encodeBase64url,
  generateKemKeyPair,
  generateSealingKeyPair,
  SecretBytes,
  sha256,
  utf8,
} from '@wardkeep/crypto/internal';
import { newOrigin } from '../backups/backup-id.js';
import { backupOf, federationOf, OWNER, seededRng, type Federation } from '../backups/enrolment.fixture.js';
import { openParcel, type Parcel } from '../encryption/parcel.js';
import { sealBackup } from '../backups/seal-backup.js';
import { verifyEpochPart } from '../backups/verify-epoch-part.js';
import { verifyManifest } from '../backups/verify-manifest.js';
import { suiteOf } from '../membership/suite.js';
import { successorMembers, successorText } from '../membership/members.fixture.js';
import { verifySuccessorConfig } from '../membership/successor-config.js';
import { normalizeMemorable } from '../encryption/memorable/normalize-memorable.js';
import type { SealingKeyText, SigningKeyText, StatementId } from '../statements/fields.js';
import type { Batch, KnownBackup } from './batch.js';
import { openDealing, verifyDealing } from './check-dealing.js';
import { dealBatch, type Dealing } from './deal.js';
import { prepareBackup, type PreparedBackup, type SelectedDealing } from './prepare.js';

/** A backup, and what each guardian of the old epoch holds of it. */
export interface HeldBackup {
  readonly known: KnownBackup;
  readonly parcels: ReadonlyMap<number, Parcel>;
}

/** Seals a backup with both paths, and opens the parcels of all guardians. */
export async function heldBackup(federation: Federation, name: string): Promise<HeldBackup> {
  const { membership, config, indexes } = federation;
  const paths = {
    recovery: { unlock: 'memorable', memorable: normalizeMemorable(`of ${name}`) },
    inheritance: { unlock: 'phrase', memorable: normalizeMemorable(`heirs of ${name}`) },
  } as const;
  const ownerKey = encodeBase64url(OWNER.publicKey) as SigningKeyText;
  const origin = newOrigin(ownerKey, seededRng(`origin ${name}`));
  const sealed = await sealBackup(backupOf(federation, { paths, origin }), seededRng(name));
  const { federationId, epoch } = config;
  const manifest = verifyManifest(sealed.manifest.text, { federationId });
  const opened = indexes.map(async (index) => {
    const { sealing: sealingKey, kemKey } = federation.seats.get(index)!;
    const recipient = encodeBase64url(sealingKey.publicKey);
    const context = { federationId, epoch, sender: ownerKey, recipient, subject: manifest.id };
    return [index, await openParcel(context, [sealingKey, kemKey], sealed.parcels.get(index)!)] as const;
  });
  const epochPart = verifyEpochPart(sealed.epochPart.text, manifest, membership);
  return { known: { manifest, epochPart }, parcels: new Map(await Promise.all(opened)) };
}

/** Whom a reshare leads to. */
export interface ReshareChoices {
  readonly leaving?: readonly number[];
  readonly joining?: readonly string[];
  /** t′ and q′. */
  readonly threshold: number;
  /** Names the reshare. */
  readonly name?: string;
}

/** A reshare of one batch, with the keys and the seeds of all guardians. */
export function reshareOf(before: Federation, backups: readonly HeldBackup[], choices: ReshareChoices) {
  const { leaving = [], joining = [], threshold, name = 'reshare' } = choices;
  const epoch = before.epoch + 1;
  const isSuite2 = suiteOf(before.config) === 'wardkeep-2';
  const seats = successorMembers(before, epoch, leaving, joining);
  const generate = isSuite2 ? generateKemKeyPair : generateSealingKeyPair;
  const body = { recoverThreshold: threshold, approvalThreshold: threshold };
  const successor = verifySuccessorConfig(successorText(before, seats, epoch, { body }), before.membership);
  const keys = new Map(
    successor.guardians.map(({ index }) => [index, generate(seededRng(`${name} ${index}`))] as const),
  );
  const reshareKeys = new Map(
    [...keys].map(([index, { publicKey }]) => [index, encodeBase64url(publicKey) as SealingKeyText] as const),
  );
  const reshareId = encodeBase64url(sha256(utf8(name))) as StatementId;
  const batch: Batch = {
    reshareId,
    number: 1,
    successor,
    reshareKeys,
    backups: backups.map(({ known }) => known),
    pause: () => Promise.resolve(),
  };
  const heldBy = (index: number) =>
    new Map(backups.map(({ known, parcels }) => [known.manifest.id, parcels.get(index)!] as const));
  const deal = (index: number, held = heldBy(index)): Promise<Dealing> =>
    dealBatch(batch, { index, seed: SecretBytes.from(sha256(utf8(`seed of ${index}`))), held });
  const open = async (
    dealer: number,
    recipient: number,
    { root, content, parcels }: Dealing,
  ): Promise<SelectedDealing> => {
    const dealing = await verifyDealing(batch, dealer, root, structuredClone(content));
    const opened = await openDealing(batch, dealing, recipient, keys.get(recipient)!, parcels.get(recipient)!);
    return { dealing, opened };
  };
  /** What each new guardian holds of each backup, from the dealings of some old ones. */
  const prepare = async (dealers: readonly number[]): Promise<ReadonlyMap<number, readonly PreparedBackup[]>> => {
    const dealt = await Promise.all(dealers.map(async (dealer) => [dealer, await deal(dealer)] as const));
    const all = [...keys.keys()].map(async (index) => {
      const selected = await Promise.all(dealt.map(([dealer, dealing]) => open(dealer, index, dealing)));
      const prepared = batch.backups.map((known) => prepareBackup(batch, known, selected, index));
      return [index, (await Promise.all(prepared)) as PreparedBackup[]] as const;
    });
    return new Map(await Promise.all(all));
  };
  return { batch, successor, seats, keys, heldBy, deal, open, prepare };
}

export { federationOf, type Federation };
