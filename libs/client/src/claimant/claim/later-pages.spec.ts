import { describe, expect, it } from '@jest/globals';
import { type ClaimPage, FederationSize } from '@wardkeep/protocol/internal';
import { type Outcome, UnreachableError } from '../../core/index.js';
import type { VerifiedClaimResponse } from './claim-response.js';
import { withLaterPages } from './later-pages.js';

const SIZE = FederationSize.of(4, 3, 3);
/** The manifest ids on each page of a guardian's list; null where it fails. */
type List = (page: number) => readonly string[] | null | undefined;

function pageOf(index: number, list: List, from: number): Outcome<VerifiedClaimResponse> {
  const ids = list(from);
  if (!ids) return { index, kind: 'unreachable', error: new UnreachableError(index, 'GUARDIAN_TIMEOUT') };
  const more = list(from + 1) !== undefined && { nextPage: { from: from + 1, skip: 0 } };
  const value = { backups: ids.map((id) => ({ manifest: { id } })), ...more };
  return { index, kind: 'ok', value: value as unknown as VerifiedClaimResponse };
}

async function follow(...lists: List[]) {
  const ask = async (pages: ReadonlyMap<number, ClaimPage>) =>
    [...pages].map(([index, { from }]) => pageOf(index, lists[index - 1]!, from));
  const outcomes = await withLaterPages(
    lists.map((list, at) => pageOf(at + 1, list, 0)),
    SIZE,
    ask,
  );
  return outcomes.map((each) =>
    each.kind === 'ok' ? each.value.backups.map(({ manifest }) => manifest.id).join('') : each.kind,
  );
}

const listOf =
  (...pages: (string | null)[]): List =>
  (page) =>
    pages[page] === null ? null : pages[page]?.split('');

describe('withLaterPages', () => {
  it('follows t guardians through every page, and lists no version twice', async () => {
    const long = listOf('ab', 'ac', 'd', 'e', 'f', 'g');
    expect(await follow(long, long, long, listOf('a'))).toEqual(['abcdefg', 'abcdefg', 'abcdefg', 'a']);
  });

  it('follows fewer than t whose lists are a little longer', async () => {
    expect(await follow(listOf('a', 'b'), listOf('ab'), listOf('ab'))).toEqual(['ab', 'ab', 'ab']);
  });

  it('leaves a guardian whose list never ends', async () => {
    expect(await follow((page) => [String(page)], listOf('a'), listOf('a'))).toEqual(['012', 'a', 'a']);
  });

  it('does not take half a list for a whole one', async () => {
    const whole = listOf('a', 'b');
    expect(await follow(whole, whole, whole, listOf('a', null))).toEqual(['ab', 'ab', 'ab', 'unreachable']);
  });
});
