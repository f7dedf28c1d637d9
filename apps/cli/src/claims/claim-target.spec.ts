import { beforeAll, describe, expect, it } from '@jest/globals';
import { clientContext, memoryStore } from '@wardkeep/client/internal';
import { cryptoReady, decodeBase64url } from '@wardkeep/crypto/internal';
import { encodeInvite, fingerprintOf, parseInvite, type StatementId } from '@wardkeep/protocol/internal';
import { readFileSync } from 'node:fs';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { inviteFor } from './claim-target.js';

/** A federation in its second epoch. */
const { record, configIds } = JSON.parse(
  readFileSync(new URL('../../../../test/vectors/wardkeep/membership.json', import.meta.url), 'utf8'),
) as { record: unknown; configIds: [StatementId, StatementId] };
const [founding, current] = configIds;

const ADDRESS = 'https://guardian.example';
const body = { membership: record, announcements: [], node: { index: 1, softwareVersion: '1', time: 1 } };
const device = clientContext({ store: memoryStore(), transport: { send: async () => ({ status: 200, body }) } });
const wordsOf = (configId: StatementId): string => fingerprintOf(configId).join(' ');

beforeAll(() => cryptoReady());

describe('when a claimant has an address and a fingerprint', () => {
  it.each([
    ['an earlier', founding],
    ['the current', current],
  ])('accepts the fingerprint of %s config', async (_name, printed) => {
    const invite = await inviteFor(device, ADDRESS, { fingerprint: wordsOf(printed) }, fakeTerminal());
    expect(parseInvite(invite).configHash).toEqual(decodeBase64url(current));
  });

  it('throws FINGERPRINT_DIFFERS if it matches no config in the chain', async () => {
    const fingerprint = wordsOf('A'.repeat(43) as StatementId);
    const finding = inviteFor(device, ADDRESS, { fingerprint }, fakeTerminal());
    await expect(finding).rejects.toMatchObject({ code: 'FINGERPRINT_DIFFERS' });
  });

  it('also shows earlier fingerprints when it asks for confirmation', async () => {
    const terminal = fakeTerminal('', ['yes']);
    await inviteFor(device, ADDRESS, {}, terminal);
    expect(terminal.said.err).toContain(`epoch 1: ${wordsOf(founding)}`);
  });
});

describe('when a claimant gives --address', () => {
  it('redirects the invite, which still names the old config', async () => {
    const id = decodeBase64url(founding);
    const paper = encodeInvite({ federationId: id, epoch: 1, configHash: id, guardianUrls: ['https://dead.example'] });
    const invite = await inviteFor(device, paper, { address: ADDRESS }, fakeTerminal());
    expect(parseInvite(invite)).toEqual({ ...parseInvite(paper), guardianUrls: [ADDRESS] });
  });

  it('throws USAGE if the target is an address too', async () => {
    const finding = inviteFor(device, ADDRESS, { address: ADDRESS }, fakeTerminal());
    await expect(finding).rejects.toMatchObject({ code: 'USAGE' });
  });
});
