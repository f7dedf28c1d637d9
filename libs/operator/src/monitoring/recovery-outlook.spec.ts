import { expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '@wardkeep/protocol/internal';
import { deriveRecoveryOutlook, type GuardianState, type RecoveryFacts } from './recovery-outlook.js';

const NOW = 1000;
const size = FederationSize.of(4, 3, 3);
const ALL = [1, 2, 3, 4];

function outlookOf(states: GuardianState[], more: Partial<RecoveryFacts> = {}, dates: (number | null)[] = []) {
  const guardians = states.map((state, at) => ({
    index: parseGuardianIndex(at + 1),
    state,
    notBefore: dates[at] ?? null,
  }));
  return deriveRecoveryOutlook({ size, guardians, isFrozen: false, holdings: [], now: NOW, ...more });
}

it.each(['paused', 'restored', 'unready', 'away'] as const)('does not count a guardian that is %s', (state) => {
  expect(outlookOf(['ready', 'ready', 'ready', state]).isPossible).toBe(true);
  expect(outlookOf(['ready', 'ready', state, state]).isPossible).toBe(false);
});

it('promises nothing while the guardians pause for a reshare', () => {
  const outlook = outlookOf(['ready', 'ready', 'ready', 'ready'], { isFrozen: true }, [2000, 2000, 2000, 2000]);
  expect(outlook).toMatchObject({ isPossible: false, notBefore: null });
});

it('gives the date on which a quorum releases, and none while that quorum is missing', () => {
  const dates = [2000, 3000, 4000, 9000];
  expect(outlookOf(['ready', 'ready', 'ready', 'ready'], {}, dates).notBefore).toBe(4000);
  expect(outlookOf(['away', 'ready', 'ready', 'ready'], {}, dates).notBefore).toBe(9000);
  expect(outlookOf(['ready', 'paused', 'paused', 'away'], {}, dates).notBefore).toBeNull();
  expect(outlookOf(['ready', 'ready', 'ready', 'ready'], {}, [900, NOW, null, 9000]).notBefore).toBeNull();
});

it.each([
  ['all four hold it', { holders: 4, among: ALL }, true],
  ['the absent guardian may be one of three holders', { holders: 3, among: ALL }, false],
  ['the three ready guardians hold it', { holders: 3, among: [1, 2, 3] }, true],
  ['one of the three lacks it', { holders: 2, among: [1, 2, 3] }, false],
])('judges a backup while one guardian is away and %s', (_, bound, isCovered) => {
  const holdings = [{ holders: 4, among: ALL }, bound];
  expect(outlookOf(['ready', 'ready', 'ready', 'away'], { holdings }).coversAllBackups).toBe(isCovered);
});
