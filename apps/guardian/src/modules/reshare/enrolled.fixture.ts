// A backup on running nodes, brought to each as an owner's device does.
import {
  decodeBase64url,
  encodeBase64url,
  generateSigningKeyPair,
  SecretBytes,
  type SigningKey,
  systemRng,
  utf8,
} from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  lookupId,
  newOrigin,
  normalizeIdentity,
  normalizeMemorable,
  type SealedBackup,
  sealBackup,
  signCommit,
  type SigningKeyText,
  verifyReceipt,
} from '@wardkeep/protocol/internal';
import { heldPayload } from '../../testing/held-payload.js';
import type { FederationNode } from '../../testing/test-federation.js';
import { CommitService } from '../backups/enrolment/commit.service.js';
import { StagingService } from '../backups/enrolment/staging.service.js';
import { FederationService } from '../membership/federation.service.js';

const IDENTITY = { surname: 'Löwe', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };

/** What is special about a version. */
interface VersionChoices {
  /** Of the same owner and backup as this one. */
  readonly after?: Enrolled;
  /** False for a device that goes away before it can say so. */
  readonly isCommitted?: boolean;
  /** The owner's address for notifications. */
  readonly mail?: string;
  readonly isWill?: boolean;
  /** Locks it by her name, with this phone number. */
  readonly byNameWith?: string;
  readonly identity?: typeof IDENTITY;
}

/** A version with the key that signs what its owner says later. */
export interface Enrolled extends SealedBackup {
  readonly ownerKey: SigningKey;
  readonly commit: string;
  /** Carries the owner's commit to a guardian. */
  commitOn(node: FederationNode): Promise<void>;
}

/** Enrols a secret with these guardians. */
export async function enrolOn(
  nodes: readonly FederationNode[],
  { after, isCommitted = true, mail, isWill = false, byNameWith, identity = IDENTITY }: VersionChoices = {},
): Promise<Enrolled> {
  const [first] = nodes as [FederationNode];
  const membership = await first.get(FederationService).current();
  const { current: config } = membership;
  const now = Date.now();
  const ownerKey = after?.ownerKey ?? generateSigningKeyPair(systemRng);
  const former = after?.manifest.body.header;
  const number = (former?.backupVersion ?? 0) + 1;
  const { canonical } = normalizeIdentity(identity, now);
  const sealed = await sealBackup(
    {
      membership,
      ownerKey,
      origin: former?.origin ?? newOrigin(encodeBase64url(ownerKey.publicKey) as SigningKeyText, systemRng),
      backupVersion: number,
      lookupId: await lookupId(canonical, decodeBase64url(config.federationId)),
      paths: isWill
        ? { inheritance: { unlock: 'phrase', memorable: normalizeMemorable('for heirs') } }
        : {
            recovery:
              byNameWith === undefined
                ? { unlock: 'memorable', memorable: normalizeMemorable('the blue boat at Arosa') }
                : { unlock: 'name', memorable: normalizeMemorable(canonical) },
          },
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8('legal winner')) }],
      policy: {
        number,
        paths: isWill ? { inheritance: DEFAULT_INHERITANCE } : { recovery: {} },
        ...((mail ?? byNameWith) !== undefined && {
          plan: { ...EMPTY_PLAN, owner: { contact: byNameWith ?? '', mail: mail ?? null, language: 'en' } },
        }),
      },
      issuedAt: now,
    },
    systemRng,
  );
  const { backupId, backupVersion } = sealed.manifest.body.header;
  const version = { backupId, backupVersion, manifestId: sealed.manifest.id, epochPartId: sealed.epochPart.id };
  const receipts: string[] = [];
  for (const node of nodes) {
    const head = {
      manifest: sealed.manifest.text,
      epochPart: sealed.epochPart.text,
      policy: sealed.policy.text,
      policyParcels: [...sealed.policyParcels],
      parcel: sealed.parcels.get(node.get(FederationService).self(membership).index) ?? '',
    };
    receipts.push(await node.get(StagingService).stage(head, heldPayload(sealed.payload)));
  }
  const verified = receipts.map((text) => verifyReceipt(text, membership, version));
  const { text: commit } = signCommit(version, verified, sealed.parcels, { config, ownerKey, issuedAt: now });
  const commitOn = (node: FederationNode): Promise<void> =>
    node.get(CommitService).commit({ commit, absentParcels: [] });
  if (isCommitted) for (const node of nodes) await commitOn(node);
  return { ...sealed, ownerKey, commit, commitOn };
}
