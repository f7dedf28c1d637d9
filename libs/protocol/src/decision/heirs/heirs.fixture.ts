/** Inheritance claims of the specs: what guardians say of them, and what owners ask. */
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { CLAIM_ID, NOW, voteOf } from '../../claims/claims.fixture.js';
import { verifyGuardianStatement } from '../../membership/guardian-statement.js';
import { FIRST, guardianStatement, type Federation } from '../../membership/members.fixture.js';
import type { InheritancePolicy } from '../../statements/backups.js';
import type { KnownPolicy } from '../conditions/applicable-policies.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';
import { ballotsOf, type KnownVote, type KnownVouch } from '../votes/vote.js';
import type { LaterCheck } from './death-checks.js';
import type { Match } from './heirs-certificate.js';
import type { Certified } from './waiting.js';

export const DAY = 86_400_000;
export const digestOf = (name: string): string => encodeBase64url(sha256(utf8(name)));
export const BACKUP = encodeBase64url(sha256(utf8('backup')).subarray(0, 16));
export const [NOTARY, SPOUSE, JOIN, NAME] = ['notary', 'spouse', 'join', 'name'].map(digestOf) as [
  string,
  string,
  string,
  string,
];

export const TERMS: HeirsTerms = {
  waitingSeconds: (30 * DAY) / 1000,
  approvals: 0,
  named: [{ digest: NOTARY, guardianIndex: null }],
  asksNamed: true,
  together: 1,
  standIn: true,
  papers: [],
  notBefore: 0,
  silenceSeconds: 0,
  isThroughRecovery: false,
};

export const DEATH = { names: [NAME], date: '2026-02-28', check: 'register', independent: true };

export function approvalBy(
  index: number,
  death: object = {},
  federation: Federation = FIRST,
  knownAt = NOW,
): KnownVote {
  return { vote: voteOf(index, 'approve', { death: { ...DEATH, ...death } }, federation), knownAt };
}

/** What a guardian ticks; the claimant as the notary, and all papers seen, unless it says otherwise. */
export function matchBy(index: number, changes: object = {}, federation: Federation = FIRST): Match {
  const { config, membership } = federation;
  const fields = {
    claimId: CLAIM_ID,
    configId: config.id,
    number: 1,
    seen: [
      { kind: 'death', digest: null },
      { kind: 'identity', digest: null },
    ],
    backups: [{ backupId: BACKUP, persons: [{ personId: CLAIM_ID, executorDigest: NOTARY }] }],
    ...changes,
  };
  return verifyGuardianStatement(guardianStatement(config, index, 'match', fields), 'match', membership);
}

export function laterCheckBy(index: number, knownAt = NOW, { config, membership } = FIRST): LaterCheck {
  const text = guardianStatement(config, index, 'death-confirmation', { claimId: CLAIM_ID, check: 'original' });
  return { confirmation: verifyGuardianStatement(text, 'death-confirmation', membership), knownAt };
}

export function certifiedBy(index: number, at: number, votes: readonly KnownVote[], federation = FIRST): Certified {
  const ids = votes.map(({ vote }) => vote.statement.id);
  const text = guardianStatement(federation.config, index, 'certified', {
    claimId: CLAIM_ID,
    backupId: BACKUP,
    votes: ids,
    at,
  });
  return verifyGuardianStatement(text, 'certified', federation.membership);
}

export const ballotsWith = (
  votes: readonly KnownVote[],
  { membership }: Federation = FIRST,
  vouches: KnownVouch[] = [],
) => ballotsOf(votes, vouches, membership);

export const inheritancePolicyOf = (
  number: number,
  day: number,
  inheritance: Partial<InheritancePolicy>,
  plan: string | null = null,
) =>
  ({
    body: {
      number,
      paths: { inheritance: { ...ASKS, ...inheritance } },
      plan: plan === null ? null : { content: plan, keyForOwner: '' },
    } as never,
    receivedAt: day * DAY,
  }) satisfies KnownPolicy;

const ASKS: InheritancePolicy = {
  executors: [{ digest: NOTARY }],
  together: 1,
  standIn: false,
  papers: [],
  notBefore: null,
  silenceSeconds: 0,
};
