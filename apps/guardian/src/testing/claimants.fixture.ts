// Who recovers in tests of recovery, from which federations, and the bytes that they bring.
import {
  combineParts,
  decodeBase64url,
  encodeBase64url,
  evaluateWhole,
  kemKeyPairFromSeed,
  SecretBytes,
  sha256,
  signingKeyPairFromSeed,
  systemRng,
  utf8,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  type BackupOrigin,
  buildClaim,
  buildKemOffer,
  buildReleaseRequest,
  type BuiltClaim,
  derivePathKeys,
  EMPTY_PLAN,
  type InheritancePolicy,
  lookupId,
  normalizeIdentity,
  normalizeMemorable,
  OPERATOR_ROLES,
  parseLookupId,
  type Plan,
  sealBackup,
  type SealedBackup,
  stretchMemorable,
} from '@wardkeep/protocol/internal';
import {
  buildFederation,
  movedFederation,
  openParcels,
  originOf,
  seededRng,
  type FederationChoices,
  type TestFederation,
} from '@wardkeep/testing';
import type { OperatorCaller } from '../platform/http/index.js';
import { problem } from '../platform/problem/index.js';
import { builtOnce } from './built-once.js';

export const IDENTITY = { surname: 'Löwe', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
export const OPERATOR: OperatorCaller = { kind: 'operator', name: 'olga', role: 'admin', via: 'admin' };
/** The delay of the federation, ms. */
export const DELAY = 60_000;
export const START = Date.UTC(2031, 0, 1);

const digestOf = (text: string): Uint8Array => sha256(utf8(text));
export const keyOf = (name: string): SigningKey => signingKeyPairFromSeed(digestOf(`key ${name}`));
export const textOf = (key: SigningKey): string => encodeBase64url(key.publicKey);

/** Only a trial lets a recovery wait as little as {@link DELAY}. */
const CHOICES: FederationChoices = {
  policies: {
    trial: true,
    openEnrolment: true,
    recoveryDelaySeconds: DELAY / 1000,
    inheritanceWaitingSeconds: 7 * 86_400,
    payloadBytes: 65_536,
  },
};
export const foundingEpoch = builtOnce(() => buildFederation(CHOICES));
/** The epochs on which suites run. */
export const EPOCHS: readonly (readonly [name: string, build: () => TestFederation])[] = [
  ['epoch 1', foundingEpoch],
  ['epoch 2', builtOnce(() => movedFederation(foundingEpoch()))],
];

/** In these tests a token is the name of its operator's role. */
export async function operatorOf(token: string): Promise<OperatorCaller> {
  const role = OPERATOR_ROLES.find((each) => each === token);
  if (role === undefined) throw problem('UNAUTHENTICATED', 'no such login');
  return { ...OPERATOR, role };
}

/** What a version of a backup says. */
export interface VersionChoices {
  readonly number?: number;
  readonly backupVersion?: number;
  /** Under which the backup is found instead of {@link IDENTITY}. */
  readonly lookup?: string | typeof IDENTITY;
  /** Of the backup's first owner; the owner's own when left out. */
  readonly origin?: BackupOrigin;
  /** What is asked of heirs, who then have a path of their own. */
  readonly heirs?: InheritancePolicy;
  /** Leaves out the recovery path. */
  readonly isWill?: boolean;
  readonly unlock?: 'phrase' | 'quorum';
  /** Marks the recovery path as locked by a name. Its words stay the same, which no node can tell. */
  readonly isByName?: boolean;
  /** What the owner tells guardians beside a contact. */
  readonly plan?: Partial<Plan>;
}

const sealedOnce = new Map<string, Promise<SealedBackup>>();
const openedOnce = new Map<string, Promise<BuiltClaim>>();

/** A backup of an owner who is known by name: the same bytes for the same choices. */
export async function sealFor(
  { config, membership }: TestFederation,
  owner: string,
  policy: object | undefined,
  {
    number = 1,
    backupVersion = 1,
    lookup = IDENTITY,
    origin = originOf(keyOf(owner)),
    heirs,
    isWill = false,
    unlock = 'phrase',
    isByName = false,
    plan = {},
  }: VersionChoices,
): Promise<SealedBackup> {
  const name =
    JSON.stringify([config.id, owner, policy, number, backupVersion, lookup, origin, heirs, unlock, plan]) +
    (isWill ? 'will' : '') +
    (isByName ? 'name' : '');
  const found =
    typeof lookup === 'string'
      ? parseLookupId(digestOf(lookup))
      : await lookupId(normalizeIdentity(lookup, START).canonical, decodeBase64url(config.federationId));
  const sealing =
    sealedOnce.get(name) ??
    sealBackup(
      {
        membership,
        ownerKey: keyOf(owner),
        origin,
        backupVersion,
        lookupId: found,
        paths: {
          ...(isWill
            ? {}
            : { recovery: { unlock: isByName ? 'name' : 'memorable', memorable: normalizeMemorable('memorable') } }),
          ...(heirs === undefined ? {} : { inheritance: { unlock, memorable: normalizeMemorable('for heirs') } }),
        },
        secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(`seed of ${owner}`)) }],
        policy: {
          number,
          paths: {
            ...(policy === undefined ? {} : { recovery: policy }),
            ...(heirs === undefined ? {} : { inheritance: heirs }),
          },
          plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, contact: `${owner} at the harbour` }, ...plan },
        },
        issuedAt: START,
      },
      seededRng(name),
    );
  sealedOnce.set(name, sealing);
  return sealing;
}

/** A claim: the same bytes for the same time and identity. */
export function claimOf({ config }: TestFederation, identity: typeof IDENTITY, now: number): Promise<BuiltClaim> {
  const name = JSON.stringify([config.id, identity, now]);
  const made = openedOnce.get(name) ?? buildClaim({ config, identity, contact: '+41 44 555 01 01', now }, systemRng);
  openedOnce.set(name, made);
  return made;
}

/** The key to which the shares of every {@link releaseRequestOf} are sealed. */
export const releaseKemKey = () => kemKeyPairFromSeed(digestOf('release'));

/** A release request as a client makes it in suite 2, with the X-Wing key that it binds. */
export function releaseRequestOf(...[wanted, ...rest]: Parameters<typeof buildReleaseRequest>) {
  const kem = buildKemOffer(releaseKemKey(), systemRng);
  return { ...buildReleaseRequest({ ...wanted, kem }, ...rest), kem };
}

/** The claim key that the memorable information gives, out of the parcels of all guardians. */
export async function claimKeyOf(federation: TestFederation, sealed: SealedBackup): Promise<SigningKey> {
  const { parcels } = await openParcels(federation, sealed);
  const parts = [...parcels].map(([index, { paths }]) => ({ index, part: paths.get('recovery')!.oprfPart }));
  const { salt: saltText } = sealed.manifest.body.header.paths.recovery!;
  const salt = decodeBase64url(saltText);
  const stretched = await stretchMemorable(normalizeMemorable('memorable'), salt);
  const needed = parts.slice(0, federation.config.size.recoverThreshold);
  const rwd = evaluateWhole(combineParts(needed), stretched.input.reveal());
  return derivePathKeys(stretched, rwd, salt, 'recovery').claimKey;
}

/** Code of what an action is refused with, or `ok`. */
export async function codeOf(action: () => unknown): Promise<string> {
  try {
    await action();
    return 'ok';
  } catch (error) {
    return (error as { code?: string }).code ?? String(error);
  }
}
