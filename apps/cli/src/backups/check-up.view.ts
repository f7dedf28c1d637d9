import { type CheckUpResult, type Exposure, isInOtherEpoch, type PendingAct } from '@wardkeep/client/internal';
import { isClosedStatus, verificationWords } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { formatTime } from '../terminal/time.js';
import { shownLabel } from './choose-backup.js';
import { closedLines } from './closed.view.js';
import { overrideLines } from './overridden.view.js';
import { pendingActLines } from './pending-acts.view.js';
import { postQuantumAdvice, postQuantumLines } from './post-quantum.view.js';
import { type ReleaseDates, whenOf } from './release-date.view.js';
import { shortageLines, slowLines } from './shortage.view.js';

/** Whether a veto would change nothing for this backup. */
const isOver = (status: string): boolean => isClosedStatus(status) || status === 'released';

/** A line warns unless it is marked as calm, so that no new warning can stand beside "you need not do anything". */
type Line = string | { readonly calm: string };
const calm = (text: string): Line => ({ calm: text });

/**
 * The findings of a check-up, with advice.
 *
 * @param opened - claims opened on this device
 */
export function checkUpLines(
  {
    backups,
    claims,
    exposures = [],
    pendingActs = [],
    otherBackups = [],
    deaths,
    moved,
    attended,
    claimsKnown,
    clockAheadMs,
    guardians,
  }: CheckUpView & { readonly exposures?: readonly Exposure[]; readonly pendingActs?: readonly PendingAct[] },
  willIds: readonly string[] = [],
  opened: readonly { readonly claimId: string }[] = [],
): string[] {
  // Rejections caused by a wrong clock or another epoch say nothing about what the guardians hold.
  const checked = clockAheadMs === null && !isInOtherEpoch(guardians) ? backups : [];
  // A notice is reported once per backup, and a check-in on any of them answers it.
  const notices = new Map(deaths.filter(({ isAnswered }) => !isAnswered).map((death) => [death.heardAt, death]));
  const lines: Line[] = [
    ...(attended === null ? [] : attendedLines(attended).map(calm)),
    ...checked.flatMap((backup) => [
      ...backupLines({ ...backup, label: shownLabel(backup, willIds) }),
      ...overrideLines(backup),
    ]),
    ...otherBackups.map((id) =>
      calm(`Your item ${id} is not in this folder. To change it, use the device that made it, or recover it.`),
    ),
    ...postQuantumAdvice(checked).map(calm),
    ...[...notices.values()].flatMap(deathLines),
    ...exposures.flatMap(({ backupId, kind }) => [
      `RELEASED: ${RELEASES[kind ?? 'other'].replace('ID', () => backupId)}.`,
      '  If that was not you, move your funds and call your guardians. Renewing the backup does not take the secret back.',
      `  Afterwards: wardkeep answer moved --backup=${backupId}. If it was you: wardkeep answer mine --backup=${backupId}`,
    ]),
    ...pendingActLines(pendingActs),
    ...(claims.length + exposures.length === 0 && claimsKnown && pendingActs.every(({ type }) => type !== 'veto')
      ? [calm(noClaimsLine(backups))]
      : []),
    ...(claimsKnown ? [] : ['UNKNOWN whether there are claims.']),
    ...slowLines(guardians),
    ...[...new Set(claims.map(({ claimId }) => claimId))].flatMap((id) =>
      claimLines(
        claims.filter(({ claimId }) => claimId === id),
        willIds,
        opened.some(({ claimId }) => claimId === id),
      ),
    ),
  ];
  const needsNothing = checked.length > 0 && lines.every((line) => typeof line !== 'string');
  return [
    ...(moved === null ? [] : moveLines(moved)),
    ...(moved !== null && needsNothing ? ['The current guardians hold your backup; you need not do anything.'] : []),
    ...lines.map((line) => (typeof line === 'string' ? line : line.calm)),
  ];
}

/** Guardians that have lost a version may also have forgotten that this device owns the older one. */
const noClaimsLine = (backups: CheckUpView['backups']): string =>
  backups.some(({ isLost }) => isLost)
    ? `The guardians report no claim, but this device may not see one on a ${backups.some(({ isRecoveryForgotten }) => isRecoveryForgotten) ? 'forgotten' : 'LOST'} backup.`
    : 'No claims to warn you about.';

const RELEASES = {
  recovery: 'another device has recovered your backup ID',
  inheritance: 'an heir has received your backup ID',
  other: 'a claim has opened or taken over your item ID, which is not on this device',
};
const OPENED = '  It has opened this backup.';
const WILL_MOVED =
  '  It has taken over this will unopened, unless you could recover it yourself then. If that was not you, call your guardians.';

