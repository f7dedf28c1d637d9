// Truthful guardians match backups without a sentence, on the ground that the claimant really has.
import type { BackupMatchRequest, CaseView } from '@wardkeep/operator';
import { type BackupId, kitIdOf } from '@wardkeep/protocol/internal';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import type { Decision, Ground } from '../oracle/history.js';
import { inForce } from '../oracle/quorums.js';
import { claimedItems, fits, newestOf, numberOf, type RealClaim, type RealItem } from '../people.js';
import { type Guardian, OperatorError } from '../world/guardian.js';
import { command, NO_ARGS } from './command.js';
import { decide, hasSigned } from './decision.js';

interface Draft {
  readonly request: BackupMatchRequest;
  /** Tells the oracle that it was signed. */
  note(signed: Decision): void;
}

const hasLackedSentence = ({ versions }: RealItem): boolean => versions.some(({ isByName }) => isByName);

/** She names the day on which she lost the first phone that still holds an item. Heirs are not asked. */
function lostAtOf({ kind, claimant, owner }: RealClaim): number | null {
  const times = owner.items.flatMap(({ device }) => device.lostAt ?? []);
  return kind === 'recovery' && claimant === owner.name && times.length > 0 ? Math.min(...times) : null;
}

function groundsFor(ground: Ground, person: string, ids: readonly BackupId[]): BackupMatchRequest['grounds'] {
  if (ground === 'contact') return [{ kind: ground, stated: numberOf(person).replace('+254', '0') }];
  return ids.map((backupId) =>
    ground === 'kit' ? { kind: ground, code: kitIdOf(backupId) } : { kind: ground, backupId },
  );
}

/** The match that a guardian can sign; null if the claimant's ground fits nothing in the case. */
export async function draftMatch(life: Life, claim: RealClaim, guardian: Guardian): Promise<Draft | null> {
  const { owner, tie } = claim;
  const hers = tie?.to === owner.name ? owner.items.filter(hasLackedSentence) : [];
  const others = owner.lookalikes.filter((each) => fits(claim, each));
  if (tie === null || hers.length + others.length === 0) return null;
  const view: CaseView | null = await guardian.operate('GET', `/cases/${claim.claimId}`).catch((error: unknown) => {
    // Tolerance: a newcomer may not have the case yet, and then refuses the vote too.
    if (error instanceof OperatorError && life.reshare !== null) return null;
    throw error;
  });
  const isShown = ({ manifestId }: { manifestId: string }): boolean =>
    view?.backups.some(
      (each) => each.manifestId === manifestId && (tie.ground !== 'contact' || each.byName?.hasContact !== false),
    ) === true;
  const items = hers.filter(({ versions }) => versions.some((each) => each.isByName && isShown(each)));
  const ids = [...items, ...others.filter(isShown)].map(({ backupId }) => backupId!);
  // No promise says which number counts once a thief has changed it. `test/theft` plays that.
  const isNumberHers = items.every(({ policies }) =>
    policies.every(({ isByThief, mail }) => !isByThief && mail !== null),
  );
  if (ids.length === 0 || (tie.ground === 'contact' && !isNumberHers)) return null;
  // An earlier claimant may have seen the id of a backup that had a sentence, so a guardian who knows her says so instead.
  const hadSentence = items.some(({ versions }) => versions.some(({ isByName }) => !isByName));
  const ground = tie.ground === 'kit' && hadSentence ? 'member' : tie.ground;
  const lostAt = lostAtOf(claim);
  return {
    request: { grounds: groundsFor(ground, tie.to, ids), lostAt },
    note: (signed) => void claim.backupMatches.push(...items.map((item) => ({ ...signed, item, ground, lostAt }))),
  };
}

export async function collectBackupMatches(
  life: Life,
  claim: RealClaim,
  guardians: readonly Guardian[],
): Promise<void> {
  for (const guardian of guardians) {
    const draft = await draftMatch(life, claim, guardian);
    if (draft === null) continue;
    const signed = await decide(life, { guardian, claim }, 'backup-match', draft.request);
    if (signed !== null) draft.note(signed);
    await life.settle();
  }
}

/** The approvers who have yet to match one of her items. */
function latecomers(life: Life, claim: RealClaim): Guardian[] {
  const approvals = inForce(life.situationOf(claim.owner), claim, claim.approvals);
  const items = claim.tie?.to === claim.owner.name ? claimedItems(claim).filter((item) => newestOf(item).isByName) : [];
  return life.federation.up.filter(
    (guardian) =>
      hasSigned(approvals, guardian) &&
      items.some(
        (item) =>
          !hasSigned(
            claim.backupMatches.filter((each) => each.item === item),
            guardian,
          ),
      ),
  );
}

/** The claimant comes back with her ground, or a backup has appeared since the meeting. */
export const matchBackups = command({
  name: 'match-backups',
  weight: 20,
  args: NO_ARGS,
  targets: (life) => life.openClaims.filter((claim) => latecomers(life, claim).length > 0),
  async run(life, claim) {
    await collectBackupMatches(life, claim, latecomers(life, claim));
    await checkReleases(life, claim);
  },
});

/** A claimant states her own number, which no backup has. Each guardian enters it, and is refused. For scripts. */
export const stateOtherNumber = command({
  name: 'state-other-number',
  weight: 0,
  args: NO_ARGS,
  targets: (life) => life.openClaims.filter(({ tie, owner }) => tie !== null && tie.to !== owner.name),
  async run(life, claim) {
    const request = { grounds: groundsFor('contact', claim.tie!.to, []), lostAt: null };
    for (const guardian of life.federation.up) {
      const isRefused = await guardian.operate('POST', `/cases/${claim.claimId}/backup-match`, request).then(
        () => false,
        (error: unknown) => {
          if (error instanceof OperatorError) return true;
          throw error;
        },
      );
      if (!isRefused) life.fail('safety', `${guardian.name} accepts a number that nobody enrolled for ${claim.name}`);
    }
    await life.settle();
  },
});
