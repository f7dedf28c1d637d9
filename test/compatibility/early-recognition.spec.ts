// @tier ci
import { describe, expect, it } from '@jest/globals';
import { checkUp, clientContext, findFederation, importState, join, memoryStore } from '@wardkeep/client/internal';
import { fromUtf8 } from '@wardkeep/crypto';
import { encodeInvite, parseCardBundle, parseInvite } from '@wardkeep/protocol/internal';
import { normalizeEarlyIdentity, normalizeEarlyMemorable } from '@wardkeep/protocol/internal/early-format';
import { OWNERS, readFixture, RECORDED } from './early-format/fixture.js';

const invite = parseInvite(RECORDED.invite);
const pointsToGuide = (code: string) => ({ code, message: expect.stringContaining('docs/operations/early-format.md') });

/** A new device that gets the recorded responses from these URLs, and none from any other. */
function deviceReaching(urls: readonly string[]) {
  const send = ({ url, path }: { url: string; path: string }) =>
    urls.some((each) => url === `${each}${path}`)
      ? Promise.resolve({ status: 200, body: RECORDED.responses[path] })
      : Promise.reject(new Error('offline'));
  const context = clientContext({ store: memoryStore(), transport: { send } });
  return { ...context, patience: { ...context.patience, retries: 0 } };
}

describe('running early-format nodes', () => {
  it.each([
    ['all', invite.guardianUrls],
    ['only one', invite.guardianUrls.slice(-1)],
  ])('are recognised by their invite when %s can be reached', async (_, urls) => {
    const device = deviceReaching(urls);
    await expect(join(device, RECORDED.invite)).rejects.toMatchObject(pointsToGuide('NODE_EARLY_FORMAT'));
    expect(await device.store.load()).toBeNull();
  });

  it('are recognised by their address', async () => {
    const [url = ''] = invite.guardianUrls;
    await expect(findFederation(deviceReaching([url]), url)).rejects.toMatchObject({ code: 'NODE_EARLY_FORMAT' });
  });

  it("cannot cause NODE_EARLY_FORMAT for another federation's invite", async () => {
    const other = encodeInvite({ ...invite, federationId: new Uint8Array(32), configHash: new Uint8Array(32) });
    const device = deviceReaching(invite.guardianUrls.slice(0, 1));
    await expect(join(device, other)).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
  });

  it('are recognised by their card', () => {
    const { card } = RECORDED.responses['/admin/v1/card'] as { card: string };
    expect(() => parseCardBundle(card)).toThrow(expect.objectContaining(pointsToGuide('NODE_EARLY_FORMAT')));
  });
});

describe('early-format device state', () => {
  const state = readFixture('device-state.json.gz');

  it('is recognised and never overwritten', async () => {
    const device = { ...deviceReaching([]), store: memoryStore(state.toString()) };
    await expect(checkUp(device)).rejects.toMatchObject(pointsToGuide('STATE_EARLY_FORMAT'));
    await expect(join(device, RECORDED.invite)).rejects.toMatchObject({ code: 'STATE_EARLY_FORMAT' });
    expect(await device.store.load()).toBe(state.toString());
  });

  it('is recognised in an export from another device', async () => {
    const exported = `wardkeep-state-plain:1:${state.toString('base64url')}`;
    await expect(importState({ store: memoryStore() }, exported)).rejects.toMatchObject({ code: 'STATE_EARLY_FORMAT' });
  });
});

describe('the normalisers of the early format', () => {
  const NOW = Date.UTC(2027, 0, 1);

  it.each([
    [OWNERS.titled, 'v1|BOEHM KAETHE NEE PROF SCHAEFER|1955-01-01'],
    [{ ...OWNERS.titled, dateOfBirth: '1955-XX-XX' }, 'v1|BOEHM KAETHE NEE PROF SCHAEFER|1955-01-01'],
    [OWNERS.testator, 'v1|CHIDI EMEKA OKAFOR|1948-11-30'],
    [
      { ...OWNERS.plain, surname: 'CANXXON-MUXXLLER', givenNames: 'ﬁnn D’Arcy' },
      'v1|CANON DARCY FINN MUELLER|1980-02-29',
    ],
    [{ ...OWNERS.plain, surname: 'XXX', givenNames: 'FNU' }, 'v1|FNU XXX|1980-02-29'],
  ])('turn %j into %s', (identity, canonical) => {
    expect(normalizeEarlyIdentity(identity, NOW)).toBe(canonical);
  });

  it.each([
    [{ surname: '.', givenNames: '' }, 'IDENTITY_MALFORMED'],
    [{ surname: '山田' }, 'SCRIPT_NOT_SUPPORTED'],
    [{ dateOfBirth: '1981-02-29' }, 'IDENTITY_DATE_INVALID'],
  ])('reject %j with %s', (change, code) => {
    expect(() => normalizeEarlyIdentity({ ...OWNERS.plain, ...change }, NOW)).toThrow(
      expect.objectContaining({ code }),
    );
  });

  it('fold case, width and spaces in memorable information, and keep punctuation and digits', () => {
    const normalized = normalizeEarlyMemorable(' Ｏma’s\u00A0 STRAßE\u200B –\n٤٢ , ok.\r\n');
    expect(fromUtf8(normalized.reveal())).toBe('oma’s strasse – ٤٢ , ok.');
  });

  it.each([
    ['a\u0000b', 'MEMORABLE_CONTROL_CHARACTER'],
    ['a\uD800', 'MEMORABLE_MALFORMED'],
    ['a'.repeat(8193), 'MEMORABLE_TOO_LONG'],
  ])('reject memorable information that could not be enrolled (%#)', (text, code) => {
    expect(() => normalizeEarlyMemorable(text)).toThrow(expect.objectContaining({ code }));
  });
});
