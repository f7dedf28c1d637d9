import { describe, expect, it } from '@jest/globals';
import {
  decodeBech32m,
  encodeBase64url,
  encodeBech32m,
  sha256,
  signingKeyPairFromSeed,
  utf8,
} from '@wardkeep/crypto/internal';
import { mutatedBytes, outcomesOf } from '@wardkeep/testing';
import {
  type CardBundle,
  encodeCardBundle,
  encodeCardCode,
  parseCardBundle,
  signStatement,
  verifyCard,
  verifyUrlAnnouncement,
} from '@wardkeep/protocol/internal';

const filled = (fill: number): string => encodeBase64url(new Uint8Array(32).fill(fill));

function bundleOf(card: object = {}, announcement: object = {}): CardBundle {
  const key = signingKeyPairFromSeed(new Uint8Array(32).fill(1));
  const signer = { role: 'node', key: encodeBase64url(key.publicKey) };
  const sign = (type: string, fields: object): string =>
    signStatement({ type, version: 1, federationId: null, epoch: 1, issuedAt: 1.7e12, signer, ...fields } as never, key)
      .text;
  const details = { name: 'Ada', contact: 'ada@example.org', softwareVersion: '0.11.0', protocolVersion: 1 };
  const urls = ['https://ada.example'];
  return {
    card: verifyCard(sign('guardian-card', { ...details, sealingKey: filled(9), ...card })),
    announcement: verifyUrlAnnouncement(sign('url-announcement', { urls, ...announcement }), signer.key),
  };
}

describe("a card's code", () => {
  const bundle = bundleOf();
  const code = encodeCardCode(bundle);

  it('is letters and digits, about half as long as the earlier form', () => {
    expect(code).toMatch(/^wardkeep-card1[a-z\d]+$/);
    expect(code.length).toBeLessThan(0.55 * encodeCardBundle(bundle).length);
  });

  it('keeps its released encoding', () => {
    expect(encodeBase64url(sha256(utf8(code)))).toBe('XNII6exchg45WDcbJJX1535ZmjNni6DtwdvqdfvySMg');
  });

  it('gives back both statements with every optional field', () => {
    const full = bundleOf(
      { name: 'Bo "Å" \\ 李', epoch: 3, reshareKey: filled(7) },
      { issuedAt: 1.8e12, contact: '市'.repeat(200), urls: ['https://a.example', 'https://b.example'] },
    );
    expect(parseCardBundle(encodeCardCode(full))).toEqual(full);
  });

  it.each([
    ['wrapped by a mail program', ` ${code.replace(/.{72}/g, '$&\r\n')}\n`],
    ['capitalised by a phone', `W${code.slice(1)}`],
  ])('is read when %s', (_, text) => {
    expect(parseCardBundle(text)).toEqual(bundle);
  });

  it('throws CARD_INVALID when cut short', () => {
    expect(() => parseCardBundle(code.slice(0, -1))).toThrow(expect.objectContaining({ code: 'CARD_INVALID' }));
  });

  it('gives the signed card or a coded error, whatever it holds', async () => {
    const outcomes = await outcomesOf(mutatedBytes(decodeBech32m('wardkeep-card', code)), (bytes) => {
      expect(parseCardBundle(encodeBech32m('wardkeep-card', bytes))).toEqual(bundle);
      return 'same';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['CARD_INVALID', expect.stringContaining('SIGNATURE')]));
  });
});
