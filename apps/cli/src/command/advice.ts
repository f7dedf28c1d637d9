import type { ClaimableVersion, Dispute, NotApprovedError } from '@wardkeep/client/internal';
import type { IncompleteVersion } from '@wardkeep/client/emergency';
import type { UnavailableBackup } from '@wardkeep/protocol/internal';
import { awaitedLine } from '../claims/awaited.view.js';
import { describeHeirsDispute, disputeStep, VETO_STEP } from '../claims/dispute.view.js';
import { describeMissing } from '../inheritance/claim.view.js';
import { formatTime, formatDuration } from '../terminal/time.js';
import { findKeysAdvice } from './keys-advice.js';
import { findNameLockAdvice } from './name-lock-advice.js';
import { findReasonAdvice } from './reason-advice.js';

const RENEWAL_ADVICE =
  'A recovery keeps all its guesses. If you are unsure, set new memorable information while you have the secret: wardkeep renew';
const SPELLING_ADVICE = 'Try another spelling or another phrase. If it was saved with numbers or commas, include them.';
const WAIT_ADVICE = 'wardkeep claim status --wait returns when you can recover.';

const REPAIR_ADVICE =
  'Ask the guardians to repair the backup (wardkeep guardian scrub), then try again. If they cannot, their share files may still open it.';
/** By the reason that a claim cannot open a backup. */
export const UNAVAILABLE_ADVICE: Readonly<Record<UnavailableBackup['reason'], string>> = Object.freeze({
  damaged: REPAIR_ADVICE,
  renamed:
    'If the owner changed the name, claim it under the new one. If not, call a guardian now: they can override the owner key.',
  'after-release': 'It is newer than a release to this claim. To get it, open a new claim now: wardkeep claim open',
  expired:
    'The time to open it with this claim is over, or the guardians lost its latest version and brought back an older one. To get it, open a new claim now: wardkeep claim open',
  'left-behind': 'A new claim does not help. Ask the guardians now for their share files from before the reshare.',
  deleted: 'If the owner did not delete it, call a guardian now: until it is erased, they can override the owner key.',
});
export const NO_BACKUP_ADVICE =
  'To be found, a backup needs the name and date of birth under which it was made. If those are right, ask the guardians whether a restore lost it: newer share files may still open it.';
const NOTHING_FOUND =
  'The search can take a minute. If nothing appears, check the name and date of birth, then ask a guardian.';
export const PENDING_ADVICE =
  'PENDING: what you sent is not confirmed, but may still take effect. Repeat the command, or see: wardkeep pending';
const CLOCK_ADVICE = "Set this machine's date and time to automatic, and try again.";

