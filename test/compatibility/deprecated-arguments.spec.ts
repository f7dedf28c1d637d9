// @tier ci
import { describe, expect, it } from '@jest/globals';
import { generateSealingKeyPair, multiplyBase, randomScalar, sha256 } from '@wardkeep/crypto';
import * as protocol from '@wardkeep/protocol';
import { buildFederation, guardianAt, originOf, signAsGuardian } from '@wardkeep/testing';
import {
  claimId,
  claimKey,
  config,
  federation,
  forged,
  later,
  membership,
  outcomeOf,
  owner,
  rng,
  samples,
  secrets,
  session,
  textOf,
} from './deprecated.fixture.js';

const { backupId } = samples.manifest.body.header;
const version = {
  backupId,
  backupVersion: 1,
  manifestId: samples.manifest.id,
  epochPartId: samples['epoch-part'].id,
  policyId: samples.policy.id,
};
const claimant = {
  claimId,
  manifestId: version.manifestId,
  path: 'recovery',
  sessionKey: textOf(session),
  claimKey: textOf(claimKey),
} as const;
const point = multiplyBase(randomScalar(rng));
const manifest = protocol.verifyManifest(samples.manifest.text, { federationId: config.federationId });

type EarlyCall = (text: string, config: protocol.SealedConfig) => unknown;
/** The samples are signed but commit to random points, so two calls end at the check that follows the signature. */
const CALLS: [name: string, type: protocol.StatementType, call: EarlyCall, outcome?: string][] = [
  ['verifyGuardianStatement', 'vote', (text, config) => protocol.verifyGuardianStatement(text, 'vote', config, 1)],
  [
    'verifyCurrency',
    'currency',
    (text, config) => protocol.verifyFreshnessProof(text, config, samples.currency.body.nonce, 1),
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

  it('verifies the signer against a numeric index, given a config or a membership', async () => {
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
  ])('treats the statements of guardians %j as a quorum: %s', async (indexes, isQuorum) => {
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

  it('rejects counting statements of two configs against one federation size', async () => {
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

  it('defaults to a seven-day wait for an override without a kind', () => {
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
