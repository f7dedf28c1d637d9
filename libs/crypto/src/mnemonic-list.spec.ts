import { describe, expect, it } from '@jest/globals';
import { ENGLISH_MNEMONICS, otherMnemonicLists } from './mnemonic-list.js';

const PHRASES = {
  english: 'legal winner thank year wave sausage worth useful legal winner thank yellow',
  spanish: 'ligero vista talar yogur venta queso yacer trozo ligero vista talar zafiro',
  french: 'implorer visage sonnette voyage véloce pourpre volaille tribunal implorer visage sonnette voyelle',
  japanese: 'そつう れきだい ほんやく わかす りくつ ばいか ろせん やちん そつう れきだい ほんやく わかめ',
  korean: '실장 활동 큰절 흔적 형제 제대로 훈련 한글 실장 활동 큰절 흔히',
  chinese: '枪 疫 霉 尝 俩 闹 饿 贤 枪 疫 霉 卿',
};

describe('BIP-39 word lists', () => {
  it.each(Object.entries(PHRASES))('recognise a mnemonic in %s', async (_, phrase) => {
    const words = phrase.split(' ');
    const lists = [ENGLISH_MNEMONICS, ...(await otherMnemonicLists())];
    const [list, ...others] = lists.filter((each) => each.isMnemonic(words));
    expect(others).toEqual([]);
    expect(words.map((word) => list?.find(word))).toEqual(words);
    expect(list?.isMnemonic(words.toReversed())).toBe(false);
  });

  it('include nine languages besides English', async () => {
    expect(await otherMnemonicLists()).toHaveLength(9);
  });
});

describe('when a mnemonic word is abbreviated', () => {
  it.each([
    ['WINN', 'winner'],
    ['winne', 'winner'],
    ['act', 'act'],
    ['acto', 'actor'],
    ['win', 'win'],
    ['wint', 'winter'],
  ])('resolves %s to %s', (typed, word) => {
    expect(ENGLISH_MNEMONICS.find(typed)).toBe(word);
  });

  it.each(['', 'wi', 'lega1', 'winnr', 'winners', 'sausge'])('finds no word for %j', (typed) => {
    expect(ENGLISH_MNEMONICS.find(typed)).toBeNull();
  });

  it('ignores Latin accents, but requires the voicing marks of kana', async () => {
    const lists = await otherMnemonicLists();
    const meant = (typed: string) => lists.flatMap((list) => list.find(typed) ?? []);
    expect(meant('accion')).toEqual(['acción']);
    expect(meant('veloce')).toEqual(['véloce', 'veloce']);
    expect(meant('はいか')).toEqual([]);
    expect(meant('ばいか')).toEqual(['ばいか']);
  });

  it('does not complete Korean prefixes, where four letters are ambiguous', async () => {
    const lists = await otherMnemonicLists();
    expect(lists.flatMap((list) => list.find('제대') ?? [])).toEqual([]);
  });
});
