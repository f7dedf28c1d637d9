/** Mail to owners and the people they named. `{name}` is a placeholder. */
export const en = {
  'subject.recovery.opened': 'Someone is trying to recover your backup',
  'subject.recovery.certified': 'Your guardians have approved a recovery',
  'subject.recovery.soon': 'Less than a week is left to stop a recovery',
  'subject.recovery.ready': 'Your backup has not been recovered yet',
  'subject.recovery.released': 'Your backup was released',
  'subject.recovery.ended': 'The recovery of your backup has ended',
  'subject.recovery.overruled': 'A disputed recovery is going ahead',
  'subject.inheritance.opened': 'Someone has claimed your inheritance',
  'subject.inheritance.certified': 'Your guardians believe that you have died',
  'subject.inheritance.soon': 'Less than a week is left to stop an inheritance claim',
  'subject.inheritance.ready': 'A claimant can now open your backup',
  'subject.inheritance.released': 'Your backup was released as an inheritance',
  'subject.inheritance.ended': 'The inheritance claim on your backup has ended',
  'subject.inheritance.overruled': 'A disputed inheritance claim is going ahead',
  'subject.will.certified': 'Your inheritance plan is moving to a new device',
  'subject.will.soon': 'Your inheritance plan can move within a week',
  'subject.will.ready': 'Your inheritance plan is ready to move',
  'subject.will.released': 'Your inheritance plan has moved to a new device',
  'subject.will.ended': 'Your inheritance plan is no longer moving',
  'subject.will.overruled': 'The disputed move of your inheritance plan is going ahead',
  'subject.restore.afresh': 'Your guardians lost recent changes: please repeat them',
  'subject.restore.older': 'Your backup went back to an older version: save it again',
  'subject.death.asked': 'Your death was reported: please check in',
  'subject.winding-down.closing': 'Your guardians are closing: move your backup',
  'subject.loss.lost': 'A backup of yours is lost: save it again',
  'subject.reshare.left-behind': 'Your backup was lost: make a new one',
  'subject.changed.owner': 'Your guardians have changed',
  'subject.changed.others': 'New addresses to keep',
  'subject.stopped.threatened': 'A claim is still running for another of your backups',
  'subject.stopped.released': 'A claim was stopped, but too late for one of your backups',
  'subject.disputed': 'A claim on your backup is disputed',
  'subject.overridden': 'Your guardians believe that someone else has your device',
  'subject.change.erasing': 'Your guardians are erasing a closed backup',
  'subject.change.deleted': 'A backup of yours was deleted',
  'subject.change.replaced': 'A backup of yours was replaced',
  'subject.change.loosened': 'The conditions of your backup were changed',
  'subject.change.readdressed': 'Your address for warnings was changed',
  'subject.home': 'The app has a new address: please move your keys',
  'subject.yearly': 'Your yearly check of your backup',
  'subject.rehearsal': 'Your memorable information was tested',
  'subject.code': '{code} is your confirmation code',
  'subject.others.certified': 'An inheritance plan that names you has been claimed',
  'subject.others.soon': 'The waiting period for an inheritance ends within a week',
  'subject.others.ready': 'An inheritance has not been opened yet',
  'subject.others.released': 'An inheritance was released',
  'subject.others.ended': 'An inheritance claim has ended',
  'subject.others.disputed': 'An inheritance claim is disputed',
  'subject.others.silent': 'Someone who named you in their plan may have died',
  'subject.others.answered': 'The person who was reported dead has responded',
  'subject.others.unheard': 'Someone who named you needs to move their backup',
  reminder: 'Reminder: {subject}',

  'recovery.opened':
    'Someone who says they are you has asked your guardians at {federation} for your backup. One guardian has approved. Nothing is released until enough others approve too.',
  'recovery.certified':
    'Your guardians at {federation} have approved a claim to recover your backup. It can be released from {date}.',
  'recovery.certified.undated':
    'Your guardians at {federation} have approved a claim to recover your backup. There is no date yet, because the guardians had to restore their machines. It could be released as soon as they have finished.',
  'recovery.soon': 'Your backup at {federation} can be released in less than a week, from {date}.',
  'recovery.ready':
    'Your backup at {federation} has been ready to recover since {date}, but has not been opened. The claim expires after a few weeks, and a new one would then be needed.',
  'recovery.released':
    'Your guardians at {federation} have started releasing your backup to the person who claimed it. Their device can then replace it with a new version, without another mail to you.',
  'recovery.ended':
    'The claim to recover your backup at {federation} was stopped, declined or withdrawn, or has expired.',
  'recovery.overruled':
    'A claim to recover your backup at {federation} was stopped from one of your devices. Your guardians believe that someone else has that device. From {date}, it can no longer stop the claim.',
  'inheritance.opened':
    'Someone has told your guardians at {federation} that you have died, and has claimed your backup. A guardian has spoken to them. Nothing is released until the guardians have verified the death and the waiting period is over.',
  'inheritance.certified':
    'Your guardians at {federation} have accepted proof of your death. Your backup can be released to the claimant from {date}.',
  'inheritance.certified.undated':
    'Your guardians at {federation} have accepted proof of your death. There is no date yet, because the guardians had to restore their machines. Your backup could be released to the claimant as soon as they have finished.',
  'inheritance.soon': 'Your backup at {federation} can be released as an inheritance in less than a week, from {date}.',
  'inheritance.ready':
    'The claimant has been able to open your backup at {federation} since {date}, but has not done so yet.',
  'inheritance.released': 'Your guardians at {federation} have started releasing your backup as an inheritance.',
  'inheritance.ended':
    'The inheritance claim on your backup at {federation} was stopped, declined or withdrawn, or has expired.',
  'inheritance.overruled':
    'An inheritance claim on your backup at {federation} was stopped from one of your devices. Your guardians believe that you have died and that someone else has that device. From {date}, it can no longer stop the claim.',
  'will.certified':
    'Your guardians at {federation} have approved a recovery on a new device. From {date}, that device can take control of what you left only to your heirs. It cannot read it, but can replace or delete it.',
  'will.certified.undated':
    'Your guardians at {federation} have approved a recovery on a new device, which is to take control of what you left only to your heirs. It cannot read it, but could replace or delete it. There is no date yet, because the guardians had to restore their machines. It could happen as soon as they have finished.',
  'will.soon': 'From {date}, a new device can take control of what you left to your heirs at {federation}.',
  'will.ready':
    'The wait to move your inheritance plan at {federation} ended on {date}, but the new device has not taken it yet. The claim expires 30 days after that date.',
  'will.released':
    'A new device now controls what you left to your heirs at {federation}. It was not opened, and your former device can no longer change it.',
  'will.ended':
    'The claim to move your inheritance plan at {federation} was stopped, declined or withdrawn, or has expired. What you left only to your heirs stays with your former device.',
  'will.overruled':
    'The move of your inheritance plan at {federation} was stopped from one of your devices. Your guardians believe that someone else has that device. From {date}, it can no longer stop the move.',
  'restore.afresh':
    'Your guardians at {federation} lost several of their machines, and restored them from files. They may have forgotten what you did since {date}. If another guardian names an earlier date, use that one.\n\nPlease repeat today whatever you did since then: stopping or pausing a claim, checking in, changing your conditions or heirs, and saving, recovering or deleting a backup. Every waiting period has started again, and lasts at least seven days from that restart.',
  'restore.older':
    'Your guardians at {federation} lost the latest version of one of your backups, and have brought back the version of {date}. It holds what you saved then, and opens with the memorable information or secret phrase of that time. It needs a new claim, which must meet the conditions of both versions.\n\nSave this backup again today, above all if someone else may know your earlier words.',
  'death.asked':
    'One of your guardians at {federation} has been told that you have died. Please check in by {date}. Otherwise, the people named in your inheritance plan will be notified. This alone releases nothing.',
  'winding-down.closing':
    'Your guardians at {federation} have decided to close their federation. They still hold your backup, but accept no new ones. Back up your secret with other guardians soon, while enough of these are still available. If they do not hear from you by {date}, they will notify the people named in your inheritance plan.',
  'loss.lost':
    'Too few of your guardians at {federation} still have their part of the latest version of at least one of your backups. Neither you nor your heirs can recover it now, and it may never come back.',
  'reshare.left-behind':
    'Your guardians at {federation} have renewed their keys, but could not keep the latest version of your backup: too few of them still had an undamaged part. Neither you nor your heirs can open it any more. Nobody else has gained access to it. If you had renewed it, ask them whether an older version remains.',
  rehearsal:
    'On {date}, a device with your Wardkeep key asked the guardians of {federation} to test your memorable information. Nothing was released.',
  'act.rehearsal':
    'If this was you, there is nothing to do. If not, someone has your device or your key file. Contact your guardians, and recover your backup on a new device.',
  'changed.owner':
    'Your guardians at {federation}, their addresses or their rules have changed. These are your guardians now:',
  'changed.fewer':
    'Unless your conditions ask for more, {now} of them can now approve a claim; it used to take {before}.',
  'changed.address': 'If the Wardkeep app asks for a guardian’s address, type this one into it: {address}',
  'changed.papers':
    'Your recovery kit and letters still work, but print new ones when you can. Your heirs also get the new addresses, if you gave their email address. Their email does not name you.',
  'changed.others':
    'Someone gave your email address to the guardians of {federation}, so that they can reach you. The guardians, their addresses or their rules have changed. You can now reach them here:',
  'others.certified':
    'Someone named you in their inheritance plan. The guardians of {federation} have accepted proof of that person’s death. What they left can be released from {date}.',
  'others.certified.undated':
    'Someone named you in their inheritance plan. The guardians of {federation} have accepted proof of that person’s death. What they left can be released after a waiting period. There is no date yet, because the guardians had to restore their machines.',
  'others.soon':
    'Someone named you in their inheritance plan. What they left with {federation} can be released in less than a week, from {date}.',
  'others.ready':
    'Someone named you in their inheritance plan. What they left with {federation} has been ready since {date}, but has not been opened. The person who made the claim should open it on the same device and in the same browser. The claim can expire 90 days after that date.',
  'others.released':
    'Someone named you in their inheritance plan. The guardians of {federation} have started releasing what that person left.',
  'others.ended':
    'The inheritance claim at {federation} was stopped, declined or withdrawn, or has expired. Nothing is being released for now.',
  'others.disputed':
    'The inheritance claim at {federation} is disputed. Nothing is being released for now. The claim goes on 90 days after the guardians override the owner’s key for it.',
  'others.silent':
    'Someone named you in their inheritance plan. A guardian of {federation} has been told that this person has died, and they have not responded for two weeks. This alone releases nothing.',
  'others.answered':
    'You were told that someone who named you in their inheritance plan may have died. The guardians of {federation} have now heard from that person, or from someone using their device.',
  'others.unheard':
    'Someone named you in their inheritance plan. Their guardians at {federation} are closing, and have not heard from them for two months. If you can, ask this person to make a backup with other guardians soon.',

  'stopped.threatened':
    'A claim at {federation} was stopped from one of your devices. It can still reach another backup that has this email address, because each device stops a claim only for its own backups.',
  'stopped.released':
    'A claim at {federation} was stopped from one of your devices. However, another backup that has this email address was handed over to the claimant.',
  disputed:
    'A claim on your backup at {federation} is disputed: it was stopped from a device that is reported stolen. Nothing is being released for now. If your guardians override that device for this claim, it goes on after 7 days, or after 90 for an inheritance.',
  overridden:
    'Someone has claimed your backup at {federation}, and your guardians believe that its present or former device is in the wrong hands. From {date}, that device can no longer stop the claim, and changes made with it can be undone. Its new changes may be refused already.',
  'also.wills':
    'This also concerns control of what you left only to your heirs. The claimant cannot read that, but with control can replace or delete it.',
  'also.sooner':
    'However, the claim can reach something else that you keep with these guardians sooner, from {sooner}. If you want to stop the claim, do not wait for the later date.',
  'also.sooner.others': 'However, something else whose plan names you can be released sooner, from {sooner}.',
  'also.threatened':
    'The claim has not yet reached everything that you keep with these guardians. If it is not yours, stop it now.',
  'change.erasing':
    'On {date}, a guardian of {federation} met someone with papers in your name, and agreed to erase a backup or an earlier version that was deleted or replaced. Once enough guardians agree, it is erased for good.',
  'change.deleted':
    'On {date}, a device with your Wardkeep key deleted one or more of your backups at {federation}. That only closes them. Your guardians keep them, and can help you to get them back, until you meet them to have them erased.',
  'change.replaced':
    'On {date}, a device with your Wardkeep key saved a new version of one or more of your backups at {federation}. Your guardians keep the earlier version, and can help you to get it back, until you meet them to have it erased.',
  'change.loosened':
    'On {date}, a device with your Wardkeep key changed the heirs or eased the conditions of one or more of your backups at {federation}. Easier conditions apply after {recovery} days for a recovery, and after {heirs} days for an inheritance.',
  'change.readdressed':
    'On {date}, a device with your Wardkeep key removed this email address from one or more of your backups at {federation}. Warnings about them stop coming here {heirs} days after that.',
  'change.more':
    'This is in addition to the change in the previous email. More changes of this kind may have followed on the same day, so please check each backup.',
  home: 'Your guardians at {federation} have agreed on a new address for the Wardkeep app: {url}\nIt is run by {holder}, who could read what you type there.\n\nThis changes nothing about your backup. But the Wardkeep keys with which you stop a false claim are still where you used the app before, so please move them. If you use Wardkeep only inside a wallet or on the command line, there is nothing to move.',
  'home.after':
    'Then print a new recovery kit, and new letters for your heirs. If the earlier page no longer opens, import your key file instead, or recover your backup at the new address.',
  'link.no-home':
    'This link opens a guardian’s own page, because the guardians have not yet agreed where the Wardkeep app is published. Type no secret words there. For anything that the page cannot do, call a guardian.',
  yearly:
    'You saved a backup with the guardians of {federation} over a year ago. Please take two minutes, and open this page or your wallet on the device that holds it:',
  'yearly.off': 'To turn off this yearly email, open the link below. You will still get every warning.',
  'when.claim': 'The claim was opened on {since}.',
  'when.finished': 'This happened on {finished}. The claim was opened on {since}.',
  'when.death': 'This guardian received the report on {since}.',
  'when.restore': 'The guardians took this step on {since}.',
  'when.winding-down': 'The guardians decided to close on {since}.',
  'when.checked': 'This was the situation on {since}.',
  'when.changed': 'The change was recorded on {since}.',

  'act.no-keys':
    'If that page does not have your keys, open Wardkeep as you did before, from its icon or at the address on your recovery kit, and stop the claim there, which takes no secret words.',
  'act.blocked':
    'Stopping it there may not be enough: your guardians have blocked your device, because they believe that someone else has it. If the claim is not yours, call them today. They can reject the claim and lift the block.',
  'act.blocked.pause': 'Need time to reach your guardians? Pause the claim for a week from any browser:',
  'act.pause': 'No such device at hand? Pause the claim for a week from any browser, then call your guardians:',
  'act.stopped.threatened': 'Open this page on each of your other devices, and stop the claim there too:',
  'act.stopped.released':
    'If the claim was not yours, move those funds or change that secret now. To see which backup it is, open this page on each of your devices:',
  'act.disputed':
    'If the claim is yours, ask your guardians to override the stolen key for it. If not, call them today, so that they decline it. For details, open this page:',
  'act.overridden':
    'If you did not ask for this, call your guardians today and meet them. Only they can correct it. For details, open this page on a device that holds your backup:',
  'act.change':
    'If this was you, there is nothing to do. If not, someone has your device or your key file: call your guardians today, tell them since when, and recover your backup on a new device. Your backups are listed here:',
  'act.home':
    '1. Ask two of your guardians whether this address is right. Use contacts that you already have, because anybody can send an email like this one.\n2. Open Wardkeep as you did before, from its icon or at the address on your recovery kit, and export your keys. Type no secret words there.\n3. Import the keys here:',
  'act.yearly':
    '1. Check in. If your guardians do not hear from you for much over a year, your heirs would have to wait twice as long.\n2. Test your memorable information or secret phrase, while you can still choose a new one.\n\nIf you no longer have that device, recover your backup on a new one.',
  'act.yearly.wordless':
    'Check in. If your guardians do not hear from you for much over a year, your heirs may have to wait longer.\n\nIf you no longer have that device, recover your backup on a new one.',
  'act.will.open':
    'If this was you, open Wardkeep on the new device within 30 days after that date. If not, open this page on the device that holds your plan, and stop the claim:',
  'act.will.ready':
    'If this was you, open Wardkeep on the new device now. If not, open this page on the device that holds your plan, and stop the claim:',
  'act.will.released':
    'If this was you, check its heirs and conditions. If not, call your guardians today. For details, open this page:',
  'act.restore.open': 'Open this page on a device that holds your backup. If you have no such device, call a guardian.',
  'act.death.open':
    'To check in, open this page on a device that holds your backup. If you have no such device, call a guardian.',
  'act.winding-down.open': 'To see the status of your backup, open this page on a device that holds it:',
  'act.loss.open':
    'Keep your secret safe, and back it up again today. If you no longer have it, call your guardians: their own files may still hold the missing parts. To see what is lost, open this page on a device that holds your backups:',
  'act.reshare.open': 'Make a new backup now, while you still have your secret:',
  'act.recovery.open':
    'If this was you, you do not need to do anything. If not, open this page on a device that holds your backup, and stop the claim:',
  'act.recovery.ready':
    'If this was you, finish the recovery on the device where you started it. If not, open this page on a device that holds your backup, and stop the claim:',
  'act.recovery.released':
    'If this was not you, move your funds or change the secret now. For details, open this page on a device that holds your backup:',
  'act.inheritance.open':
    'If you are the owner and are reading this, the claim is a mistake or fraud. Tell your guardians today, because a device that is reported stolen may not be able to stop it. Open this page on a device that holds your backup, and stop the claim:',
  'act.inheritance.released':
    'If you are the owner and are reading this, move your funds or change the secret now. For details, open this page on a device that holds your backup:',
  'act.overruled':
    'If you stopped the claim yourself, call your guardians today and meet them. Only they can correct this. For details, open this page on a device that holds your backup:',
  'act.ended.blocked':
    'Your device stays blocked, because your guardians believe that someone else has it. If that is so, start a new recovery. If not, call them today, so that they lift the block. For details, open this page:',
  'act.ended':
    'You do not need to do anything about this claim. Warnings about any other still apply. For details, open this page on a device that holds your backup:',
  'act.changed.owner':
    'Open this link on the device that holds your backup. It tells Wardkeep where the guardians are now, so that you can check that they have your backup. On a new device, open it before you use your key file or your recovery kit. If either is refused, call a guardian.',
  'act.changed.others':
    'Please keep this email. If you have a Wardkeep letter, or get one later, it still works. Open this link before you enter the letter’s code, because it tells Wardkeep where the guardians are now:',
  'act.others.open': 'If you know that this person is alive, call a guardian now. To learn what happens next, visit:',
  'act.others.ended': 'You do not need to do anything. To learn more about Wardkeep, visit:',

  code: 'Your confirmation code is: {code}\n\nEnter it on the device that holds your backup, to confirm that your guardians at {federation} can reach you at this address. If you did not ask for a code, you can ignore this email.',
  guardians: 'You can also contact the guardians directly:',
  foot: 'Reading this email or opening its link changes nothing. Guardians will never ask for your memorable information or a secret phrase.',
} as const;

/** The texts of one language. */
export type Messages = Readonly<Record<keyof typeof en, string>>;
