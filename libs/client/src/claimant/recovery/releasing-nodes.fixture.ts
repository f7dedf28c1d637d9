/** Guardians that have approved a claim and count, evaluate and release as real ones do, in memory, and move with what they hold. */
import {
  commitmentAt,
  decodeBase64url,
  encodeBase64url,
  evaluate,
  generateSigningKeyPair,
  parsePoint,
  SecretBytes,
  systemRng,
  utf8,
} from '@wardkeep/crypto/internal';
import {
  attemptFieldsOf,
  decideTicket,
  lookupId,
  newOrigin,
  normalizeIdentity,
  normalizeMemorable,
  parseEnvelopeOf,
  sealBackup,
  DEFAULT_INHERITANCE,
  type BackupToSeal,
  sealedDigest,
  sealReleasedParts,
  signStatement,
  verifyEpochPart,
  verifyKemOffer,
  verifyManifest,
  verifyTickets,
  type AttemptCounter,
  type AttemptFields,
  type KemOffer,
  type SealedBackup,
  type SigningKeyText,
  type StatementId,
} from '@wardkeep/protocol/internal';
import {
  guardianAt,
  honestNodes,
  moveOf,
  openParcels,
  problem,
  reshare,
  scriptedTransport,
  signAsGuardian,
  type EpochChoices,
  type HeldBackup,
  type NodeScript,
  type ScriptedTransport,
  type TestFederation,
} from '@wardkeep/testing';

export const IDENTITY = { surname: 'Löwe', givenNames: 'Ada Maria', dateOfBirth: '1984-02-29' };
export const MEMORABLE = 'the blue boat at Arosa';
export const SECRET = 'legal winner thank year wave sausage worth useful legal winner thank yellow';

/** What one played guardian counts and was asked. */
interface PlayedGuardian {
  counter: AttemptCounter;
  /** Its own ticket on the last number. */
  ticket: string | null;
  evaluations: number;
  releases: number;
  readonly carried: string[];
}

/** The guardians of a federation, in whichever epoch it is. */
export interface ReleasingNodes {
  readonly transport: ScriptedTransport;
  /** Those that stay keep what they count. */
  readonly guardians: ReadonlyMap<number, PlayedGuardian>;
  readonly backup: SealedBackup;
  federation: TestFederation;
  /** Lets one of them answer a route otherwise; `honest` is what it would have answered. */
  corrupt(index: number, route: keyof NodeScript, lie: (honest: () => unknown, body: never) => unknown): void;
  /** Leads them into the next epoch; lies are over then. Returns what they hold there. */
  move(choices?: EpochChoices): Promise<HeldBackup>;
}

/** @param replaced - the version before it; it is the first when left out */
export async function sealFor(
  federation: TestFederation,
  memorable = MEMORABLE,
  ownerKey = generateSigningKeyPair(systemRng),
  replaced?: SealedBackup,
  inheritance?: BackupToSeal['paths']['inheritance'],
): Promise<SealedBackup> {
  const { config, membership } = federation;
  const { canonical } = normalizeIdentity(IDENTITY, federation.now);
  const { origin = newOrigin(encodeBase64url(ownerKey.publicKey) as SigningKeyText, systemRng), backupVersion = 0 } =
    replaced?.manifest.body.header ?? {};
  return sealBackup(
    {
      membership,
      ownerKey,
      origin,
      backupVersion: backupVersion + 1,
      lookupId: await lookupId(canonical, decodeBase64url(config.federationId)),
      paths: {
        recovery: { unlock: 'memorable', memorable: normalizeMemorable(memorable) },
        ...(inheritance && { inheritance }),
      },
      secrets: [{ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SECRET)) }],
      policy: {
        number: backupVersion + 1,
        paths: { recovery: {}, ...(inheritance && { inheritance: DEFAULT_INHERITANCE }) },
      },
      issuedAt: federation.now,
    },
    systemRng,
  );
}

