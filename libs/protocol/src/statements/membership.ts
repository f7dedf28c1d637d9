/** Statement types of a federation's guardians, invites, terms and generations (docs/protocol/membership.md). */
import * as z from 'zod';
import { LIMITS } from '../limits.js';
import { defineStatement } from './define.js';
import {
  envelopeTextField,
  generationField,
  indexField,
  digestField,
  inviteIdField,
  lineField,
  nonceField,
  perGuardian,
  sealingKeyField,
  signingKeyField,
  statementIdField,
  timestampField,
  urlField,
} from './fields.js';

/** A node's self-signed name, contact details and public keys for one epoch. `federationId` is null. */
export const guardianCard = defineStatement(
  'guardian-card',
  'node',
  {
    /** The guardian's display name. */
    name: lineField(80),
    sealingKey: sealingKeyField,
    /** Key used only for the parcels of the reshare into this card's epoch. Absent in the first epoch. */
    reshareKey: sealingKeyField.optional(),
    /** How claimants contact the guardian for the identity check. */
    contact: lineField(200),
    /** The node's software version when it signed the card. To offer suite 2, then `+` and the digest of its X-Wing keys. */
    softwareVersion: lineField(40),
    protocolVersion: z.literal(1),
  },
  { founding: true },
);

/** The URLs and contact details of a signing key's holder. The newest applies. `federationId` is null. */
export const urlAnnouncement = defineStatement(
  'url-announcement',
  'node',
  {
    urls: z.array(urlField).min(1).max(4),
    /** Overrides the contact details on the card. */
    contact: lineField(200).optional(),
  },
  { founding: true },
);

/** Federation-wide policies, enforced by every guardian. */
export const federationPolicies = z.strictObject({
  /** Whether owners may enrol without an invite token. */
  openEnrolment: z.boolean(),
  /** Default delay of the recovery path, in seconds. Outside trials, less than seven days counts as seven days. */
  recoveryDelaySeconds: z
    .int()
    .min(0)
    .max(366 * 86_400),
  /** Default waiting period of the inheritance path, in seconds. */
  inheritanceWaitingSeconds: z
    .int()
    .min(0)
    .max(3660 * 86_400),
  /** Maximum payload of one backup, in bytes. */
  payloadBytes: z.int().min(1024).max(LIMITS.payloadBytes),
  /** Marks a trial federation, in which minimum waiting periods do not apply. Only a config can set it. */
  trial: z.literal(true).optional(),
});
export type FederationPolicies = z.infer<typeof federationPolicies>;
/**
 * The policies that terms can change. `trial` is excluded: a real federation never becomes a trial, nor the reverse.
 */
export const termsPolicies = federationPolicies.omit({ trial: true });

/** The shortest default waits outside a trial, in seconds. An owner can choose a shorter recovery (promise 2). */
const SHORTEST_WAITS = {
  recoveryDelaySeconds: LIMITS.recoveryDelaySeconds,
  inheritanceWaitingSeconds: LIMITS.shortestWaitingSeconds,
} as const;

/** The default waits that would not apply as written, because they are too short. */
export const listShortWaits = (policies: FederationPolicies): (keyof typeof SHORTEST_WAITS)[] =>
  (['recoveryDelaySeconds', 'inheritanceWaitingSeconds'] as const).filter(
    (wait) => policies.trial !== true && policies[wait] < SHORTEST_WAITS[wait],
  );

/** Signed policies as guardians enforce them. Stored configs and terms may have a wait that is too short. */
export const enforcedPolicies = (signed: FederationPolicies): FederationPolicies => ({
  ...signed,
  ...Object.fromEntries(listShortWaits(signed).map((wait) => [wait, SHORTEST_WAITS[wait]])),
});

/** The wait of heirs who need no phrase, in seconds; null unless it is longer than the default wait. */
export const findWaitWithoutPhrase = ({ trial, inheritanceWaitingSeconds }: FederationPolicies): number | null =>
  trial !== true && inheritanceWaitingSeconds < LIMITS.shortestQuorumWaitingSeconds
    ? LIMITS.shortestQuorumWaitingSeconds
    : null;

