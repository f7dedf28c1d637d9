// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client';
import { encodeBase64url, sha256 } from '@wardkeep/crypto';
import * as protocol from '@wardkeep/protocol';
import { guardianAt, inMemoryNodes, signAsGuardian } from '@wardkeep/testing';
import {
  claimId,
  config,
  federation,
  forged,
  later,
  outcomeOf,
  owner,
  samples,
  secrets,
  textOf,
} from './deprecated.fixture.js';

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
  const nodes = inMemoryNodes(federation);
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

  it('delivers a statement to a required number of guardians', async () => {
    const joined = await client.join(context, invite);
    const carry = (need: number) => client.carry(context, joined, samples.invite, { need });
    expect((await carry(3)).ok).toHaveLength(3);
    await expect(carry(4)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS', needed: 4 });
  });

  it('counts only distinct guardians in findAgreement', () => {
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
  ])('rejects an enrolment with %j, which no guardian would enforce', async (early, code) => {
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

it('keeps the former names for a restart of all waits', () => {
  expect(protocol.ADMIN_ROUTES.afresh).toEqual({ method: 'GET', path: '/admin/v1/afresh' });
  expect(protocol.ADMIN_ROUTES.startAfresh).toEqual({ method: 'POST', path: '/admin/v1/afresh' });
  expect(protocol.LIMITS.afreshSeconds).toBe(7 * 86_400);
});