/** Advice by error code. */
const ADVICE: Readonly<Record<string, string>> = Object.freeze({
  DATABASE_DIFFERS: "Nothing is lost. Do not run init again: that would create a new guardian without this one's keys.",
  DATABASE_EARLY_FORMAT: 'Nothing was changed. Keep the old folder and database until every owner has their secrets.',
  NODE_EARLY_FORMAT:
    "Nothing was changed. Owners open their backups from the guardians' exports: wardkeep emergency recover",
  STATE_EARLY_FORMAT:
    'Nothing was changed. To open the backups: wardkeep emergency recover. For anything else, choose a new folder with --state.',
  SHARE_FILE_EARLY_FORMAT: 'Nothing was changed. To set up a new node: wardkeep guardian init',
  GUARDIAN_OUTDATED: 'Try again once they have upgraded. A reshare can also go ahead without them.',
  KEM_KEYS_MISSING: 'Check that those guardians are running and reachable, then try again.',
  UPGRADE_NEEDED: 'Upgrade Wardkeep on this machine, then try again. The backup is unchanged.',
  NODE_NOT_RUNNING: 'Start it with: wardkeep guardian start --dir DIR',
  SEALED: 'Unseal it with its passphrase or enough unseal keys: wardkeep guardian unseal --dir DIR',
  UNSEAL_REFUSED:
    'Check what you entered. Use the current passphrase or keys, or the new ones when verifying a pending change.',
  UNSEAL_KEY_MALFORMED: 'A character is wrong or missing: copy the whole key again. Spacing and case do not matter.',
  CONFIG_INVALID: "Correct the options, or node.json in the node's folder. A new folder needs at least --url.",
  KEY_CHANGE_PENDING:
    'To finish the change: wardkeep guardian key-source verify. To cancel it: wardkeep guardian key-source cancel',
  KEY_CHANGE_OVER: 'To see the current key source: wardkeep guardian key-source show',
  KEY_FILE_TAKEN: 'Nothing was changed.',
  KEY_FILE_UNUSABLE: 'Nothing was changed. Fix the problem and try again.',
  NOT_SEALED: 'The federation is not sealed yet. Every guardian must run: wardkeep federation sign --dir DIR',
  HOME_MISSING: 'To name a home, or to sign the proposed one: wardkeep federation home --dir DIR',
  HOME_HOST_REFUSED: 'The app and the guardians need separate hosts: see docs/operations/federation.md#the-apps-home',
  HOME_NOT_APP: 'Open the address in a browser. If it shows the app, check that this node can reach it.',
  TERMS_DELAY_TOO_SHORT:
    'Propose a change with longer waits: wardkeep federation change --delay 604800 --inheritance-waiting 2592000',
  TERMS_OUTDATED:
    'Another change has taken effect: see wardkeep federation terms. To propose this one again: wardkeep federation change',
  TERMS_RIVAL_SIGNED:
    'A guardian signs only one proposal per number. Propose this one again so that all can sign it: wardkeep federation change',
  GUARDIAN_ABSENT:
    'Start that node, or wait for it. If it is permanently lost, remove it: wardkeep reshare propose --reason loss --leaving N',
  QUORUM_ABSENT:
    'First restore enough guardians from their share files: wardkeep guardian restore. If too few remain to acknowledge the restores: wardkeep guardian claim-instance --former-destroyed',
  NOTHING_TO_REPAIR: 'To check the backups again: wardkeep guardian scrub',
  INVITATION_NOT_FOUND:
    'The guardians may have proposed the reshare again. Compare the fingerprint of the current invitation: wardkeep reshare join',
  INVITATION_ACCEPTED: 'A node can join only one federation. Wait until that reshare ends, or set up another node.',
  EPOCH_REFUSED: 'Set up another node, and propose with its card: wardkeep guardian card',
  ALREADY_SEALED:
    "To see this node's federation: wardkeep federation show. To join another, set up a new node and give its card to a guardian.",
  CARD_NOT_INCLUDED: 'Give your current card to the proposer, and ask for a new proposal: wardkeep guardian card',
  GUARDIAN_UNKNOWN: 'To list the guardians and their indexes: wardkeep federation show',
  FEDERATION_SIZE_INVALID:
    'Choose different thresholds. If too few guardians would remain, add some in the same reshare: --joining CARD-FILE',
  RESHARE_NOT_FOUND: 'The reshare may have ended. To see the current one: wardkeep reshare show',
  RESHARE_OVER: 'Nothing has changed. To propose it again: wardkeep reshare propose',
  RESHARE_PENDING:
    'To see its progress: wardkeep reshare show. To abort it, enough guardians must run: wardkeep reshare abort',
  RESHARES_TOO_MANY: 'Nothing has changed. Work out with the other guardians why the earlier reshares failed.',
  RESHARE_ASKS_NOTHING: 'To see what the reshare is waiting for: wardkeep reshare show',
  FEDERATION_FROZEN: 'Try again in a minute or two.',
  NOT_APPROVED: 'Contact the guardians and read them the six words. Then check: wardkeep claim status',
  DELAY_NOT_OVER: 'The waiting time is not over: wardkeep claim status shows when it ends.',
  PATH_LOCKED: 'Only the guardians can allow more guesses: wardkeep case unlock',
  ATTEMPTS_TOO_MANY: 'Waiting does not help. Talk to the guardians, then open a new claim: wardkeep claim open',
  REHEARSALS_USED_UP: RENEWAL_ADVICE,
  REHEARSALS_TOO_MANY: RENEWAL_ADVICE,
  REHEARSAL_CONFLICT: 'Another device with your Wardkeep key was rehearsing at the same time. Try again.',
  TOO_FEW_GUARDIANS:
    'Try again when more guardians are reachable. If their addresses have changed, ask a guardian for a current one. Add --address URL to the command that names your code, or on a device with keys run: wardkeep join URL',
  EPOCH_STALE:
    'Try another guardian. If all of them were restored from files older than their last reshare, ask for a new invite, and open a new claim from an empty folder (--state).',
  PARTS_NOT_HELD: REPAIR_ADVICE,
  BACKUPS_TOO_MANY: 'Add the secret to a backup with wardkeep renew, or delete a backup and try again 7 days later.',
  VERSIONS_TOO_MANY: 'Try again in 7 days. The current version is unchanged.',
  QUOTA_EXCEEDED:
    'Ask your guardians to raise your allowance, or to erase what you have deleted or replaced: wardkeep erase. An invite with a larger quota also raises it: wardkeep join INVITE.',
  COPIES_NEEDED:
    'Ask your guardians to set up their copies. Then repeat wardkeep enrol, or finish this attempt: wardkeep enrol --resume',
  NOT_ERASABLE: 'Only what you have deleted or replaced can be erased. To see what guardians keep: wardkeep check-up',
  OWN_KEYS_OUTDATED:
    'Restore a share file of the current epoch. If there is none, wardkeep guardian status shows how to replace this node.',
  SCRIPT_NOT_SUPPORTED:
    'Type each name in one script, with a Unicode keyboard, or in Latin letters that you will always use.',
  CLAIM_OPEN:
    'Nothing was sent. If you are the owner, stop the claim: wardkeep veto "SIX WORDS". If it is your own recovery: wardkeep answer mine --claim=ID, with the id from wardkeep check-up. Then repeat this command.',
  CONDITIONS_UNCONFIRMED: 'Nothing was changed. To see the conditions, run: wardkeep policy choose',
  BACKUP_AMBIGUOUS:
    'No guess was used. Select the backup from before the device was lost: wardkeep claim recover --backup ID',
  NOT_JOINED: 'Join a federation first: wardkeep join INVITE',
  NOT_ENROLLED:
    'If this folder has no backup, make one with wardkeep enrol, or continue a recovery with wardkeep claim status. Otherwise wardkeep check-up lists its backups, and finishes an enrolment that waits for a guardian.',
  ENROLMENT_OUTDATED: 'The interrupted enrolment cannot be resumed. Start it again: wardkeep enrol, or wardkeep renew',
  CLAIMS_UNKNOWN:
    'There may be a claim that you cannot see. Check your connection or call a guardian, then run: wardkeep check-up',
  CLOCK_WRONG: CLOCK_ADVICE,
  CLOCK_SKEW: CLOCK_ADVICE,
  CLAIM_NOT_FOUND:
    'A new claim can take a minute to reach every guardian. An older one was removed, or forgotten in a restore: its claimant needs a new one (wardkeep claim open).',
  NOT_CLAIMED: "If you joined an heir's claim, only that heir can do this. Otherwise: wardkeep claim open INVITE",
  INVITE_EXPIRED: 'Ask a guardian for a new invite. This one can still open a claim: wardkeep claim open',
  INVITE_USED_UP: 'Ask a guardian for a new slip or invite. This one can still open a claim: wardkeep claim open',
  INVITE_HELD: 'If that enrolment is yours, finish it on its device. Otherwise wait, or ask for a new invite.',
  INVITE_OTHER_NAME: 'Use the name on your slip, or ask a guardian for a slip with this name, then: wardkeep join SLIP',
  INVITE_REVOKED: 'Ask a guardian for a new slip or invite. This one can still open a claim: wardkeep claim open',
  INVITE_UNKNOWN: 'The guardians may have lost this invite in a restore. Ask for a new one, then: wardkeep join INVITE',
  BACKUP_DELETED: 'If you did not delete it, call your guardians today. To keep the backup: wardkeep renew',
  OWNER_KEY_REPLACED:
    'Another device recovered the backup, or the guardians forgot your recovery in a restore. This device cannot stop claims, but the link in a warning email, or any guardian, can pause one. Unless you have the other device, call your guardians today, and recover again.',
  INVITE_TRUNCATED: 'Copy the whole code; it is one long word that begins with wk1.',
  INVITE_ALTERED: 'A character is wrong: copy the code again, or scan it.',
  INVITE_PREFIX: 'Copy the whole code; it is one long word that begins with wk1.',
  INVITE_IS_ADDRESS:
    'The guardian at that address can give you an invite. To recover, the address is enough: wardkeep claim open',
  INVITE_IS_CARD: 'Cards are for guardians who start a federation. Ask one of them for an invite; it begins with wk1.',
  INVITE_IS_WORDS: 'Copy the whole code; it is one long word that begins with wk1. Nothing was sent.',
  ADDRESS_INVALID: "An address looks like https://guardian.example. See the owner's kit, or ask a guardian.",
  ADDRESS_INSECURE: 'Type the address with https:// at the beginning.',
  IDENTITY_DATE_INVALID:
    'Write year, month and day in the Western (Gregorian) calendar: 1974-08-12, or 1974-08-XX for an unknown day. Convert a date of another calendar first.',
  IDENTITY_DATE_FUTURE:
    'Convert a date of another calendar, such as the Nepali or Thai one, to the Western (Gregorian) calendar. If it already is Gregorian, check the year and the clock of this machine.',
  GROUND_MISMATCH: 'Check your typing, or ask for another ground. Give no hint of what was enrolled.',
  GROUNDS_EXHAUSTED: 'Match the backup by the kit, or as a member whom you know.',
  IDENTITY_TRUNCATED: 'The machine-readable line may be truncated: type the full name as printed above it.',
  MRZ_MALFORMED:
    'Copy the whole line into one field, with every < and no spaces, and leave the other empty. Or type the names as printed above it. For a backup that was enrolled with a space in this line, leave the space out.',
  DEATH_BEFORE_MEETING: 'Check the date. Reject the claim, or record a namesake with `wardkeep case other-person`.',
  DEATH_DATE_INVALID: 'Nothing was signed. Copy --date-of-death from the proof of death.',
  DEATH_NOT_STATED:
    'For an inheritance claim, state how you verified the death with --deceased-file, --date-of-death, --death-check and --independent.',
  SECRET_BROKEN: 'Nothing was saved. Correct the file, or pass --kind note if it is right as it is.',
  VAULT_SHARE_DAMAGED: 'Export the share from the Vultisig app again, and enrol that file.',
  VAULT_PASSWORD_WRONG:
    'Type the password as in the Vultisig app. Without --vault-password-file the share is backed up without being inspected.',
  VAULT_SHARES_TOGETHER:
    'Keep this share with other guardians, or at home: anyone who opens both backups can spend from the vault. To accept that risk: --vault-shares-together. To identify an encrypted share: --vault-password-file',
  VAULT_SHARE_REPLACED:
    'A share works only with others from the same round. To keep both: wardkeep enrol. To discard the old one: --replace-vault-share',
  MEMORABLE_CONTROL_CHARACTER: 'If it comes from a file, save that as plain UTF-8 text.',
  CHECKLIST_INVALID: "Correct that file in the node's folder. The node needs no restart.",
  MAIL_REFUSED: "Check the mail server's address, port, user and password.",
  PASSPHRASE_MISSING: 'Omit --unencrypted and --sheet to be prompted for the passphrase.',
  PASSPHRASE_WRONG:
    'Each file has the passphrase that was chosen when it was written. Case and the spaces between words matter.',
  RESCUE_SHEET_INVALID: 'Type each code whole, with its beginning. Case and spaces do not matter.',
  RESCUE_SHEET_MISSING: 'Pass --sheet, or omit the passphrase options to be prompted for the sheet.',
  RESCUE_SHEET_NEWER: 'Use the version of wardkeep that printed the sheet, or a newer one.',
  RESCUE_SHEET_WRONG:
    'Nothing was changed. A sheet opens the copies made from its date until it was replaced. Use the sheet that was in use when the file was made.',
  SHARE_FILE_FORGED:
    'Nothing was changed. Someone else may be able to write to the storage: change its password, revoke its keys and connected apps, and tell the other guardians.',
  SHARE_FILE_UNKNOWN: 'Use a file written by wardkeep guardian backup, or downloaded from the admin app.',
  SHARE_FILE_NEWER: 'Use the version of wardkeep that wrote the file, or a newer one.',
  SHARE_FILE_TRUNCATED: 'Nothing was changed. Compare its size with that of the original.',
  SHARE_FILE_ALTERED:
    'Nothing was changed. If no copy is intact, use another share file of the same guardian. An emergency recovery can leave it out if enough others remain.',
  SHARE_OF_OTHER_FEDERATION: 'Nothing was changed. To keep both guardians, restore the file on another machine.',
  SHARE_OF_OTHER_GUARDIAN: 'Nothing was changed. To keep both guardians, restore the file on another machine.',
  SHARE_STALE: 'Nothing was changed. If this machine still works, start the node instead of restoring it.',
  SHARE_SUPERSEDED:
    'Nothing was changed. If this machine still works, start the node instead of restoring it. If you restored an older file by mistake, add --replace.',
  SHARES_WOULD_BE_LOST: 'Nothing was changed. If this machine still works, start the node instead of restoring it.',
  KEYS_WOULD_BE_LOST: 'Nothing was changed. If this machine still works, start it and let the reshare finish.',
  SHARES_TOO_FEW: 'Ask more guardians of this federation for their share files, and list all files after --share.',
  SHARES_ALIKE: "Several files of one guardian count once. Add another guardian's.",
  SHARES_OF_FEDERATIONS: 'No federation has enough files here. Ask more guardians for theirs.',
  SHARES_OF_EPOCHS: 'No epoch has enough files here. Ask the guardians for every file that they have, old and new.',
  SHARE_UNFIT: "Add another guardian's file.",
  WRONG_MEMORABLE: SPELLING_ADVICE,
  MEMORABLE_MISSING: 'Enter it at the prompt, or pass a file with --memorable-file.',
  BACKUP_NOT_FOUND: `If the backup is in this folder, wardkeep check-up says whether it is lost. ${NO_BACKUP_ADVICE}`,
  BACKUP_INCOMPLETE:
    "Too few of these files hold the backup. Other guardians' share files, or newer ones, may have the rest.",
  SHARE_DAMAGED:
    'The existing guardian was not changed. If you have no better share file, restore this one to a new folder, start the node and run wardkeep guardian scrub.',
  IDENTITY_MISMATCH:
    'The documents do not match the identity in the claim. If a document proves a change of name, add --former-name-file and --name-proof. If one corrects the date of birth, add --former-birth-date and --birth-date-proof. If only the keyboard or a space differs, add --same-name. A name of the deceased must be one that the claim gives. Otherwise do not approve it.',
  PAUSE_UNCONFIRMED: 'This node keeps trying. Repeat the command, or call another guardian to pause the claim too.',
});

