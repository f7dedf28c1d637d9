// Owners and claimants of the load, and the requests that they send.
import {
  blind,
  decodeBase64url,
  encodeBase64url,
  generateKemKeyPair,
  sha256,
  systemRng,
  utf8,
} from '@wardkeep/crypto/internal';
import * as protocol from '@wardkeep/protocol/internal';
import { waitFor } from '../../e2e/harness/index.js';
import { commitOf, type SyntheticBackup, makeBackup, signerOf } from '../solo/synthetic-backup.js';
import type { SimulatedGuardian } from '../solo/simulated-guardian.js';
import { NODE_INDEX } from '../solo/solo-federation.js';
import { prepare, type Prepared, type Sender } from './sender.js';

const ROUTES = protocol.PUBLIC_API;
const PUSH_PATH = '/peer/v1/push';
/** Pushes sent at the same time, so that the node commits their statements in groups. */
const PUSHES = 16;

/** A federation, and the keys of the loaded node's peers. */
export interface Signers {
  readonly config: protocol.SealedConfig;
  readonly peers: readonly Pick<SimulatedGuardian, 'index' | 'signing'>[];
}

export interface Owner {
  readonly identity: protocol.IdentityInput;
  readonly backup: SyntheticBackup;
}

export interface Claimant {
  readonly owner: Owner;
  readonly claim: protocol.BuiltClaim;
}

export const newNonce = (): string => encodeBase64url(systemRng.bytes(32));

/** A claimant's X-Wing key, and the nonce that binds it to a request. */
export function newOffer() {
  const kem = protocol.buildKemOffer(generateKemKeyPair(systemRng), systemRng);
  return { kem, nonce: protocol.requestNonce(kem, systemRng) };
}

/** Makes an owner with a new identity, or the next version of an owner's backup. */
export async function makeOwner({ config }: Pick<Signers, 'config'>, earlier?: Owner): Promise<Owner> {
  const surname = Array.from(systemRng.bytes(12), (byte) => String.fromCodePoint(97 + (byte % 26))).join('');
  const identity = earlier?.identity ?? { surname, givenNames: 'Anna', dateOfBirth: '1984-02-29' };
  const { canonical } = protocol.normalizeIdentity(identity, Date.now());
  const lookupId = await protocol.lookupId(canonical, decodeBase64url(config.federationId));
  return { identity, backup: await makeBackup(config, lookupId, earlier?.backup) };
}

/** Stage and commit. */
export async function enrolmentOf({ config, peers }: Signers, { backup }: Owner): Promise<Prepared[]> {
  const { manifest, epochPart, policy, payload, parcels } = backup;
  const { federationId, epoch } = config;
  const recipient = protocol.recipientKeyOf(config.guardians.find(({ index }) => index === NODE_INDEX)!);
  const context = { federationId, epoch, sender: manifest.body.header.ownerKey, recipient, subject: manifest.id };
  const parcel = await protocol.sealParcel(context, parcels.get(NODE_INDEX)!);
  const statements = { manifest: manifest.text, epochPart: epochPart.text, policy: policy.text };
  return [
    prepare(ROUTES.stage.path, { ...statements, policyParcels: [], parcel, payload }),
    prepare(ROUTES.commit.path, { commit: commitOf(config, backup, peers).text, absentParcels: [] }),
  ];
}

export function checkUpOf({ config }: Signers, { backup }: Owner, nonce = newNonce()): Prepared {
  const sign = signerOf(config, backup.ownerKey, 'owner');
  return prepare(ROUTES.checkUp.path, {
    request: sign('check-up-request', { guardianIndex: NODE_INDEX, nonce }).text,
    withSuite2: true,
  });
}

/** Submits an owner's statement about the backup. */
export function ownerStatementOf(
  { config }: Signers,
  { backup }: Owner,
  type: 'veto' | 'check-in',
  fields: object,
): Prepared {
  const { backupId } = backup.manifest.body.header;
  const { text } = signerOf(config, backup.ownerKey, 'owner')(type, { backupId, ...fields });
  return prepare(ROUTES.carry.path, { statements: [text] });
}

export interface Submitted {
  readonly results: readonly { readonly accepted: boolean; readonly code?: string }[];
}

/** @throws Error unless the node accepted every statement of a submission or push */
export function requireAccepted({ results }: Submitted): void {
  const rejected = results.find(({ accepted }) => !accepted);
  if (rejected !== undefined) throw new Error(`statement was rejected: ${String(rejected.code)}`);
}

