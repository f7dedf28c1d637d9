/** Mail to claimants. A key that starts with `recovery.` replaces the general text for a recovery. */
export const claimantEn = {
  'subject.admitted': 'A guardian has accepted your claim for review',
  'subject.approval': 'Approvals for your claim: {count} of {total}',
  'subject.approved': 'The guardians have approved your claim',
  'subject.voided': 'The guardians need to approve your claim again',
  'subject.missing-documents': 'Your claim needs more documents',
  'subject.missing-death-check': 'A guardian still needs to verify the death',
  'subject.missing-name': 'The guardians have not confirmed you as an heir',
  'subject.missing-heirs': 'Another heir needs to join your claim',
  'subject.missing-approvals': 'Your backup needs more approvals',
  'subject.missing-match': 'Your guardians need more than papers',
  'subject.missing-backup': 'No backup was found for your claim',
  'subject.undecided': 'Your claim expires soon without a decision',
  'subject.waiting': 'The waiting period for your claim has started',
  'subject.paused': 'Your claim has been paused',
  'subject.undated': 'Your claim is waiting for the guardians',
  'subject.restarted': 'The waiting period has started again',
  'subject.older': 'You need to open a new claim',
  'subject.renewed': 'Your waiting period has started again, and ends on {date}',
  'subject.extended': 'Your waiting period now ends on {date}',
  'subject.ready': 'Your inheritance is ready to open',
  'subject.ready.some': 'Items ready to open: {count} of {total}',
  'recovery.subject.ready': 'You can now finish your recovery',
  'subject.expiring': 'Less than a week is left to finish your claim',
  'subject.will-meeting': 'Your guardians need to confirm your will',
  'subject.will-waiting': 'Your will can move to your new device on {date}',
  'subject.will-ready': 'Open Wardkeep to get your will back',
  'subject.will-expiring': 'Less than a week is left to get your will back',
  'subject.will-expired': 'Your will did not move to your new device',
  'subject.will-stopped': 'Your will cannot move to your new device',
  'subject.stopped': 'Your claim was stopped',
  'subject.disputed': 'Your claim is disputed',
  'subject.overridden': 'Your claim goes on from {date}',
  'subject.rejected': 'The guardians have declined your claim',
  'subject.withdrawn': 'Your claim was withdrawn',
  'subject.expired': 'Your claim has expired',

  about: 'This is about the inheritance claim that you opened on {opened} with the guardians of {federation}.',
  'recovery.about': 'This is about the recovery that you started on {opened} with the guardians of {federation}.',
  admitted:
    'A guardian has accepted your claim for review, and you can now send your documents. {total} guardians need to meet you and approve the claim by {date}. Contact them to arrange this.',
  approval:
    'Your claim has {count} of the {total} approvals that it needs. Contact the other guardians, so that they can check your identity and approve it by {date}.',
  approved:
    'Enough guardians have approved your claim. Next, they check whether the person left anything with them, and whether it is meant for you. If you hear nothing within a few days, look at your claim page: the guardians may need proof of another name of that person.',
  'voided.theft': 'A guardian’s machine was stolen or broken into, so earlier approvals and dates no longer count.',
  'voided.restart':
    'The guardians’ machines were restored from copies, which may lack an objection, so earlier approvals and dates no longer count.',
  'voided.lower-quorum':
    'The number of guardians, or of approvals needed, has changed. Approvals that were too few before do not count towards the new number.',
  voided:
    'Your claim stays open. Contact the guardians: at least {total} of them need to approve it again by {date}, and the waiting period starts after that.',
  'missing-documents':
    'Too few guardians have seen all the documents that this claim requires. Ask a guardian which ones are missing.',
  'missing-death-check':
    'So far, the guardians have seen only copies of the proof of death. Show one of them the original, or ask them to check with the office that issued it.',
  'missing-name':
    'Too few guardians have identified you as an heir who can claim now. If a later claim would help, your claim page shows when to open it. Otherwise contact the guardians. If your name has changed or you were officially appointed, bring documents that show it.',
  'missing-heirs':
    'The plan requires several heirs to act together, and too few have done so. Your claim page shows how to invite the others. Each of them also needs to meet the guardians.',
  'missing-approvals':
    'Your backup requires more approvals than your claim has so far. Contact the guardians who have not approved it yet.',
  'missing-match':
    'The guardians have approved your claim. A backup under this name has no sentence, so papers alone do not open it. If it is the one that you claim, contact the guardians well before {date}. Show them its recovery kit, or tell them the phone number or email address that it was saved with. Its waiting period starts after that.',
  'also.unmatched':
    'A further backup under this name has no sentence, and may belong to someone else with the same name. If you expect it, show the guardians its recovery kit, or tell them the phone number or email address that it was saved with.',
  'also.loosened':
    'The sentence of a backup was removed recently, so this claim still needs it. If you do not know it, open a new claim from {again}.',
  'ready.wordless': 'The waiting period is over. Open what was left to you by {date}.',
  'ready.some.wordless': 'The waiting period is over for {count} of {total} items. Open what is ready by {date}.',
  'recovery.ready.wordless': 'The waiting period is over. Open your backup by {date}.',
  'missing-backup':
    'No backup was found that your claim can open. If you claimed under several spellings, this concerns only one. Your claim page shows whether one was deleted, renamed or damaged. If someone else did that, keep this claim and call your guardians today. If it shows none, check the name and date of birth in your claim, then contact a guardian.',
  undecided:
    'Your claim is not complete yet, and it expires on {date}. Contact the guardians now. After that date, you would need to open a new claim.',
  waiting:
    'The guardians have finished their checks, and the waiting period has started. It is expected to end on {date}. If there are several items, this is the date for the first. You will get another email when you can open it.',
  'recovery.waiting':
    'The guardians have approved your recovery, and the waiting period has started. It ends on {date}, unless you chose a different waiting period for your backup. You will get another email when it is over.',
  paused:
    'Someone has objected to your claim, so it waits an extra week while the guardians look into it. They may contact you. The wait is now expected to end on {date}, and your claim page shows any later date. You will get another email when it is over.',
  undated:
    'The guardians had to restore their machines, and can release nothing until they have restarted the waiting periods. There is no date yet, and earlier dates may no longer hold. You are waiting for {needed} of these guardians: {names}. Ask them to restart all waits. Your claim page then shows the date.',
  restarted:
    'The guardians lost several of their machines, and have restored them. For safety, every waiting period has started again. Earlier dates no longer hold. Your claim page shows the new one, and whether anything needs a new claim.',
  older:
    'The guardians lost the latest version of a backup when they restored their machines. An older version remains, which only a new claim can open. Start one now: the guardians will need to approve it, and the waiting period will start again.',
  renewed:
    'A new version of what you claim was saved, so the waiting period has started again. It is now expected to end on {date}, and this replaces any earlier date. If the owner has died, someone else is using their device: tell the guardians.',
  'recovery.renewed':
    'A new version of your backup was saved, so the waiting period has started again. It now ends on {date}, and this replaces any earlier date. If you did not save it, someone else is using your old device: tell the guardians today.',
  extended:
    'The waiting period for your claim has been extended. It is now expected to end on {date}, and this replaces any earlier date. You will get another email when it is over.',
  'recovery.extended':
    'Your backup has a longer waiting period than usual. It ends on {date}. You will get another email when it is over.',
  ready:
    'The waiting period is over. Open what was left to you by {date}. If you were given a secret phrase, have it ready.',
  'ready.some':
    'The waiting period is over for {count} of {total} items. Open what is ready by {date}. If you were given a secret phrase, have it ready.',
  'recovery.ready': 'The waiting period is over. Enter your memorable information by {date} to open your backup.',
  expiring:
    'Something is ready for you, but has not been opened. Open it by {date}. After that, you would need to open a new claim and wait again.',
  'will-meeting':
    'A will is stored under your name. Before it can move to your new device, more guardians need to meet you and confirm that it is yours. Contact them to arrange this.',
  'will-waiting':
    'Your will has a waiting period of its own, which ends on {date}. Until it has moved, your old device may still be able to change or delete it. You will get another email when the wait is over.',
  'will-ready':
    'The wait for your will is over. Open Wardkeep on your new device now: it takes the will over unopened, or says what is still missing. Do this by {date}, or you will need to start again.',
  'will-expiring':
    'A will of yours has not moved yet. Open Wardkeep on your new device by {date}. After that, the will stays with your old device, and you would need to start a new recovery and wait again.',
  'will-expired':
    'A will of yours was not moved by {date}, so this recovery can no longer move it. Your old device may still be able to change or delete it. To get it back, start a new recovery now and contact your guardians. They will need to approve it, and the waiting period will start again.',
  'will-stopped':
    'The device that holds your will has deleted it, replaced it or stopped your recovery. If that was not you, contact your guardians today: they can overrule it.',
  stopped:
    'Your claim was stopped from a device that belongs to the owner. If the owner has died and someone else has used that device, contact the guardians: they can overrule it.',
  'recovery.stopped':
    'Your recovery was stopped from a device that holds your backup. If that was not you, contact your guardians: they can overrule it.',
  disputed:
    'Something that you claim is disputed: the owner’s device is reported stolen, or was used after the date of death. Keep your claim, and ask the guardians to override the stolen key for this claim. That then takes 90 days.',
  'recovery.disputed':
    'A backup or will under your name is disputed, because a device that is reported stolen has changed it or objected to your recovery. Keep your claim, and ask your guardians to override the stolen key for this claim. That then takes 7 days.',
  overridden:
    'The guardians have overridden the stolen key for your claim. What was disputed stays closed until {date}, and your claim then goes on. Keep it: a new claim would need a new override.',
  rejected: 'The guardians have declined your claim. Ask them why before you open a new one.',
  withdrawn: 'Your claim was withdrawn, or replaced by a newer claim. If you did not expect this, contact a guardian.',
  expired: 'Your claim has expired. You can open a new one, which the guardians will need to approve again.',
  'recovery.expired':
    'Your recovery was not finished in time, and has expired. Your old device may still be able to change or delete any backup or will that it holds. You can start a new recovery now, which the guardians will need to approve again.',

  page: 'To see your claim, open this page on the same device and in the same browser that you used to start it:',
  'page.elsewhere':
    'If your claim is not there, open Wardkeep where you started it, and move your Wardkeep keys from there. Type no secret words on that earlier page.',
  guardians: 'The guardians:',
  foot: 'Never tell anyone your secret phrase, not even a guardian. If you did not open this claim, tell a guardian.',
  'recovery.foot':
    'Never tell anyone your memorable information, not even a guardian. If you did not start this recovery, tell a guardian.',
} as const;

/** The texts of one language. */
export type ClaimantMessages = Readonly<Record<keyof typeof claimantEn, string>>;