/** Errors that can end without the user doing anything. For all others, waiting does not help. */
const TEMPORARY: ReadonlySet<string> = new Set([
  'CLAIMS_FULL',
  'EVENTS_FULL',
  'EVIDENCE_FULL',
  'GUARDIAN_BUSY',
  'GUARDIAN_TIMEOUT',
  'GUARDIAN_UNREACHABLE',
  'FEDERATION_MOVED',
  'LOGIN_LOCKED',
  'NOT_ACTING',
  'OVERLOADED',
  'PEERS_NOT_ASKED',
  'RATE_LIMITED',
  'REQUEST_TIMEOUT',
  'STATEMENTS_TOO_FAST',
]);

/** A guardian names a time, or a wait in seconds. The client gives the wait of several in milliseconds. */
function findRetryAdvice({ retryAt, retryAfter, retryAfterMs }: Readonly<Record<string, unknown>>): string | null {
  if (typeof retryAfterMs === 'number') return `Try again in ${formatDuration(Math.ceil(retryAfterMs / 1000))}`;
  if (typeof retryAt === 'number' && !Number.isNaN(new Date(retryAt).getTime()))
    return `Try again after ${formatTime(retryAt)}`;
  return typeof retryAfter === 'number' ? `Try again in ${formatDuration(retryAfter)}` : null;
}

