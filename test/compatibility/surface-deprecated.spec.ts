import { beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client';
import {
  cryptoReady,
  encodeBase64url,
  generateSealingKeyPair,
  generateSigningKeyPair,
  multiplyBase,
  randomScalar,
  SecretBytes,
  sha256,
  utf8,
} from '@wardkeep/crypto';
import * as protocol from '@wardkeep/protocol';
import {
  buildFederation,
  flipCharacter,
  guardianAt,
  holdingNodes,
  nextEpoch,
  originOf,
  sampleStatements,
  signAsGuardian,
} from '@wardkeep/testing';

await cryptoReady();
const federation = buildFederation({ guardians: 3 });
const { config, membership, rng } = federation;
const later = nextEpoch(federation);
const [owner, session, claimKey] = [
  generateSigningKeyPair(rng),
  generateSigningKeyPair(rng),
  generateSigningKeyPair(rng),
];
const textOf = ({ publicKey }: { publicKey: Uint8Array }) => encodeBase64url(publicKey);
const samples = sampleStatements(federation, { owner, session, claimKey });
const { backupId } = samples.manifest.body.header;
const version = {
  backupId,
  backupVersion: 1,
  manifestId: samples.manifest.id,
  epochPartId: samples['epoch-part'].id,
  policyId: samples.policy.id,
};
const claimId = samples.claim.id;
const claimant = {
  claimId,
  manifestId: version.manifestId,
  path: 'recovery',
  sessionKey: textOf(session),
  claimKey: textOf(claimKey),
} as const;
const point = multiplyBase(randomScalar(rng));
const manifest = protocol.verifyManifest(samples.manifest.text, { federationId: config.federationId });
const secrets = () => [{ label: 'wallet', kind: 'note', bytes: SecretBytes.from(utf8('my secret')) }];

/** The code that a call fails with, or `ok`. */
async function outcomeOf(call: () => unknown): Promise<string> {
  try {
    await call();
    return 'ok';
  } catch (error) {
    if (error instanceof protocol.ProtocolError) return error.code;
    throw error;
  }
}

function forged(text: string): string {
  const { signature } = JSON.parse(text).signatures[0];
  return text.replace(signature, flipCharacter(signature, 5));
}

type EarlyCall = (text: string, config: protocol.SealedConfig) => unknown;
/** The samples are signed but commit to random points, so two calls end at the check that follows the signature. */
const CALLS: [name: string, type: protocol.StatementType, call: EarlyCall, outcome?: string][] = [
  ['verifyGuardianStatement', 'vote', (text, config) => protocol.verifyGuardianStatement(text, 'vote', config, 1)],
  [
    'verifyCurrency',
    'currency',
    (text, config) => protocol.verifyCurrency(text, config, samples.currency.body.nonce, 1),
  ],
  ['verifyWindingDown', 'winding-down', (text, config) => protocol.verifyWindingDown(text, config)],
  ['verifyReceipt', 'receipt', (text, config) => protocol.verifyReceipt(text, config, version, 1)],
  [
    'verifyCommit',
    'commit',
    (text, config) => protocol.verifyCommit(text, config, { ...version, ownerKey: textOf(owner) }),
  ],
  ['verifyEpochPart', 'epoch-part', (text, config) => protocol.verifyEpochPart(text, manifest, config)],
  [
    'verifyPolicy',
    'policy',
    (text, config) =>
      protocol.verifyPolicy(text, config, { backupId, ownerKey: textOf(owner), paths: manifest.body.header.paths }),
  ],
  ['verifyClaim', 'claim', (text, config) => protocol.verifyClaim(text, config)],
  [
    'verifyParsedClaim',
    'claim',
    (text, config) => protocol.verifyParsedClaim(protocol.parseEnvelopeOf(text, 'claim'), config),
  ],
  ['verifyVote', 'vote', (text, config) => protocol.verifyVote(text, { config, claimId })],
  ['verifyOverride', 'override', (text, config) => protocol.verifyOverride(text, config)],
  ['verifyUnlock', 'unlock', (text, config) => protocol.verifyUnlock(text, config)],
  [
    'verifyAttemptRequest',
    'attempt-request',
    (text, config) => protocol.verifyAttemptRequest(text, { config, ...claimant }),
  ],
  ['verifyTicket', 'ticket', (text, config) => protocol.verifyTicket(text, config, 1)],
  [
    'verifyReleaseRequest',
    'release-request',
    (text, config) => protocol.verifyReleaseRequest(text, { config, ...claimant }, 1),
  ],
  [
    'verifyOwnerKey',
    'owner-key',
    (text, config) =>
      protocol.verifyOwnerKey(protocol.parseEnvelopeOf(text, 'owner-key'), { config, ...claimant }, backupId),
  ],
  [
    'verifyGuardianEvaluation',
    'evaluation',
    (text, config) =>
      protocol.verifyGuardianEvaluation(text, {
        config,
        index: 1,
        attempt: samples.evaluation.body,
        alpha: point,
        commitments: [point],
      }),
    'EVALUATION_INVALID',
  ],
  [
    'openReleasedParts',
    'release',
    (release, config) => {
      const expected = {
        config,
        ...claimant,
        index: 1,
        requestId: samples.release.body.requestId,
        shardDigest: '',
        commitments: [point],
      };
      return protocol.openReleasedParts({ release, sealed: 'AAAA' }, expected, generateSealingKeyPair(rng));
    },
    'RELEASE_INVALID',
  ],
];

describe.each(CALLS.map(([name, type, call, outcome = 'ok']) => ({ name, type, call, outcome })))(
  'when $name is given a config',
  ({ type, call, outcome }) => {
    it('verifies the statement, rejects a forged one, and throws EPOCH_UNSUPPORTED for a later config', async () => {
      const { text } = samples[type];
      expect(await outcomeOf(() => call(text, config))).toBe(outcome);
      expect(await outcomeOf(() => call(forged(text), config))).toBe('SIGNATURE_INVALID');
      expect(await outcomeOf(() => call(text, later.config))).toBe('EPOCH_UNSUPPORTED');
    });
  },
);

describe('when a program passes other early arguments', () => {
  const signed = (
    type: 'winding-down' | 'override' | 'unlock' | 'ticket' | 'vote',
    indexes: number[],
    by = federation,
    change = {},
  ) =>
    indexes.map((index) => {
      const {
        type: _,
        version: _v,
        federationId: _f,
        epoch: _e,
        signer: _s,
        generation: _g,
        issuedAt: _i,
        ...fields
      } = samples[type].body as protocol.Body<'vote'>;
      return signAsGuardian(by, index, type, {
        ...fields,
        ...('configId' in fields && { configId: by.config.id }),
        ...change,
      } as never).text;
    });

  it('holds a guardian to an index that is given as a number, with a membership too', async () => {
    for (const among of [config, membership as never]) {
      expect(await outcomeOf(() => protocol.verifyGuardianStatement(samples.vote.text, 'vote', among, 2))).toBe(
        'WRONG_SIGNER',
      );
      expect(await outcomeOf(() => protocol.verifyReceipt(samples.receipt.text, among, version, 2))).toBe(
        'WRONG_SIGNER',
      );
    }
  });

  it('prefers the membership of an argument that has a config as well', async () => {
    const expected = { config, membership: later.membership, claimId };
    const [text] = signed('vote', [later.config.guardians[0]!.index], later);
    expect(await outcomeOf(() => protocol.verifyVote(text!, expected))).toBe('ok');
  });

  it.each([
    [[1], false],
    [[1, 1], false],
    [[1, 2], true],
  ])('takes the statements of guardians %j for a quorum: %s', async (indexes, isQuorum) => {
    const declarations = signed('winding-down', indexes);
    expect(protocol.collectWindingDown(declarations, config).size).toBe(new Set(indexes).size);
    expect(protocol.isWindingDown(declarations, config)).toBe(isQuorum);
    expect(protocol.isWindingDown(declarations.map(forged), config)).toBe(false);

    const overrides = signed('override', indexes).map((text) => protocol.verifyOverride(text, config));
    const approvers = new Set([1, 2, 3].map(protocol.parseGuardianIndex));
    expect(protocol.hasOverrideQuorum(overrides, overrides[0]!, approvers, config.size)).toBe(isQuorum);
    expect(protocol.hasOverrideQuorum(overrides, overrides[0]!, new Set(), config.size)).toBe(false);
    for (const name of ['claimId', 'backupId', 'ownerKey'])
      expect(protocol.hasOverrideQuorum(overrides, { ...overrides[0]!, [name]: 'other' }, approvers, config.size)).toBe(
        false,
      );

    const unlocks = indexes.map((index, at) =>
      protocol.verifyUnlock(signed('unlock', [index], federation, { limit: 15 + at })[0]!, config),
    );
    expect(protocol.limitInForce(10, unlocks, config.size)).toBe(isQuorum ? 15 : 10);

    const tickets = () => protocol.verifyTickets(signed('ticket', indexes), { config, attempt: samples.ticket.body });
    expect(await outcomeOf(tickets)).toBe(isQuorum ? 'ok' : 'TICKETS_TOO_FEW');

    const votes = signed('vote', indexes).map((text) => protocol.verifyVote(text, { config, claimId }));
    expect(await outcomeOf(() => protocol.assembleQuorumCertificate(votes, claimId, config.size))).toBe(
      isQuorum ? 'ok' : 'QUORUM_NOT_REACHED',
    );
  });

  it('never counts statements of two configs by one size', async () => {
    const unlockBy = (by: typeof federation) =>
      protocol.verifyUnlock(signed('unlock', [by.config.guardians[1]!.index], by)[0]!, by.membership);
    const count = (other: typeof federation) =>
      outcomeOf(() => protocol.limitInForce(10, [federation, other].map(unlockBy), config.size));
    expect(await count(later)).toBe('EPOCH_UNSUPPORTED');
    expect(await count(buildFederation({ guardians: 4 }))).toBe('WRONG_CONFIG');
  });

  it('reads the recovery policy by path and config, and throws POLICY_INVALID for the other path', async () => {
    const known = [
      { body: { ...samples.policy.body, paths: { recovery: { delaySeconds: 9_000_000 } } }, receivedAt: 0 },
    ];
    expect(protocol.policyInForce(known, 'recovery', config, 1)).toEqual(protocol.policyInForce(known, membership, 1));
    expect(protocol.policyInForce(known, 'recovery', config, 1).delaySeconds).toBe(9_000_000);
    expect(await outcomeOf(() => protocol.policyInForce(known, 'inheritance', config, 1))).toBe('POLICY_INVALID');
  });

  it('throws POLICY_INVALID when an expected path does not say how it is unlocked', () => {
    const expected = { backupId, ownerKey: textOf(owner), paths: { recovery: {}, inheritance: {} } as never };
    expect(() => protocol.verifyPolicy(samples.policy.text, config, expected)).toThrow('must have its unlock');
  });

  it('waits seven days for an override of no named kind', () => {
    expect(protocol.overrideEffectiveAt(1000)).toBe(1000 + 7 * 86_400_000);
  });

  it('throws LIMIT_INVALID for an early counter, instead of granting attempts without a limit', async () => {
    const counter = { last: 10, lastAttempt: null, limit: 10, successes: 0 };
    expect(
      await outcomeOf(() => protocol.decideTicket(counter as never, { ...samples.ticket.body, attempt: 11 })),
    ).toBe('LIMIT_INVALID');
  });

  it('verifies an enrolment without policy parcels, unless its policy has a plan', async () => {
    const verify = async (plan?: protocol.Plan) => {
      const sealed = await protocol.sealBackup(
        {
          membership,
          ownerKey: owner,
          origin: originOf(owner),
          backupVersion: 1,
          lookupId: protocol.parseLookupId(sha256()),
          paths: {
            recovery: { unlock: 'memorable', memorable: protocol.normalizeMemorable('the boat we called Margit') },
          },
          secrets: secrets(),
          policy: { number: 1, paths: { recovery: {} }, plan },
          issuedAt: federation.now,
        },
        rng,
      );
      const request = {
        manifest: sealed.manifest.text,
        epochPart: sealed.epochPart.text,
        policy: sealed.policy.text,
        parcel: sealed.parcels.get(1)!,
        payload: sealed.payload,
      };
      return outcomeOf(() =>
        protocol.verifyEnrolment(request, { config, index: 1, sealingKey: guardianAt(federation, 1).sealing }),
      );
    };
    expect(await verify()).toBe('ok');
    expect(await verify(protocol.EMPTY_PLAN)).toBe('POLICY_INVALID');
  });
});

describe('when a program uses removed names of the protocol package', () => {
  it('verifies a statement and a chain of one config', async () => {
    const expected = { federationId: config.federationId, signerKey: textOf(owner) };
    expect(protocol.verifyStatement(samples.policy.text, 'policy', expected).id).toBe(samples.policy.id);
    expect(await outcomeOf(() => protocol.verifyStatement(forged(samples.policy.text), 'policy', expected))).toBe(
      'SIGNATURE_INVALID',
    );
    const chain = (...configs: protocol.SealedConfig[]) =>
      protocol.verifyConfigChain(
        configs.map(({ statement }) => statement.text),
        config.federationId,
      );
    expect(chain(config).id).toBe(config.id);
    expect(await outcomeOf(() => chain())).toBe('CONFIG_CHAIN_BROKEN');
    expect(await outcomeOf(() => chain(config, later.config))).toBe('EPOCH_UNSUPPORTED');
  });

  it('proves an equivocation, and throws EQUIVOCATION_UNPROVEN for statements that agree', async () => {
    const { ticket, vote } = samples;
    const { configId, manifestId, path, attempt } = ticket.body;
    const other = signAsGuardian(federation, 1, 'ticket', {
      configId,
      manifestId,
      path,
      attempt,
      claimId,
      alphaDigest: encodeBase64url(sha256()),
    });
    expect(protocol.verifyEquivocation(ticket, other).ids).toEqual([ticket.id, other.id].sort());
    expect(await outcomeOf(() => protocol.verifyEquivocation(ticket, ticket))).toBe('EQUIVOCATION_UNPROVEN');
    expect(await outcomeOf(() => protocol.verifyEquivocation(ticket, vote))).toBe('EQUIVOCATION_UNPROVEN');
    expect(await outcomeOf(() => protocol.verifyEquivocation(ticket, protocol.parseEnvelope(forged(other.text))))).toBe(
      'SIGNATURE_INVALID',
    );
  });

  it('parses the parts of a statement, and no policy member that guardians would ignore', () => {
    const { header } = samples.manifest.body;
    expect(protocol.manifestHeader.parse(header)).toEqual(header);
    expect(protocol.pathHeader.parse(header.paths.recovery).normalization).toBe(
      `memorable-${protocol.MEMORABLE_VERSION}`,
    );
    expect(protocol.pathPolicy.safeParse({ delaySeconds: 5, approvals: 2 }).success).toBe(true);
    expect(protocol.pathPolicy.safeParse({ minimumEvidence: 1 }).success).toBe(false);
    expect(protocol.ADMIN_EVENT_KINDS).toContain('cases');
  });

  it('has constants that match what the package enforces', async () => {
    const born = (date: string) => outcomeOf(() => protocol.parseDateOfBirth(date, null));
    const dayBefore = new Date(Date.parse(protocol.EARLIEST_BIRTH) - 1).toISOString().slice(0, 10);
    expect([await born(protocol.EARLIEST_BIRTH), await born(dayBefore)]).toEqual(['ok', 'IDENTITY_DATE_INVALID']);
    const identity = protocol.parseCanonicalIdentity('v2|ANNA BERG|1974-08-12');
    expect(protocol.readCanonicalIdentity(identity).words).toEqual(['ANNA', 'BERG']);
  });

  it('reads the early members of a federation size', () => {
    const size = protocol.FederationSize.parse({ guardians: 5, recoverThreshold: 3, approvalThreshold: 4 });
    for (const bad of [null, {}, { ...size.toJSON(), guardians: '5' }])
      expect(() => protocol.FederationSize.parse(bad)).toThrow(
        expect.objectContaining({ code: 'FEDERATION_SIZE_INVALID' }),
      );
    expect([size.tolerableLosses, size.isRecommended, config.size.isRecommended]).toEqual([2, true, false]);
    expect([size.equals(size.toJSON()), size.equals({ ...size.toJSON(), approvalThreshold: 3 })]).toEqual([
      true,
      false,
    ]);
  });
});

describe('when a program uses the early client', () => {
  const nodes = holdingNodes(federation);
  const context = client.clientContext({ store: client.memoryStore(), transport: nodes.transport });
  let invite: string;
  beforeAll(async () => {
    const found = await client.findFederation(context, guardianAt(federation, 1).url);
    expect(found.config.id).toBe(config.id);
    ({ invite } = found);
  });

  it('reaches guardians from a config and their announcements', async () => {
    const known = new Map<string, protocol.UrlAnnouncement>();
    const texts = federation.guardians.map(({ announcement }) => announcement.text);
    expect(client.learnAnnouncements(known, texts.map(forged), config)).toBe(false);
    expect(client.learnAnnouncements(known, texts, config)).toBe(true);
    const { guardians } = client.federationOf(context, config, known);
    const ask = (need: number) =>
      client.collectEnough(context, guardians, (guardian) => guardian.federation(), { step: 'find-federation', need });
    expect((await ask(3)).ok).toHaveLength(3);
    await expect(ask(4)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    expect(await outcomeOf(() => client.federationOf(context, later.config, known))).toBe('EPOCH_UNSUPPORTED');
  });

  it('carries a statement to a fixed number of guardians', async () => {
    const joined = await client.join(context, invite);
    const carry = (need: number) => client.carry(context, joined, samples.invite, { need });
    expect((await carry(3)).ok).toHaveLength(3);
    await expect(carry(4)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', needed: 4 });
  });

  it('finds an agreement of distinct guardians', () => {
    const said = [1, 1, 2].map((index) => ({ index, value: 'a' }));
    expect(client.findAgreement(said, String, 2)?.indexes).toEqual([1, 2]);
    expect(client.findAgreement(said, String, 3)).toBeNull();
  });

  it('reads the defaults and the device state', () => {
    expect(client.DEFAULT_PATIENCE).toEqual(context.patience);
    expect(client.parseDeviceState(client.encodeDeviceState(client.EMPTY_STATE))).toEqual(client.EMPTY_STATE);
    expect(invite.startsWith(`${protocol.INVITE_PREFIX}1`)).toBe(true);
  });

  it.each([
    [{ policy: { minimumEvidence: 2 } }, 'STATEMENT_MALFORMED'],
    [{ inheritance: { phrase: 'under the old oak tree', policy: { delaySeconds: 9_000_000 } } }, 'INPUT_INVALID'],
  ])('enrols nothing with %j, which no guardian would enforce', async (early, code) => {
    await client.join(
      context,
      protocol.encodeInvite({ ...protocol.parseInvite(invite), enrolmentToken: new Uint8Array(16) }),
    );
    const request = {
      identity: protocol.parseLookupId(sha256()),
      memorable: 'the boat we called Margit',
      secrets: secrets(),
    };
    await expect(client.enrol(context, { ...request, ...(early as object) })).rejects.toMatchObject({
      code,
    });
    expect((await client.readState(context)).backups).toEqual([]);
  });
});