/** A backup whose owner key has signed another manifest than the one that the memorable information vouches for. */
export async function sealWithMismatchedManifest(
  federation: TestFederation,
): Promise<{ altered: SealedBackup; held: HeldBackup }> {
  const key = generateSigningKeyPair(systemRng);
  const made = await sealFor(federation, MEMORABLE, key);
  const macs = { recovery: encodeBase64url(new Uint8Array(32)) };
  const manifest = signStatement<'manifest'>({ ...made.manifest.body, macs }, key);
  const epochPart = signStatement<'epoch-part'>({ ...made.epochPart.body, manifestId: manifest.id }, key);
  const held = await openParcels(federation, made);
  return {
    altered: { ...made, manifest, epochPart },
    held: { ...held, manifest: verifyManifest(manifest.text, held.manifest.body), epochPart: epochPart.text },
  };
}

/** What all epochs of the nodes have in common. */
interface Scene {
  readonly backup: SealedBackup;
  /** Whose guardians have approved every claim. */
  readonly approving: TestFederation;
  readonly guardians: Map<number, PlayedGuardian>;
  readonly claims: Map<string, { readonly sealingKey: string }>;
}

/**
 * @param federation - whose guardians are played
 * @param backup - what they hold
 * @param held - their parts of it, when the backup's statements were altered afterwards
 */
export async function releasingNodes(
  federation: TestFederation,
  backup: SealedBackup,
  held?: HeldBackup,
): Promise<ReleasingNodes> {
  const scene: Scene = { backup, approving: federation, guardians: new Map(), claims: new Map() };
  const transport = scriptedTransport();
  let holding = held ?? (await openParcels(federation, backup));
  const play = (target: TestFederation): void => {
    transport.nodes.clear();
    for (const { index } of target.guardians) {
      const counter = { last: 0, lastAttempt: null, limit: 10, successes: 0, elsewhere: 0 };
      const fresh = { counter, ticket: null, evaluations: 0, releases: 0, carried: [] };
      scene.guardians.set(index, scene.guardians.get(index) ?? fresh);
    }
    for (const [url, script] of honestNodes(target, (index) => scriptOf(scene, target, holding, index)))
      transport.nodes.set(url, script);
  };
  play(federation);
  const nodes: ReleasingNodes = {
    transport,
    guardians: scene.guardians,
    backup,
    federation,
    corrupt(index, route, lie) {
      const { url } = guardianAt(nodes.federation, index);
      const script = transport.nodes.get(url)!;
      const honest = script[route] ?? (() => problem(404, 'NOT_PLAYED'));
      transport.nodes.set(url, {
        ...script,
        [route]: (body: never, request: never) => lie(() => honest(body, request), body),
      });
    },
    async move(choices = moveOf(nodes.federation)) {
      const after = await reshare(nodes.federation, [holding], choices);
      [holding] = after.backups as [HeldBackup];
      nodes.federation = after.federation;
      play(after.federation);
      return holding;
    },
  };
  return nodes;
}