/** Returns the advice to print after an error. `includesAdvice` omits the generic fallback. */
export function adviceOn(
  code: string,
  extras: Readonly<Record<string, unknown>>,
  includesAdvice = false,
): readonly string[] {
  const { guessesLeft, releasableAt, versions, incomplete, standing } = extras;
  const lost = Object.entries(UNAVAILABLE_ADVICE).find(([reason]) => reason === extras.unavailable);
  if (lost !== undefined) return [lost[1]];
  if (extras.dispute !== undefined) return [`Keep this claim: ${disputeStep(extras.dispute as Dispute)}.`];
  if (code === 'CLAIM_CLOSED' && extras.status === 'vetoed') return [`Next: ${VETO_STEP}`];
  const special = findKeysAdvice(code, extras) ?? findNameLockAdvice(code, extras);
  if (special !== null) return special;
  // Only a rehearsal has an outcome. Guardians cannot raise its limit.
  if (extras.outcome === 'wrong') return guessesLeft === 0 ? [RENEWAL_ADVICE] : [SPELLING_ADVICE, RENEWAL_ADVICE];
  const retry = findRetryAdvice(extras);
  if (retry !== null && code === 'VERSIONS_TOO_MANY') return [`${retry}. The current version is unchanged.`];
  const ofReason = findReasonAdvice(code, extras, retry);
  if (ofReason !== null) return ofReason;
  const lines: string[] = [];
  if (typeof guessesLeft === 'number') {
    lines.push('Guesses are limited, and only the guardians can allow more. Think before you try again.');
  }
  if (typeof releasableAt === 'number') lines.push(`Not before ${formatTime(releasableAt)}.`);
  if (Array.isArray(versions)) lines.push(...(versions as ClaimableVersion[]).map((each) => `  ${versionLine(each)}`));
  if (Array.isArray(incomplete)) lines.push(...(incomplete as IncompleteVersion[]).map(incompleteLine));
  if (code === 'WRONG_MEMORABLE' && Array.isArray(incomplete) && incomplete.length > 0)
    lines.push('Your words may be right for a version that could not be tried. Otherwise:');
  const { heirs, approvals, approvalsNeeded, delayEndsAt, awaitedGuardians } = (standing ??
    {}) as NotApprovedError['standing'];
  if (heirs?.length === 0 && approvals >= approvalsNeeded) return [NOTHING_FOUND];
  for (const { missing, claimAgainAt, dispute } of heirs ?? []) {
    if (dispute !== undefined) lines.push(`A backup is ${describeHeirsDispute(dispute)}.`);
    else if (missing !== null) lines.push(`Missing: ${describeMissing(missing, claimAgainAt)}.`);
  }
  if (awaitedGuardians !== undefined) return [...lines, awaitedLine(awaitedGuardians)];
  const ends = heirs?.map(({ missing, at }) => (missing === 'DELAY_NOT_OVER' ? at : null)) ?? [delayEndsAt];
  if (ends.length > 0 && ends.every((end) => typeof end === 'number'))
    return [...lines, `Not before ${formatTime(Math.min(...ends))}. ${WAIT_ADVICE}`];
  const general = heirs?.some(({ claimAgainAt }) => claimAgainAt !== undefined) === true ? undefined : ADVICE[code];
  if (general !== undefined) lines.push(general);
  if (lines.length === 0 && !includesAdvice) {
    const first = TEMPORARY.has(code) ? `${retry ?? 'Try again later'}. If the error persists` : 'If you need help';
    lines.push(`${first}, contact a guardian and quote this code: ${code}`);
  }
  return lines;
}

/** Describes a backup version so that a claimant can tell it from the others. */
export function versionLine({ manifestId, backupVersion, committedAt, device, isVoid }: ClaimableVersion): string {
  const mark = isVoid === true ? ', when someone else may have had it' : '';
  return `${manifestId}: version ${String(backupVersion)} of ${formatTime(committedAt)}, made by device ${String(device)}${mark}`;
}

/** Describes a version that too few share files contain. */
export function incompleteLine({ backupVersion, createdAt, files, lacking, opened }: IncompleteVersion): string {
  const version = `version ${String(backupVersion)} of ${formatTime(createdAt)}`;
  const what =
    opened === null ? `Not opened: ${version}` : `There is a newer version than ${String(opened)}: ${version}`;
  const whose = lacking === 1 ? 'another guardian' : `${String(lacking)} other guardians`;
  return `${what}. It is incomplete, with parts only in ${files.join(', ')}: add a newer share file from ${whose}.`;
}
