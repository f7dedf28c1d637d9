import { describe, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/operator';
import { backupsToMatch, draftOfMatch, matchOf, STAND_IN } from './match-draft.js';

const named = [
  { digest: 'bruno', identity: null, sameAs: 'claim' },
  { digest: 'notary', identity: null, sameAs: null },
];
const backup = (backupId: string, backupVersion: number, heirs: object = { named }) => ({
  backupId,
  backupVersion,
  heirs,
});
const ONE = {
  claimId: 'claim',
  heirs: { claimant: null, joins: [{ joinId: 'join', identity: null }] },
  backups: [backup('will', 1), backup('will', 2), backup('open', 1, { named: [] })],
} as unknown as CaseView;
const tick = (
  draft: ReturnType<typeof draftOfMatch>,
  backupId: string,
  persons = draft.backups[backupId]!.persons,
) => ({
  ...draft,
  backups: { ...draft.backups, [backupId]: { isTicked: true, persons } },
});

describe('when an operator drafts a match of backups and heirs', () => {
  it('selects no backup by default, and preselects the executor with the same name', () => {
    expect(backupsToMatch(ONE).map(({ backupVersion }) => backupVersion)).toEqual([2, 1]);
    const draft = draftOfMatch(ONE, undefined);
    expect(draft.backups.will).toEqual({ isTicked: false, persons: { claim: 'bruno' } });
    expect(matchOf(ONE, draft)).toEqual({ seen: [], backups: [] });
  });

  it('maps each heir to a named executor or marks them as a stand-in', () => {
    const draft = tick(draftOfMatch(ONE, undefined), 'will', { claim: 'bruno', join: STAND_IN });
    expect(matchOf(ONE, { ...draft, seen: ['death/', 'identity/abc'] })).toEqual({
      seen: [
        { kind: 'death', digest: null },
        { kind: 'identity', digest: 'abc' },
      ],
      backups: [
        {
          backupId: 'will',
          persons: [
            { personId: 'claim', executorDigest: 'bruno' },
            { personId: 'join', executorDigest: null },
          ],
        },
      ],
    });
  });

  it('matches nobody unasked if the owner has removed every heir', () => {
    const view = { ...ONE, backups: [backup('will', 1, { named: [], namesNobody: true })] } as unknown as CaseView;
    const draft = draftOfMatch(view, undefined);
    expect(matchOf(view, tick(draft, 'will')).backups).toEqual([]);
    expect(matchOf(view, tick(draft, 'will', { claim: STAND_IN })).backups).toMatchObject([{ backupId: 'will' }]);
  });

  it('omits a ticked backup that names no participant, and matches the claimant if it names nobody', () => {
    const draft = draftOfMatch(ONE, undefined);
    expect(matchOf(ONE, tick(tick(draft, 'open'), 'will', { claim: '' })).backups).toMatchObject([
      { backupId: 'open' },
    ]);
    expect(matchOf(ONE, tick(draft, 'open'))?.backups[0]?.persons).toEqual([
      { personId: 'claim', executorDigest: null },
    ]);
  });

  it('prefills the draft from the previous match', () => {
    const draft = tick(draftOfMatch(ONE, undefined), 'will', { join: STAND_IN });
    const said = matchOf(ONE, { ...draft, seen: ['other/'] });
    expect(draftOfMatch(ONE, said as never)).toEqual({
      seen: ['other/'],
      backups: { ...draft.backups, will: { isTicked: true, persons: { join: STAND_IN } } },
    });
  });
});

describe('when an override has restored a version', () => {
  it('offers that version for the match, not the thief’s', () => {
    const backups = [1, 2].map((version) => ({ ...backup('will', version), isSuperseded: version === 2 }));
    expect(backupsToMatch({ backups } as unknown as CaseView)).toMatchObject([{ backupVersion: 1 }]);
  });
});
