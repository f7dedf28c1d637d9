/**
 * Keeps the bundle's plan key between a recovery and the renewal. Until then the plan is encrypted for the former owner key.
 *
 * Earlier releases reject a device state with new members, so the key is stored among the backup's `words`: as the content key of a
 * policy with an empty plan, which is never sent.
 */
import { signingKeyPairFromSeed, type Rng, type SecretBytes } from '@wardkeep/crypto/internal';
import {
  buildPolicy,
  deriveContentKey,
  EMPTY_PLAN,
  openOwnContentKey,
  parseEnvelope,
  planKeyOf,
  type Body,
  type Membership,
} from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../core/index.js';
import type { DeviceOwnerKey } from './owner-key.js';

interface KeyToRecord {
  readonly membership: Membership;
  /** The current policy, whose number and paths the record repeats. */
  readonly policy: Body<'policy'>;
  readonly bundlePlanKey: SecretBytes;
  /** Seed of the new owner key. */
  readonly seed: SecretBytes;
  readonly issuedAt: number;
}

/** @returns the entry for `words` */
export async function buildKeyRecord({ policy, bundlePlanKey, seed, ...rest }: KeyToRecord, rng: Rng): Promise<string> {
  const { backupId, number, paths } = policy;
  const ownerKey = signingKeyPairFromSeed(seed.reveal());
  const input = { ...rest, ownerKey, backupId, policy: { number, paths, plan: EMPTY_PLAN }, contentKey: bundlePlanKey };
  return (await buildPolicy(input, rng)).policy.text;
}

/** True for the entries of `words` that store this key or a staged policy. The key comes first. */
export const isPolicyRecord = (text: string): boolean => parseEnvelope(text).body.type === 'policy';

type WithRecord = Pick<StoredBackup, 'backupId' | 'words'>;

/** @returns the bundle's plan key, which the caller wipes; null unless the backup was recovered here and not renewed since */
export async function findBundlePlanKey(
  { backupId, words = [] }: WithRecord,
  { key }: DeviceOwnerKey,
): Promise<SecretBytes | null> {
  const record = words.map((text) => parseEnvelope(text).body).find((body) => body.type === 'policy');
  if (record === undefined) return null;
  const planKey = planKeyOf(key, backupId);
  return openOwnContentKey(record, planKey).finally(() => planKey.wipe());
}

/** @returns a content key that the next recovery can derive, which the caller wipes; undefined if a random one will do */
export async function findContentKey(
  stored: WithRecord & Pick<StoredBackup, 'ownerKey'>,
  owner: DeviceOwnerKey,
  number: number,
): Promise<SecretBytes | undefined> {
  const bundlePlanKey = await findBundlePlanKey(stored, owner);
  if (bundlePlanKey === null) return undefined;
  const contentKey = deriveContentKey(bundlePlanKey, { ...stored, number });
  bundlePlanKey.wipe();
  return contentKey;
}