export function queryOf({ config }: Signers, { claim }: Claimant): Prepared {
  const sign = signerOf(config, claim.session.signing, 'claimant');
  const { kem, nonce } = newOffer();
  const query = sign('claim-query', { claimId: claim.claim.id, nonce }).text;
  return prepare(ROUTES.queryClaim.path, { query, kem });
}

/** The bodies of a recovery's three requests. The tickets are those of a quorum of the peers. */
export function recoveryOf({ config, peers }: Signers, { owner: { backup }, claim }: Claimant) {
  const { alpha } = blind(utf8(newNonce()), systemRng);
  const about = { claimId: claim.claim.id, manifestId: backup.manifest.id, path: 'recovery', attempt: 1 };
  const attempt = { ...about, configId: config.id, alphaDigest: protocol.alphaDigestOf(alpha) };
  const sign = signerOf(config, claim.session.signing, 'claimant');
  const request = sign('attempt-request', attempt).text;
  const tickets = peers
    .slice(0, config.size.approvalThreshold)
    .map(({ index, signing }) => signerOf(config, signing, 'guardian', index)('ticket', attempt).text);
  const { kem, nonce } = newOffer();
  const { body } = sign<'release-request'>('release-request', {
    ...about,
    guardianIndex: NODE_INDEX,
    nonce,
  });
  const release = protocol.signStatement<'release-request'>(body, claim.session.signing, backup.claimKey).text;
  return {
    ticket: { request },
    evaluate: { request, alpha: encodeBase64url(alpha), tickets },
    release: { request: release, withPayload: true, kem },
  };
}
export type RecoveryBodies = ReturnType<typeof recoveryOf>;

export const recoveryRequests = (bodies: RecoveryBodies): Prepared[] =>
  (['ticket', 'evaluate', 'release'] as const).map((step) => prepare(ROUTES[step].path, bodies[step]));

/**
 * Opens an approved claim for each owner, and waits until the node has matched them with their backups. A peer delivers
 * them, because a node takes few claims a minute from clients.
 */
export async function openClaims(solo: Signers, sender: Sender, owners: readonly Owner[]): Promise<Claimant[]> {
  const { config, peers } = solo;
  const peer = peers[Math.floor(Math.random() * peers.length)]!;
  const open = async (owner: Owner): Promise<Claimant> => {
    const input = { config, identity: owner.identity, contact: '', now: Date.now() };
    const claim = await protocol.buildClaim(input, systemRng);
    const vote = { claimId: claim.claim.id, configId: config.id, decision: 'approve', method: 'in-person' };
    const votes = peers.slice(0, config.size.approvalThreshold).map(({ index, signing }) => ({
      text: signerOf(config, signing, 'guardian', index)('vote', { ...vote, documents: ['passport'] }).text,
    }));
    const statements = [{ text: claim.claim.text, parcels: claim.parcels }, ...votes];
    requireAccepted(await sender.call(pushOf(solo, peer, statements)));
    return { owner, claim };
  };
  const claimants: Claimant[] = [];
  const next = owners.slice(0, -1).values();
  const pushing = async (): Promise<void> => {
    for (const owner of next) claimants.push(await open(owner));
  };
  await Promise.all(Array.from({ length: PUSHES }, pushing));
  // The node checks one peer's claims in order, so the last one shows that all are done.
  const last = await open(owners.at(-1)!);
  await waitFor('the node to match the claims', async () => {
    const { backups } = await sender.call<protocol.ClaimQueryResponse>(queryOf(solo, last));
    return backups.length > 0;
  });
  return [...claimants, last];
}

function pushOf({ config }: Signers, peer: Signers['peers'][number], statements: readonly object[]): Prepared {
  const push = prepare(PUSH_PATH, { statements });
  const recipientKey = config.guardians.find(({ index }) => index === NODE_INDEX)!.signingKey;
  const [timestamp, nonce] = [Date.now(), encodeBase64url(systemRng.bytes(16))];
  const bodyDigest = encodeBase64url(sha256(push.bytes));
  const text = protocol.peerSigningText({
    method: 'POST',
    path: PUSH_PATH,
    recipientKey,
    bodyDigest,
    timestamp,
    nonce,
  });
  const signature = encodeBase64url(peer.signing.sign(utf8(text)));
  const header = [protocol.PROTOCOL_VERSION, peer.index, timestamp, nonce, bodyDigest, signature].join('.');
  return { ...push, headers: { ...push.headers, [protocol.PEER_HEADER]: header } };
}