/** One alarm for a claim, with each backup that it concerns. */
function claimLines(items: readonly OwnerClaimView[], willIds: readonly string[], isOwn: boolean): Line[] {
  const leading = items.find(({ status }) => !isOver(status)) ?? items[0];
  if (leading === undefined) return [];
  const { words, claimId, kind, openedAt, approvals, awaitedGuardians } = leading;
  const [other] = isOwn ? [] : items.flatMap(({ otherItem }) => otherItem ?? []);
  const command = `wardkeep veto "${words.join(' ')}"`;
  // Approvals can be revoked after a release, and their number would then misstate how it came about.
  const count = isOver(leading.status) || leading.status === 'released' ? '' : `, ${String(approvals)} approvals`;
  const lines = [
    `CLAIM ${claimId}: ${leading.status}, opened ${formatTime(openedAt)}${count}`,
    ...(kind === 'inheritance' ? ['  someone has reported your death and claims as your heir'] : []),
    ...items.flatMap(({ backupId, status, isForOtherItem, ...dates }) => [
      `  on backup ${backupId}${status === leading.status ? '' : `: ${status}`}`,
      ...(isForOtherItem === true
        ? ['  it would open not this backup, but an item that your former device holds']
        : []),
      ...(dates.releasableAt === null || isOver(status) ? [] : [`  released ${whenOf(dates.releasableAt, dates)}`]),
      ...(status === 'released' ? [kind === 'recovery' && willIds.includes(backupId) ? WILL_MOVED : OPENED] : []),
    ]),
    ...(other === undefined
      ? []
      : otherItemLines({ ...other, ...(awaitedGuardians && { awaitedGuardians }) }, command)),
    ...(other !== undefined || isOver(leading.status) ? [] : [`  If you did not open it: ${command}`]),
  ];
  const hasEnded = items.every(({ status, otherItem }) => isClosedStatus(status) && otherItem === undefined);
  return hasEnded ? lines.map(calm) : lines;
}

function otherItemLines(dates: ReleaseDates, command: string): string[] {
  const when = dates.releasableAt === null ? '' : `, ${whenOf(dates.releasableAt, dates)}`;
  return [
    `  It can still reach an item that your former device holds${when}.`,
    `  If you did not open it, or have lost the device that did: ${command}`,
  ];
}

function deathLines({ backupId, heardAt, answerBy }: CheckUpView['deaths'][number]): string[] {
  const step =
    answerBy > Date.now()
      ? `Check in by ${formatTime(answerBy)}, or your heirs will be notified`
      : `The time to answer ended ${formatTime(answerBy)}, so your heirs may have been notified. Check in now`;
  return [
    `A GUARDIAN RECEIVED A NOTICE OF YOUR DEATH: ${formatTime(heardAt)}.`,
    `  ${step}: wardkeep check-in --backup ${backupId}`,
  ];
}

function backupLines(backup: CheckUpView['backups'][number]): Line[] {
  const { label, backupId, backupVersion, healthy, guardians, takenOver } = backup;
  const name = `${label} (${backupId}, version ${String(backupVersion)})`;
  if (takenOver !== null) {
    const { at, approvals } = takenOver;
    return [
      `${name}: recovered and taken over on ${formatTime(at)}, by a claim that ${String(approvals)} guardians approved. This device is no longer the owner.`,
      '  If that was not you, move your funds to a new wallet and call your guardians now; the printed kit says how.',
    ];
  }
  if (backup.isErased === true) return [calm(`${name}: erased. Your guardians can no longer open it.`)];
  if (backup.replacedBy !== undefined && backup.deletedFrom === undefined)
    return [
      `${name}: REPLACED by version ${String(backup.replacedBy)} from another device with your Wardkeep key. It may have other secrets and words.`,
      '  If that was you, use that device. If not, call your guardians now.',
    ];
  return [
    calm(`${name}: ${String(healthy)} of ${String(guardians.length)} guardians have proven that they hold their part.`),
    ...(backup.holds?.some((each) => each !== label) === true ? [calm(`  It holds: ${backup.holds.join(', ')}`)] : []),
    ...guardians
      .filter(({ holding }) => holding !== 'healthy')
      .map(({ index, holding }) => `  guardian ${String(index)}: ${holding.replace('-', ' ')}`),
    ...(backup.deletedFrom === undefined
      ? []
      : [
          `  DELETED from ${formatTime(backup.deletedFrom)}. If that was not you, call your guardians. To undo it: wardkeep renew`,
        ]),
    ...(backup.hasForgottenChange === true
      ? [
          '  FORGOTTEN: the guardians lost your last change in a restore, although this device still shows it.',
          '  Repeat it today: your deletion, or your change of conditions, heirs or mail address.',
        ]
      : []),
    ...(backup.hasConditionsToChoose === true
      ? [
          `  CHOOSE: someone else may have changed its conditions. Run: wardkeep policy choose --backup=${backup.backupId}`,
        ]
      : []),
    ...(backup.areHeirsBlocked === true
      ? [
          `  HEIRS BLOCKED: changes from your old device can stop your heirs until you run: wardkeep renew --backup=${backup.backupId}`,
        ]
      : []),
    ...closedLines(backup).map(calm),
    ...shortageLines(backup),
    ...postQuantumLines(backup).map((line) => (backup.postQuantum === 'renewable' ? line : calm(line))),
  ];
}

