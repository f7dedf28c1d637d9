/** One statement of every type, for tests that need any. */
import {
  encodeBase64url,
  generateSigningKeyPair,
  multiplyBase,
  randomScalar,
  sha256,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import {
  backupIdOf,
  newOrigin,
  inviteIdField,
  sealingKeyField,
  signingKeyField,
  statementIdField,
  type Body,
  type ParsedStatement,
  type StatementId,
  type StatementType,
} from '@wardkeep/protocol/internal';
import { guardianAt, type TestFederation } from './federation.js';
import { signAsClaimant, signAsGuardian, signAsOwner } from './statements.js';

/** Keys of the participants other than guardians. */
interface TestPeople {
  readonly owner: SigningKey;
  readonly session: SigningKey;
  readonly claimKey: SigningKey;
}

/**
 * Builds one well-formed, validly signed statement of every type, referring to each other where possible. Points and
 * digests are random, so the commitments are inconsistent.
 *
 * @param people - the owner and the claimant; fresh keys when left out
 */
export function sampleStatements(
  federation: TestFederation,
  people: TestPeople = {
    owner: generateSigningKeyPair(federation.rng),
    session: generateSigningKeyPair(federation.rng),
    claimKey: generateSigningKeyPair(federation.rng),
  },
): { readonly [T in StatementType]: ParsedStatement<T> } {
  const { config, rng, now } = federation;
  const { owner, session, claimKey } = people;
  const [one, two] = config.guardians.map(({ index }) => index) as [number, number];
  const bytes = (length: number): string => encodeBase64url(rng.bytes(length));
  const point = (): string => encodeBase64url(multiplyBase(randomScalar(rng)));
  const keyText = (key: SigningKey) => signingKeyField.parse(encodeBase64url(key.publicKey));
  const perGuardian = <T extends object>(make: () => T): (T & { index: number })[] =>
    config.guardians.map(({ index }) => ({ index, ...make() }));

  const origin = newOrigin(keyText(owner), rng);
  const backupId = backupIdOf(origin);
  const [oprfKey, releaseKey] = [point(), point()];
  const manifest = signAsOwner(federation, owner, 'manifest', {
    header: {
      suite: 'wardkeep-1',
      backupId,
      origin,
      backupVersion: 1,
      ownerKey: keyText(owner),
      lookupVersion: 2,
      identityDigest: bytes(32),
      paths: {
        recovery: {
          unlock: 'memorable',
          guessLimit: 10,
          kdf: { name: 'argon2id', memoryKib: 65_536, passes: 3, parallelism: 4 },
          salt: bytes(16),
          normalization: 'memorable-2',
          oprfKey,
          releaseKey,
          claimKey: keyText(claimKey),
        },
      },
    },
    encryptedKeyDigests: { recovery: bytes(32) },
    payload: { digest: bytes(32), length: 4096 },
    macs: { recovery: bytes(32) },
  });
  const commitments = (first: string): string[] =>
    Array.from({ length: config.size.recoverThreshold }, (_, at) => (at === 0 ? first : point()));
  const epochPart = signAsOwner(federation, owner, 'epoch-part', {
    manifestId: manifest.id,
    configId: config.id,
    paths: {
      recovery: {
        oprfCommitments: commitments(oprfKey),
        releaseCommitments: commitments(releaseKey),
        shardDigests: perGuardian(() => ({ digest: bytes(32) })),
      },
    },
  });
  const policy = signAsOwner(federation, owner, 'policy', {
    backupId,
    number: 1,
    paths: { recovery: {} },
    plan: null,
    parcelDigests: [],
  });
  const version = { backupId, backupVersion: 1, manifestId: manifest.id };
  const receipts = config.guardians.map(({ index }) =>
    signAsGuardian(federation, index, 'receipt', { ...version, epochPartId: epochPart.id, policyId: policy.id }),
  );
  const claim = signAsClaimant(federation, [session], 'claim', {
    kind: 'recovery',
    path: 'recovery',
    configId: config.id,
    sealingKey: sealingKeyField.parse(bytes(32)),
    identityDigest: bytes(32),
    claimantDigest: null,
    parcelDigests: perGuardian(() => ({ digest: bytes(32) })),
  });
  const vote: ParsedStatement<'vote'> = signAsGuardian(federation, one, 'vote', {
    claimId: claim.id,
    configId: config.id,
    decision: 'approve',
    method: 'in-person',
    documents: ['passport'],
  });
  const rehearsed = { configId: config.id, backupId, manifestId: manifest.id };
  const guess = {
    configId: config.id,
    manifestId: manifest.id,
    path: 'recovery',
    attempt: 1,
    claimId: claim.id,
  } as const;
  const alphaDigest = encodeBase64url(sha256(rng.bytes(32)));
  const about = { claimId: claim.id, manifestId: manifest.id, path: 'recovery' } as const;
  const releaseRequest = signAsClaimant(federation, [session, claimKey], 'release-request', {
    ...about,
    attempt: 1,
    guardianIndex: one,
    nonce: bytes(32),
  });
  const inviteId = inviteIdField.parse(bytes(16));
  const instanceClaim = signAsGuardian(federation, one, 'instance-claim', {
    next: 2,
    nextKey: signingKeyField.parse(bytes(32)),
  });
  const reshareId = statementIdField.parse(bytes(32));
  const promise = signAsGuardian(federation, one, 'reshare-promise', { reshareId, ballot: 1, lastVoteId: null });
  const { card, announcement } = guardianAt(federation, one);
  return {
    'guardian-card': card,
    'url-announcement': announcement,
    'federation-config': config.statement,
    currency: signAsGuardian(federation, one, 'currency', { nonce: bytes(32), configId: config.id }),
    invite: signAsGuardian(federation, one, 'invite', {
      inviteId,
      tokenKey: signingKeyField.parse(bytes(32)),
      uses: 1,
      expiresAt: now + 86_400_000,
      quotaBytes: 1024 * 1024,
    }),
    'invite-revocation': signAsGuardian(federation, one, 'invite-revocation', { inviteId }),
    'winding-down': signAsGuardian(federation, one, 'winding-down', { configId: config.id }),
    'app-home': signAsGuardian(federation, one, 'app-home', {
      configId: config.id,
      number: 1,
      url: 'https://app.example',
      holder: 'Valley Software Cooperative',
    }),
    'federation-terms': signAsGuardian(federation, one, 'federation-terms', {
      configId: config.id,
      number: 1,
      name: 'Valley mint of the north',
      policies: config.policies,
    }),
    'reshare-vote': signAsGuardian(federation, one, 'reshare-vote', {
      reshareId,
      ballot: 0,
      decision: 'commit',
      successorId: statementIdField.parse(bytes(32)),
      courseId: statementIdField.parse(bytes(32)),
      root: bytes(32),
    }),
    'reshare-proposal': signAsGuardian(federation, one, 'reshare-proposal', {
      configId: config.id,
      successor: config.statement.text,
      reason: 'routine',
      deadline: now + 86_400_000,
      keys: perGuardian(() => ({ key: signingKeyField.parse(bytes(32)) })),
    }),
    'reshare-abort': signAsGuardian(federation, one, 'reshare-abort', {
      reshareId,
      ballot: 1,
      promiseIds: [promise.id],
    }),
    'reshare-promise': promise,
    'instance-claim': instanceClaim,
    'instance-acknowledgement': signAsGuardian(federation, two, 'instance-acknowledgement', {
      claimId: instanceClaim.id,
      guardianIndex: one,
      next: 2,
      nextKey: instanceClaim.body.nextKey,
    }),
    vouch: signAsGuardian(federation, one, 'vouch', { claimId: claim.id, voteId: vote.id }),
    manifest,
    'epoch-part': epochPart,
    policy,
    receipt: signAsGuardian(federation, one, 'receipt', { ...version, epochPartId: epochPart.id, policyId: policy.id }),
    commit: signAsOwner(federation, owner, 'commit', {
      ...version,
      receipts: receipts.map(({ text }) => text),
      absentParcels: [],
    }),
    'renewal-lost': signAsGuardian(federation, one, 'renewal-lost', { backupId, manifestId: version.manifestId }),
    'version-dropped': signAsGuardian(federation, one, 'version-dropped', { backupId, manifestId: version.manifestId }),
    'check-up-request': signAsOwner(federation, owner, 'check-up-request', { guardianIndex: one, nonce: bytes(32) }),
    health: signAsGuardian(federation, one, 'health', {
      nonce: bytes(32),
      backups: [{ ...version, status: 'committed', held: true, paths: [heldPath(bytes)] }],
    }),
    'check-in': signAsOwner(federation, owner, 'check-in', { backupId, nonce: bytes(32) }),
    deletion: signAsOwner(federation, owner, 'deletion', { backupId, nonce: bytes(32) }),
    'erasure-request': signAsOwner(federation, owner, 'erasure-request', { backupId, upToVersion: 1 }),
    erasure: signAsGuardian(federation, one, 'erasure', { backupId, manifestIds: [manifest.id], closedBy: policy.id }),
    claim,
    admission: signAsGuardian(federation, one, 'admission', { claimId: claim.id }),
    evidence: signAsClaimant(federation, [session], 'evidence', {
      claimId: claim.id,
      configId: config.id,
      items: [{ digest: bytes(32), size: 2040, mediaType: 'application/pdf', kind: 'identity' }],
      parcelDigests: perGuardian(() => ({ digest: bytes(32) })),
    }),
    withdraw: signAsClaimant(federation, [session], 'withdraw', { claimId: claim.id }),
    'claim-query': signAsClaimant(federation, [session], 'claim-query', { claimId: claim.id, nonce: bytes(32) }),
    vote,
    join: signAsClaimant(federation, [session], 'join', {
      claimId: claim.id,
      configId: config.id,
      claimantDigest: bytes(32),
      parcelDigests: perGuardian(() => ({ digest: bytes(32) })),
    }),
    'name-confirmation': signAsGuardian(federation, one, 'name-confirmation', {
      claimId: claim.id,
      nameDigest: claim.body.identityDigest,
      proof: 'marriage-certificate',
    }),
    'other-person': signAsGuardian(federation, one, 'other-person', {
      claimId: claim.id,
      recoveryId: claim.id,
      finding: 'namesake',
    }),
    'death-confirmation': signAsGuardian(federation, one, 'death-confirmation', {
      claimId: claim.id,
      check: 'original',
    }),
    match: signAsGuardian(federation, one, 'match', {
      claimId: claim.id,
      configId: config.id,
      number: 1,
      seen: [{ kind: 'death', digest: null }],
      backups: [{ backupId, persons: [{ personId: claim.id, executorDigest: bytes(32) }] }],
    }),
    certified: signAsGuardian(federation, one, 'certified', { claimId: claim.id, backupId, votes: [vote.id], at: now }),
    pause: signAsGuardian(federation, one, 'pause', { claimId: claim.id, link: 'BwcHBwcH' }),
    hold: signAsGuardian(federation, one, 'hold', { claimId: claim.id, reason: 'the register is closed until May' }),
    'death-notice': signAsGuardian(federation, one, 'death-notice', {
      configId: config.id,
      identityDigest: bytes(32),
      parcelDigests: perGuardian(() => ({ digest: bytes(32) })),
    }),
    veto: signAsOwner(federation, owner, 'veto', { claimId: claim.id, backupId }),
    'dated-override': signAsGuardian(federation, one, 'dated-override', {
      claimId: claim.id,
      backupId,
      ownerKey: keyText(owner),
      since: claim.body.issuedAt,
    }),
    'override-revocation': signAsGuardian(federation, one, 'override-revocation', {
      claimId: claim.id,
      ownerKey: keyText(owner),
    }),
    override: signAsGuardian(federation, one, 'override', { claimId: claim.id, backupId, ownerKey: keyText(owner) }),
    unlock: signAsGuardian(federation, one, 'unlock', { manifestId: manifest.id, path: 'recovery', limit: 15 }),
    'attempt-request': signAsClaimant(federation, [session], 'attempt-request', { ...guess, alphaDigest }),
    ticket: signAsGuardian(federation, one, 'ticket', { ...guess, alphaDigest }),
    evaluation: signAsGuardian(federation, one, 'evaluation', {
      ...guess,
      alphaDigest,
      beta: point(),
      proof: bytes(64),
    }),
    'release-request': releaseRequest,
    release: signAsGuardian(federation, one, 'release', {
      ...about,
      requestId: releaseRequest.id,
      certificate: [vote.id],
      sealedDigest: bytes(32),
    }),
    'rehearsal-query': signAsOwner(federation, owner, 'rehearsal-query', rehearsed),
    'rehearsal-request': signAsOwner(federation, owner, 'rehearsal-request', { ...rehearsed, attempt: 1, alphaDigest }),
    'rehearsal-ticket': signAsGuardian(federation, one, 'rehearsal-ticket', {
      ...rehearsed,
      attempt: 1,
      alphaDigest,
      ownerKey: manifest.body.header.ownerKey,
    }),
    'rehearsal-evaluation': signAsGuardian(federation, one, 'rehearsal-evaluation', {
      ...rehearsed,
      attempt: 1,
      alphaDigest,
      beta: point(),
      proof: bytes(64),
    }),
    'rehearsal-proof': signAsClaimant(federation, [claimKey], 'rehearsal-proof', {
      ...rehearsed,
      attempt: 1,
      alphaDigest,
    }),
    'owner-key': signAsClaimant(federation, [session, claimKey], 'owner-key', {
      ...about,
      backupId,
      newOwnerKey: signingKeyField.parse(bytes(32)),
    }),
    'backup-match': signAsGuardian(federation, one, 'backup-match', {
      claimId: about.claimId,
      backupId,
      ground: 'kit',
      lostAt: null,
    }),
    'will-match': signAsGuardian(federation, one, 'will-match', {
      claimId: about.claimId,
      backupId,
      ownerKey: manifest.body.header.ownerKey,
    }),
    'will-owner-key': signAsClaimant(federation, [session, claimKey], 'will-owner-key', {
      claimId: about.claimId,
      backupId,
      manifestId: manifest.id,
      newOwnerKey: signingKeyField.parse(encodeBase64url(claimKey.publicKey)),
    }),
    'reshare-agreement': signAsGuardian(federation, one, 'reshare-agreement', {
      reshareId,
      signatures: [{ key: signingKeyField.parse(bytes(32)), signature: bytes(64) }],
    }),
    ...reshareStatements(federation, reshareId, [manifest.id]),
  };
}

type ReshareSample =
  | 'reshare-batch'
  | 'reshare-dealing'
  | 'reshare-check'
  | 'reshare-selection'
  | 'reshare-freeze-call'
  | 'reshare-freeze'
  | 'reshare-course'
  | 'reshare-prepared'
  | 'reshare-held'
  | 'reshare-active'
  | 'reshare-erased'
  | 'reshare-answer'
  | 'reshare-settlement';

/** The statements of a reshare, from its first batch to the erasure of the old epoch. */
function reshareStatements(
  federation: TestFederation,
  reshareId: StatementId,
  manifestIds: StatementId[],
): { readonly [T in ReshareSample]: ParsedStatement<T> } {
  const { index } = federation.config.guardians[0]!;
  const digest = (): string => encodeBase64url(federation.rng.bytes(32));
  const batch = signAsGuardian(federation, index, 'reshare-batch', { reshareId, number: 1, manifestIds });
  const batchId = batch.id;
  const dealt = { reshareId, batchId, root: digest(), lacking: [] };
  const dealing = signAsGuardian(federation, index, 'reshare-dealing', dealt);
  const chosen = { reshareId, batchId, dealingIds: [dealing.id] };
  const selection = signAsGuardian(federation, index, 'reshare-selection', chosen);
  const call = signAsGuardian(federation, index, 'reshare-freeze-call', { reshareId });
  const stopped = { reshareId, callId: call.id, backups: 1, pages: [digest()] };
  const freeze = signAsGuardian(federation, index, 'reshare-freeze', stopped);
  const carried = { reshareId, freezeIds: [freeze.id], selectionIds: [selection.id], leftBehind: [] };
  const course = signAsGuardian(federation, index, 'reshare-course', carried);
  const ready = { reshareId, courseId: course.id, root: digest() };
  return {
    'reshare-batch': batch,
    'reshare-dealing': dealing,
    'reshare-check': signAsGuardian(federation, index, 'reshare-check', { reshareId, dealingId: dealing.id, bad: [] }),
    'reshare-selection': selection,
    'reshare-freeze-call': call,
    'reshare-freeze': freeze,
    'reshare-course': course,
    'reshare-prepared': signAsGuardian(federation, index, 'reshare-prepared', ready),
    'reshare-held': signAsGuardian(federation, index, 'reshare-held', { reshareId }),
    'reshare-active': signAsGuardian(federation, index, 'reshare-active', { reshareId }),
    'reshare-erased': signAsGuardian(federation, index, 'reshare-erased', { reshareId }),
    'reshare-answer': signAsGuardian(federation, index, 'reshare-answer', {
      reshareId,
      checkId: statementIdField.parse(digest()),
      digest: digest(),
    }),
    'reshare-settlement': signAsGuardian(federation, index, 'reshare-settlement', {
      reshareId,
      successorId: null,
      courseId: null,
      root: null,
    }),
  };
}

function heldPath(bytes: (length: number) => string): Body<'health'>['backups'][number]['paths'][number] {
  return { path: 'recovery', shardDigest: bytes(32), oprfProof: bytes(64), releaseProof: bytes(64) };
}