/**
 * The guardians, thresholds and policies of one epoch. Signed by all of its guardians and by at least q of the previous
 * config. In the founding config, `federationId` and `previous` are null, and its statement id becomes the federation
 * id.
 */
export const federationConfig = defineStatement(
  'federation-config',
  'guardian',
  {
    /** The federation's display name. */
    name: lineField(80),
    previous: statementIdField.nullable(),
    /** t: the number of shares that reconstruct a key. */
    recoverThreshold: z.int().min(1).max(50),
    /** q: the number of guardians that approve a claim. */
    approvalThreshold: z.int().min(1).max(50),
    policies: federationPolicies,
    guardians: perGuardian({ card: envelopeTextField }),
    /** Guardian keys of earlier epochs may have been stolen, so approvals from those epochs no longer count. */
    afterTheft: z.literal(true).optional(),
  },
  { founding: true },
);

/** A freshness proof: a guardian confirms, over a client's nonce, that a config is the current one. */
export const currency = defineStatement('currency', 'guardian', { nonce: nonceField, configId: statementIdField });

/** One guardian issues an invite, which all guardians honour. The token itself is only in the invite code. */
export const invite = defineStatement('invite', 'guardian', {
  inviteId: inviteIdField,
  /** Public key derived from the enrolment token. The owner signs with the private key (`signInviteUse`). */
  tokenKey: signingKeyField,
  /** Number of owner keys that may enrol with the invite. */
  uses: z.int().min(1).max(100_000),
  expiresAt: timestampField,
  /** Bytes that one owner key may store with this invite. */
  quotaBytes: z
    .int()
    .min(1024)
    .max(1024 * LIMITS.payloadBytes),
  /** SHA-256(lookupId ‖ nonce) of the only person whom it admits. The nonce derives from the token. Absent if it admits anyone. */
  identityDigest: digestField.optional(),
});

/** Revokes an invite. Any guardian may sign it. */
export const inviteRevocation = defineStatement('invite-revocation', 'guardian', { inviteId: inviteIdField });

/** A guardian irrevocably declares that the federation is winding down. It takes effect once q guardians have. */
export const windingDown = defineStatement('winding-down', 'guardian', { configId: statementIdField });

/** A guardian's vote for the app's home. It takes effect once q guardians of one epoch have signed the same. */
export const appHome = defineStatement('app-home', 'guardian', {
  configId: statementIdField,
  /** Within an epoch, the highest number that q guardians have signed is in force. */
  number: z.int().min(1).max(1_000_000),
  /** The address of the folder that holds the app, without a final slash. */
  url: urlField.refine((url) => !url.endsWith('/'), { error: 'must not end with a slash' }),
  /** Who runs that address, and so could read what is typed there. */
  holder: lineField(120),
});

/**
 * A guardian's vote for numbered terms: an amendment of the federation's name and policies without a reshare. It takes
 * effect once q guardians have signed identical terms.
 */
export const federationTerms = defineStatement('federation-terms', 'guardian', {
  configId: statementIdField,
  /** Must be higher than the number of the terms in force. */
  number: z.int().min(1).max(1_000_000),
  /** The federation's new display name. */
  name: lineField(80),
  policies: termsPolicies,
});

/**
 * A restored node asks to act as its guardian's next generation, with a fresh key. Signed by any key that the guardian
 * has had in the epoch.
 */
export const instanceClaim = defineStatement('instance-claim', 'guardian', {
  next: generationField.min(2),
  nextKey: signingKeyField,
  /**
   * The operator attests that the former machine is destroyed (attended restore). Fewer acknowledgements are then
   * needed, for a federation that has lost too many guardians.
   */
  formerDestroyed: z.literal(true).optional(),
});

/** Another guardian acknowledges an instance claim, and from then on rejects new statements by lower generations. */
export const instanceAcknowledgement = defineStatement('instance-acknowledgement', 'guardian', {
  claimId: statementIdField,
  guardianIndex: indexField,
  next: generationField.min(2),
  nextKey: signingKeyField,
});
