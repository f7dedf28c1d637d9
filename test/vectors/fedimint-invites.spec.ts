import { describe, expect, it } from '@jest/globals';
import { decodeBech32m, encodeBech32m } from '@wardkeep/crypto/internal';
import { mergeFedimintInvites } from '@wardkeep/protocol/internal';
import { fedimintInvite, mutatedBytes, outcomesOf, type TestInvite } from '@wardkeep/testing';

const of = (guardians: TestInvite['guardians'], rest: Partial<TestInvite> = {}): string =>
  fedimintInvite({ federation: 1, guardians, ...rest });
const merged = (...invites: string[]): string[] => mergeFedimintInvites(invites).map(({ invite }) => invite);

describe('mergeFedimintInvites', () => {
  it('reads the ID of the test vector in fedimint-core, and writes the same invite', () => {
    const invite =
      'fed11qgqpu8rhwden5te0vejkg6tdd9h8gepwd4cxcumxv4jzuen0duhsqqfqh6nl7sgk72caxfx8khtfnn8y436q3nhyrkev3qp8ugdhdllnh86qmp42pm';
    const federationId = 'bea7ff4116f2b1d324c7b5d699cce4ac7408cee41db2c88027e21b76fff3b9f4';
    expect(mergeFedimintInvites([invite])).toEqual([{ federationId, invite, guardians: 1, fallbacks: [] }]);
  });

  it('gives one invite for each federation, whatever the form, case, order and repeats', () => {
    const [other, ...own] = [of([0], { federation: 2 }), of([300]), of([2, 0], { form: 'fedimint' }), of([0, 1])];
    expect(mergeFedimintInvites([other, ...own, ` ${of([300]).toUpperCase()}\n`])).toEqual([
      { federationId: '01'.repeat(32), invite: of([0, 1, 2, 300]), guardians: 4, fallbacks: own },
      { federationId: '02'.repeat(32), invite: other, guardians: 1, fallbacks: [] },
    ]);
  });

  it('keeps an API secret that only one invite has, and gives it to no other federation', () => {
    const other = of([0], { federation: 2 });
    expect(merged(of([0], { secret: 'ötter' }), of([1]), other)).toEqual([of([0, 1], { secret: 'ötter' }), other]);
  });

  it('takes the later of two addresses or secrets, and offers the earlier as a fallback', () => {
    const moved = [0, 'wss://moved.example/'] as const;
    const fallbacks = [of([0, 1], { secret: 'old' }), of([moved], { secret: 'new' })];
    const invite = of([moved, 1], { secret: 'new' });
    expect(mergeFedimintInvites(fallbacks)).toMatchObject([{ invite, guardians: 2, fallbacks }]);
  });

  it('keeps each unknown part once', () => {
    const extra = Array.from({ length: 250 }, (_, at) => [at + 3] as const);
    expect(merged(of([0], { extra }), of([1], { extra }))).toEqual([of([0, 1], { extra })]);
  });

  it('names as many guardians as fit into 1,023 characters, and keeps the secret', () => {
    const guardians = Array.from({ length: 10 }, (_, peer) => [peer, `iroh://${String(peer).repeat(64)}`] as const);
    const all = (secret: string) => guardians.map((each) => of([each], { secret, extra: [[9, ...Buffer.alloc(80)]] }));
    const [fits, tooLong] = ['s'.repeat(69), 's'.repeat(70)];
    expect(merged(...all(fits))).toEqual([of(guardians.slice(0, 7), { secret: fits })]);
    expect(merged(...all(fits))[0]).toHaveLength(1023);
    expect(mergeFedimintInvites(all(tooLong))).toMatchObject([{ guardians: 6, fallbacks: all(tooLong) }]);
  });

  it('returns the given invite if not even one guardian fits', () => {
    const long = of([0], { secret: 's'.repeat(700), form: 'fedimint' });
    expect(merged(long)).toEqual([long]);
  });

  it.each([
    ['no parts', encodeBech32m('fed1', Uint8Array.of(7))],
    ['no guardian', of([])],
    ['a damaged address', of([[1, 'wss:/\u0007guardian']], { form: 'fedimint' })],
    ['a guardian cut short', of([1], { extra: [[0, 7]] })],
    ['a secret cut short', of([1], { extra: [[2, 7]] })],
  ])('leaves out a stored invite with %s, which would spoil the others', (_, damaged) => {
    expect(merged(damaged, of([0]))).toEqual([of([0])]);
  });

  it('throws FEDIMINT_WALLET_INVALID with the position of a mistyped invite', () => {
    expect(() => merged(of([0]), of([1]).slice(0, -1))).toThrowCode('FEDIMINT_WALLET_INVALID');
    expect(() => merged(of([0]), of([1]).slice(0, -1))).toThrow('invite 2 is');
  });

  it('gives invites that merge to themselves, or a coded error, for any bytes', async () => {
    const outcomes = await outcomesOf(mutatedBytes(decodeBech32m('fed1', of([0, 1], { secret: 's' }))), (bytes) => {
      const invites = merged(encodeBech32m('fed1', bytes));
      expect(merged(...invites)).toEqual(invites);
      return invites.length === 0 ? 'left out' : 'merged';
    });
    expect(outcomes).toEqual(expect.arrayContaining(['left out', 'merged']));
  });
});
