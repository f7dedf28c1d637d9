import { openFederation, type ClientContext } from '@wardkeep/client/internal';
import {
  encodeBase64url,
  generateSigningKeyPair,
  SecretBytes,
  systemRng,
  utf8,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  backupIdOf,
  newOrigin,
  normalizeMemorable,
  openParcel,
  parseLookupId,
  PUBLIC_API,
  sealBackup,
  sealParcel,
  signStatement,
  type BackupOrigin,
  type LookupId,
  type SealedBackup,
  type SigningKeyText,
  type StageRequest,
} from '@wardkeep/protocol/internal';
import { contentOf } from '../support/enrolling/index.js';
import { type FederationUnderAttack, CORRUPT } from './federation-under-attack.js';
import { Outsider } from './outsider.js';

/** What is special about a backup that an attacker makes. */
export interface PlantedBackupOptions {
  readonly key?: SigningKey;
  /** Of the backup's first owner; the attacker's own when left out. */
  readonly origin?: BackupOrigin;
  /** Under whose name it is found; nobody's when left out. */
  readonly lookupId?: LookupId;
}

/** Seals a sound backup with a program of the attacker's own. */
export async function sealAs(device: ClientContext, planting: PlantedBackupOptions = {}): Promise<SealedBackup> {
  const { membership } = await openFederation(device);
  const { key: ownerKey = generateSigningKeyPair(systemRng), lookupId = parseLookupId(systemRng.bytes(32)) } = planting;
  const { origin = newOrigin(encodeBase64url(ownerKey.publicKey) as SigningKeyText, systemRng) } = planting;
  return sealBackup(
    {
      membership,
      ownerKey,
      origin,
      backupVersion: 1,
      lookupId,
      paths: { recovery: { unlock: 'memorable', memorable: normalizeMemorable('of the thief') } },
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('seed of the thief')) }],
      policy: { number: 1, paths: {} },
      issuedAt: Date.now(),
    },
    systemRng,
  );
}

/**
 * Makes a further backup under the same name out of one that is sealed, for the corrupt guardian's node only. It opens with nothing,
 * which nobody can see, and costs no Argon2id.
 */
export async function copyOf(
  siege: FederationUnderAttack,
  sealed: SealedBackup,
  key: SigningKey,
): Promise<SealedBackup> {
  const { config, corrupt } = siege;
  const sender = encodeBase64url(key.publicKey) as SigningKeyText;
  const { federationId, epoch } = config;
  const context = { federationId, epoch, sender, recipient: encodeBase64url(corrupt.sealing.publicKey) };
  const held = sealed.parcels.get(CORRUPT) ?? '';
  const parcel = await openParcel({ ...context, subject: sealed.manifest.id }, corrupt.sealing, held);
  const origin = newOrigin(sender, systemRng);
  const backupId = backupIdOf(origin);
  const { body } = sealed.manifest;
  const manifest = signStatement<'manifest'>({ ...body, header: { ...body.header, origin, backupId } }, key);
  return {
    manifest,
    epochPart: signStatement<'epoch-part'>({ ...sealed.epochPart.body, manifestId: manifest.id }, key),
    policy: signStatement<'policy'>({ ...sealed.policy.body, backupId }, key),
    policyParcels: sealed.policyParcels,
    parcels: new Map([[CORRUPT, await sealParcel({ ...context, subject: manifest.id }, parcel)]]),
    payload: sealed.payload,
  };
}

/** What is sent to one guardian to have it stored. */
export function stageRequestOf(sealed: SealedBackup, index: number): StageRequest {
  const { manifest, epochPart, policy, policyParcels, parcels, payload } = sealed;
  const texts = { manifest: manifest.text, epochPart: epochPart.text, policy: policy.text };
  return { ...texts, policyParcels: [...policyParcels], parcel: parcels.get(index) ?? '', payload };
}

/** @returns `ok`, or the code of the refusal */
export async function stageOn(siege: FederationUnderAttack, index: number, sealed: SealedBackup): Promise<string> {
  const request = contentOf(stageRequestOf(sealed, index));
  const { code } = await new Outsider('203.0.113.77').send(siege.urlOf(index, PUBLIC_API.stage.path), request);
  return typeof code === 'string' ? code : 'ok';
}
