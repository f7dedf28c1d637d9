import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '../../membership/federation-size.js';
import { mergeReports } from '../../replication/merge-reports.js';
import { joinHistories, ownerHistory, type OwnerHistory } from './owner-history.js';

const CHANGE = { backupId: 'a', claimId: 'claim', from: 'phone', to: 'second' };
const historyOf = (at: number, change = {}, sign = {}, renamed = ['r']): OwnerHistory => ({
  renamed,
  keyChanges: [{ ...CHANGE, ...change }],
  lastSigns: [{ backupId: 'a', by: 'second', at, ...sign }],
});
const report = (index: number, history?: OwnerHistory, isWitness = true) => ({
  index: parseGuardianIndex(index),
  ownerKey: 'phone',
  entries: [],
  isWitness,
  history,
});
const merge = (...reports: ReturnType<typeof report>[]) =>
  mergeReports(reports, FederationSize.of(4, 3, 3), 1000).history;

describe('when witnesses of a 3-of-4 federation report an owner’s history', () => {
  const two = [report(1, historyOf(10)), report(2, historyOf(20))];

  it.each([
    [0, 10],
    [999, 20],
  ])('keeps an honest time and no invented key if one reports the time %d', (at, expected) => {
    const liar = report(4, historyOf(at, { to: 'his own' }, {}, ['his']));
    expect(merge(liar, ...two, report(3, historyOf(30)))).toEqual(historyOf(expected));
  });

  it.each([
    ['has none', report(3)],
    ['is a repeat', report(2, historyOf(20))],
    ['is not from a witness', report(3, historyOf(20), false)],
    ['names other keys', report(3, historyOf(20, { from: 'other' }, { by: 'other' }, []))],
    ['names another item', report(3, historyOf(20, { backupId: 'b' }, { backupId: 'b' }, ['b']))],
  ])('keeps nothing if the third report %s', (_, third) => {
    expect(merge(...two, third)).toBeUndefined();
  });

  it('keeps several entries of a list, also if another list is empty', () => {
    const lastSigns = ['phone', 'second'].map((by) => ({ backupId: 'a', by, at: 10 }));
    const history = { keyChanges: [], lastSigns, renamed: ['b', 'c'] };
    expect(merge(...[1, 2, 3].map((index) => report(index, history)))).toEqual(history);
  });

  it('truncates a long history alike in any order, to a size that peers accept', () => {
    const many = Array.from({ length: 200 }, (_, at) =>
      historyOf(at, { to: `key ${at}` }, { backupId: `${at}` }, [`${at}`]),
    );
    const joined = ownerHistory.parse(joinHistories(many));
    expect([joined.keyChanges.length, joined.lastSigns.length]).toEqual([128, 128]);
    expect(Math.min(...joined.lastSigns.map(({ at }) => at))).toBe(72);
    expect(joinHistories(many.toReversed())).toEqual(joined);
  });
});
