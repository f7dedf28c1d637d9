import { expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '@wardkeep/protocol/internal';
import { willsIn } from './will-status.js';

const config = { size: FederationSize.defaults(3) };
const WILL = { backupId: 'A'.repeat(22), manifestId: 'A'.repeat(43), committedAt: 1, approvalsNeeded: 2, readyAt: 5 };

it.each([
  ['one guardian invents it, twice', [['ready', 'ready'], [], []], []],
  ['one guardian is ahead', [['taken-over'], ['waiting'], ['waiting']], ['waiting']],
  ['one guardian objects', [['ready'], ['vetoed'], ['ready']], ['ready']],
  ['one of two that respond has a veto', [['ready'], ['vetoed']], ['vetoed']],
  ['a later release reports another stage', [['ready'], ['new'], ['new']], ['unsupported']],
])('reports the stage that a quorum has reached when %s', (_, reports, expected) => {
  const responses = reports.map(
    (each, at) => [parseGuardianIndex(at + 1), { wills: each.map((status) => ({ ...WILL, status })) }] as const,
  );
  expect(willsIn(new Map(responses), config).map(({ status }) => status)).toEqual(expected);
});