function scriptOf(scene: Scene, federation: TestFederation, held: HeldBackup, index: number): NodeScript {
  const { backup, approving, claims } = scene;
  const { membership, config } = federation;
  const played = scene.guardians.get(index)!;
  const heldPath = backup.manifest.body.header.paths.recovery === undefined ? 'inheritance' : 'recovery';
  const parts = held.parcels.get(index)!.paths.get(heldPath)!;
  const attemptOf = (request: string): AttemptFields => {
    const { body } = parseEnvelopeOf(request, 'attempt-request');
    membership.requireCurrent(body.configId);
    return attemptFieldsOf(body);
  };
  return {
    openClaim: ({ claim }: { claim: string }) => {
      const { id, body } = parseEnvelopeOf(claim, 'claim');
      membership.requireCurrent(body.configId);
      claims.set(id, { sealingKey: body.sealingKey });
      return { claimId: id, status: 'open' };
    },
    queryClaim: ({ query }: { query: string }) => {
      const { claimId } = parseEnvelopeOf(query, 'claim-query').body;
      const approvers = approving.guardians.slice(0, approving.config.size.approvalThreshold);
      return {
        status: 'approved',
        openedAt: federation.now,
        expiresAt: federation.now + 1e9,
        approvalsNeeded: approvers.length,
        votes: approvers.map((approver) => approvalOf(approving, approver.index, claimId)),
        epoch: config.epoch,
        vouches: [],
        admissions: [],
        evidence: [],
        delayEndsAt: 1,
        isListed: true,
        backups: [
          {
            manifest: backup.manifest.text,
            epochPart: held.epochPart,
            policy: backup.policy.text,
            status: 'releasable',
            approvalsNeeded: approvers.length,
            releasableAt: federation.now,
            committedAt: federation.now,
            lastAttempt: played.counter.last,
            limit: played.counter.limit,
          },
        ],
      };
    },
    ticket: ({ request }: { request: string }) => ticketOf(federation, index, played, attemptOf(request)),
    evaluate: ({ request, alpha, tickets }: { request: string; alpha: string; tickets: string[] }) => {
      const fields = attemptOf(request);
      verifyTickets(tickets, { membership, attempt: fields });
      const commitments = verifyEpochPart(held.epochPart, held.manifest, membership).paths.get(heldPath)!;
      const point = parsePoint(decodeBase64url(alpha));
      const { beta, proof } = evaluate(parts.oprfPart, commitmentAt(commitments.oprf, index), point, systemRng);
      played.evaluations++;
      const result = { ...fields, beta: encodeBase64url(beta), proof: encodeBase64url(proof) };
      return { evaluation: signAsGuardian(federation, index, 'evaluation', result).text };
    },
    release: async ({ request, withPayload, kem }: { request: string; withPayload: boolean; kem?: KemOffer }) => {
      const { id, body } = parseEnvelopeOf(request, 'release-request');
      const { claimId, manifestId, path } = body;
      const { federationId, epoch } = config;
      const guardianKey = encodeBase64url(guardianAt(federation, index).signing.publicKey);
      const kemKey = verifyKemOffer(kem, body.nonce);
      if (kemKey === null && held.manifest.body.header.suite === 'wardkeep-2') return problem(409, 'UPGRADE_NEEDED');
      const recipient = kemKey ?? claims.get(claimId)!.sealingKey;
      const sealed = await sealReleasedParts({ federationId, epoch, guardianKey, recipient, requestId: id }, parts);
      played.releases++;
      const about = { claimId, manifestId, path, requestId: id, certificate: [id], sealedDigest: sealedDigest(sealed) };
      const release = signAsGuardian(federation, index, 'release', about).text;
      return { release, sealed, ...(withPayload ? { payload: backup.payload } : {}) };
    },
    carry: ({ statements }: { statements: string[] }) => {
      played.carried.push(...statements);
      const results = statements.map(() => ({ id: encodeBase64url(new Uint8Array(32)), accepted: true }));
      return { results, epoch: config.epoch };
    },
  };
}

/** The text of a guardian's yes to a claim. */
export function approvalOf(federation: TestFederation, index: number, claimId: StatementId): string {
  const fields = { claimId, configId: federation.config.id, decision: 'approve', method: 'video' } as const;
  return signAsGuardian(federation, index, 'vote', { ...fields, documents: ['passport'] }).text;
}

/** Counts as a node does. */
export function ticketOf(
  federation: TestFederation,
  index: number,
  played: PlayedGuardian,
  fields: AttemptFields,
): unknown {
  const decision = decideTicket(played.counter, fields);
  switch (decision) {
    case 'grant':
    case 'renew':
      played.counter = { ...played.counter, last: fields.attempt, lastAttempt: fields };
      played.ticket = signAsGuardian(federation, index, 'ticket', fields).text;
      return { ticket: played.ticket };
    case 'repeat':
      return { ticket: played.ticket };
    case 'taken':
      return problem(409, 'ATTEMPT_TAKEN', { ticket: played.ticket });
    case 'locked':
      return problem(423, 'PATH_LOCKED', { limit: played.counter.limit, ticket: played.ticket });
  }
}
