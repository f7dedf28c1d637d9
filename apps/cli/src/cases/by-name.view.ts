import type { CaseBackup } from '@wardkeep/operator';
import type { MatchGround, SeedDoubt } from '@wardkeep/protocol/internal';
import { formatTime } from '../terminal/time.js';

const GROUNDS: Readonly<Record<MatchGround, string>> = Object.freeze({
  kit: 'by the kit',
  contact: 'by the stated number or address',
  member: 'as a known member',
});

const DOUBTS: Readonly<Record<SeedDoubt, string>> = Object.freeze({
  'contact-only': 'it was matched only by a number or address',
  unrenewed: 'an earlier recovery took it over and never renewed it',
  'several-keys': 'backups of several keys fit',
  'after-loss': 'it was saved after the phone was lost',
});

/** What a guardian must know before she matches a version that has no sentence. */
export function byNameLines({ byName, invitedBy, claimAgainAt }: CaseBackup): string[] {
  if (byName === undefined) return [];
  const { isMatched, hasContact, savedAt, matches, doubt } = byName;
  const grounds = hasContact ? '--kit, --stated-contact or --member' : '--kit or --member';
  return [
    isMatched ? 'matched to the claim' : `papers alone do not open it: guardians must give ${grounds}`,
    `versions saved ${savedAt.map((at) => formatTime(at)).join(', ')}`,
    ...(invitedBy === undefined
      ? []
      : [`invited by ${invitedBy.guardian}, with ${invitedBy.isSlip ? 'a slip in this name' : 'an open invite'}`]),
    ...(invitedBy?.isCancelled === true
      ? ['that slip has since been cancelled as lost: someone else may have used it']
      : []),
    ...matches.map(
      ({ guardian, ground, lostAt }) =>
        `${guardian} matched it ${GROUNDS[ground]}${lostAt === null ? '' : `; phone lost ${formatTime(lostAt)}`}`,
    ),
    ...(doubt === null ? [] : [`the claimant must move its funds to a new seed: ${DOUBTS[doubt]}`]),
    ...(claimAgainAt === undefined
      ? []
      : [`the owner key dropped the sentence; only a claim opened from ${formatTime(claimAgainAt)} needs none`]),
  ];
}