/** No action is needed, but such a restore may have allowed guesses beyond the limit. */
function attendedLines({ guardians, moreGuesses }: NonNullable<CheckUpView['attended']>): string[] {
  const more = `an attacker may have had up to ${String(moreGuesses)} extra guesses at your memorable information`;
  return [
    `Restored on its operator's attestation alone: guardian ${guardians.join(', ')}.`,
    ...(moreGuesses === 0 ? [] : [`  Until the next reshare, ${more}.`]),
  ];
}

/** Reports only the membership change: whether the backup survived depends on the proofs. */
function moveLines({ from, to, left, joined }: NonNullable<CheckUpView['moved']>): string[] {
  const named = (indexes: readonly number[]): string => (indexes.length === 0 ? 'nobody' : indexes.join(', '));
  return [
    `Your guardians have changed: from epoch ${String(from)} to ${String(to)}. Left: ${named(left)}. Joined: ${named(joined)}.`,
  ];
}

export interface OwnerClaimView extends ReleaseDates {
  readonly claimId: string;
  readonly words: readonly string[];
  readonly backupId: string;
  readonly kind: 'recovery' | 'inheritance';
  readonly status: string;
  readonly openedAt: number;
  readonly approvals: number;
  /** Present if the status and date are those of an item that a former key holds. */
  readonly isForOtherItem?: true;
  /** Present if the claim can also reach an item that a former key holds. */
  readonly otherItem?: { readonly status: string; readonly releasableAt: number | null };
  /** Guardians that report it. */
  readonly guardians: readonly number[];
}

/** The reason why the check-up could not list claims, or null if it could. */
export function findUnknownClaimsError(found: CheckUpResult): CliError | null {
  const { isHeard, unheardReason, clockAheadMs, outcomes } = found;
  if (isHeard) return null;
  if (unheardReason !== undefined) {
    const { code: reason, ...wait } = unheardReason;
    return new CliError('CLAIMS_UNKNOWN', `guardians did not check for claims: they report ${reason}`, {
      extras: { guardians: outcomes, reason, ...wait },
    });
  }
  if (clockAheadMs === null)
    return new CliError('CLAIMS_UNKNOWN', 'too few guardians responded to tell whether your backup has been claimed', {
      extras: { guardians: outcomes },
    });
  const now = Date.now();
  return new CliError(
    'CLOCK_WRONG',
    `this machine's clock is wrong: it shows ${formatTime(now)}, but your guardians report ${formatTime(now - clockAheadMs)}`,
  );
}

/** Uses the report with the most approvals for each claim, because the other guardians may be lagging. */
export function claimViews(claims: CheckUpResult['claims']): OwnerClaimView[] {
  return claims.map(({ claimId, backupId, kind, reports, awaitedGuardians }) => {
    const [first] = [...reports.values()].sort((a, b) => b.approvals - a.approvals);
    const { status = '', openedAt = 0, approvals = 0, releasableAt = null } = first ?? {};
    const guardians = [...reports.keys()].sort((a, b) => a - b);
    const words = verificationWords(claimId);
    // From any guardian, because the one with the most approvals may lack that item.
    const [otherItem] = [...reports.values()].flatMap((report) => report.otherItem ?? []);
    const other = {
      ...(first?.isForOtherItem === true && { isForOtherItem: true as const }),
      ...(otherItem && { otherItem }),
      ...(first?.isDateMoving === true && { isDateMoving: true }),
      ...(awaitedGuardians && { awaitedGuardians }),
    };
    return { claimId, words, backupId, kind, status, openedAt, approvals, releasableAt, guardians, ...other };
  });
}

export function checkUpView({
  backups,
  claims,
  otherBackups,
  deaths,
  outcomes,
  moved,
  attended,
  isHeard,
  clockAheadMs,
}: CheckUpResult) {
  return {
    moved,
    attended,
    claimsKnown: isHeard,
    clockAheadMs,
    backups: backups.map(({ guardians, isUnderHeld, isRecoverable, ...rest }) => ({
      ...rest,
      underHeld: isUnderHeld,
      recoverable: isRecoverable,
      guardians: [...guardians].map(([index, holding]) => ({ index, holding })),
    })),
    claims: claimViews(claims),
    ...(otherBackups && { otherBackups }),
    deaths,
    guardians: outcomes,
  };
}

/** The `--json` output of `check-up`. */
type CheckUpView = ReturnType<typeof checkUpView>;
