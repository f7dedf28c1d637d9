import { describe, expect, it } from '@jest/globals';
import type { ProtocolErrorCode } from '../errors.js';
import { EPOCHS, FIRST, flipBitOf, guardianStatement, restored, sealedConfig, SECOND } from './members.fixture.js';
import { collectWindingDown, enrolmentDecision, isWindingDown, verifyWindingDown } from './winding-down.js';

const refusal = (code: ProtocolErrorCode) => expect.objectContaining({ name: 'ProtocolError', code });
const other = sealedConfig(5, { name: 'Harbour' });

const declare = (index: number, fields: object = {}, common: object = {}, { config } = FIRST) =>
  guardianStatement(config, index, 'winding-down', { configId: config.id, ...fields }, common);
const withBadSignature = (text: string): string => flipBitOf(text, JSON.parse(text).signatures[0].signature);

describe.each(EPOCHS)('when guardians declare in epoch $epoch that their federation winds down', (federation) => {
  const { membership, indexes, config } = federation;
  const q = config.size.approvalThreshold;
  const text = (index: number, fields: object = {}, common: object = {}) => declare(index, fields, common, federation);
  const texts = (count: number) => indexes.slice(-count).map((index) => text(index));
  const isDown = (declared: readonly string[]) =>
    isWindingDown(collectWindingDown(declared, membership).keys(), membership);
  const last = indexes.at(-1)!;

  it('winds down with q declarations, and not with q − 1', () => {
    expect(isDown(texts(q - 1))).toBe(false);
    expect(isDown(texts(q))).toBe(true);
  });

  it('counts a guardian that declares it twice once', () => {
    const twice = [...texts(q - 1), text(last, {}, { issuedAt: 1_760_000_000_999 })];
    expect(isDown(twice)).toBe(false);
    expect([...collectWindingDown(twice, membership).keys()]).toEqual(indexes.slice(1 - q));
    expect(isWindingDown([...indexes.slice(1 - q), last], membership)).toBe(false);
  });

  it('ignores declarations that do not verify', () => {
    const wrong = [
      text(1, { configId: other.id }),
      text(1, {}, { epoch: 9 }),
      text(1, {}, { federationId: other.federationId }),
      withBadSignature(text(1)),
      'nonsense',
    ];
    expect(isDown([...texts(q - 1), ...wrong])).toBe(false);
  });

  it('throws a specific code for a wrong config, epoch, federation or signature', () => {
    expect(verifyWindingDown(text(last), membership).by.index).toBe(last);
    const check = (altered: string) => () => verifyWindingDown(altered, membership);
    expect(check(text(1, { configId: other.id }))).toThrow(refusal('WRONG_CONFIG'));
    expect(check(text(1, {}, { epoch: 9 }))).toThrow(refusal('WRONG_EPOCH'));
    expect(check(text(1, {}, { federationId: other.federationId }))).toThrow(refusal('WRONG_FEDERATION'));
    expect(check(withBadSignature(text(1)))).toThrow(refusal('SIGNATURE_INVALID'));
  });

  it('gives FEDERATION_WINDING_DOWN for new backups, but accepts new versions of known ones', () => {
    const verdict = (declared: readonly number[], isKnown: boolean) =>
      enrolmentDecision({ declared, isKnown }, membership);
    expect(verdict(indexes.slice(0, q), false)).toMatchObject({ allowed: false, code: 'FEDERATION_WINDING_DOWN' });
    expect(verdict(indexes.slice(0, q), true).allowed).toBe(true);
    expect(verdict(indexes.slice(0, q - 1), false).allowed).toBe(true);
  });

  it('keeps a declaration from before a restore, and rejects new ones from the superseded key', () => {
    const { membership: later } = restored(federation, last);
    expect(isWindingDown(collectWindingDown(texts(q), later).keys(), later)).toBe(true);
    expect(() => verifyWindingDown(text(last), later)).toThrow(refusal('GENERATION_SUPERSEDED'));
  });
});

describe('when declarations span two epochs', () => {
  const isDown = (...texts: string[]) =>
    isWindingDown(collectWindingDown(texts, SECOND.membership).keys(), SECOND.membership);

  it('counts old-epoch declarations only from remaining guardians, and each guardian once', () => {
    const newer = [6, 7].map((index) => declare(index, {}, {}, SECOND));
    expect(isDown(declare(1), declare(3), ...newer)).toBe(true);
    expect(isDown(declare(1), declare(2), ...newer)).toBe(false);
    expect(isDown(declare(1), declare(1, {}, {}, SECOND), ...newer)).toBe(false);
    expect(isWindingDown([1, 2, 6, 7], SECOND.membership)).toBe(false);
  });
});
