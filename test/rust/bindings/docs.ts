/**
 * Documentation for the Rust items that have no comment in TypeScript, where they are anonymous or literals. A member that is
 * missing here is a warning of the compiler, which fails the crate's tests.
 */
import ts from 'typescript';
import { findNodes } from '../../reference/find-nodes.js';
import { commentOf, getDeclaration, nameOf } from '../../reference/source.js';
import { docLines } from './text.js';

/** The constants of the protocol package that declare a type's members. Declaration files lose their comments. */
const SCHEMAS: Readonly<Record<string, readonly string[]>> = {
  InheritancePolicy: ['inheritancePolicy'],
  PolicyExecutor: ['inheritancePolicy'],
  RecoveryPolicy: ['recoveryPolicy'],
  Plan: ['plan'],
  PlanExecutor: ['plan', 'reach'],
  PlanInformed: ['reach'],
  PlanOwner: ['reach'],
};

/** Members that mean the same in every type. */
const COMMON: Readonly<Record<string, string>> = {
  approvals: 'How many guardians have approved the claim.',
  approvalsNeeded: 'How many approvals it takes.',
  backupId: 'Identifies the backup or will, in all its versions.',
  backupVersion: 'Counts from 1, and rises with each update or renewal.',
  claimId: 'Identifies the claim.',
  federationId: 'The Wardkeep federation, not a Fedimint one.',
  identity: "The person's name and date of birth, as in their identity document.",
  index: "The guardian's number in the federation.",
  label: "The user's name for the backup.",
  manifestId: 'Identifies one version of the backup.',
  outcome: 'How the request to this guardian ended.',
  wallet: 'The position of the wallet among those given to `checkWallets`.',
  words: 'The six words that the claimant reads to each guardian.',
};

/** By Rust type. The empty key is the type itself, and the others are members or literals as TypeScript spells them. */
const DOCS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  ActType: {
    '': 'What a signed act does.',
    'check-in': 'Tells the guardians that the owner is alive.',
    claim: 'Opens a claim.',
    deletion: 'Deletes a backup.',
    'erasure-request': 'Asks the guardians to erase what is deleted or replaced.',
    join: "Joins another heir's claim.",
    policy: 'Changes the conditions, the heirs or the address for warnings.',
    withdraw: 'Withdraws a claim.',
  },
  AnswerReleaseAnswer: {
    '': "The owner's answer to the warning that someone has opened a backup.",
    mine: 'She opened it herself, on another device.',
    moved: 'She has moved her funds.',
  },
  AwaitedGuardian: { name: 'The name that he chose.', contact: 'How to reach him. It may be empty.' },
  BackupSecret: { bytes: 'The secret itself.' },
  ChangeSubject: {
    '': 'What an item lacks after a change to another item of its owner.',
    heir: 'The removal of an heir.',
    'known-phrase': 'A new secret phrase, because a removed heir may know the present one.',
    mail: 'The new address for warnings.',
    memorable: 'The new memorable information.',
    phrase: 'The new secret phrase for heirs.',
  },
  CheckInResult: { outcomes: 'One for each guardian.' },
  ClaimKind: {
    '': 'Who a claimant says they are.',
    inheritance: 'An heir or executor, after the death of the owner.',
    recovery: 'The owner, on a new device.',
  },
  ClaimedBackupStatus: {
    guessesLeft: 'How often the memorable information may still be tried.',
    status: 'Whether the claim can open it.',
  },
  ClaimedWill: {
    committedAt: 'When its newest version was saved.',
    readyAt: 'When its wait ends; null if that is not known.',
  },
  ClaimedWillStatus: {
    '': 'How far a recovery is from taking over a will.',
    deleted: 'The former key has deleted it.',
    expired: 'It needs a new claim.',
    'needs-approvals': 'It asks for more approvals.',
    'needs-backup': 'The claim must first take over a backup of the same owner key.',
    'needs-meeting': 'Guardians must meet her again and match it.',
    ready: 'It can be taken over.',
    'taken-over': 'This device owns it.',
    unsupported: 'Not every guardian has upgraded.',
    vetoed: 'The former key has vetoed the claim.',
    waiting: 'Its wait ends at `readyAt`.',
  },
  CyrillicLanguage: {
    '': 'A language whose Cyrillic names are transliterated in a way of their own.',
    be: 'Belarusian.',
    bg: 'Bulgarian.',
    mk: 'Macedonian.',
    sr: 'Serbian.',
    uk: 'Ukrainian.',
  },
  DoubtAnswer: {
    '': "The owner's answer about a doubted backup.",
    moved: 'Its funds are in a new wallet, so the backup is closed.',
    'not-mine': "It is someone else's, and stays open to them.",
  },
  InheritancePolicy: { '': "The owner's conditions for a release to her heirs." },
  Lock: { '': 'What locks a backup in place of memorable information.', name: "The owner's name and date of birth." },
  NameExecutorsOptions: {
    '': 'Options of `nameExecutors`.',
    before: 'The previous plan. An executor who stays keeps his digest, which avoids the wait of a looser policy.',
  },
  NamedExecutors: { named: 'The `executors` of an `InheritancePolicy`.', told: 'The `executors` of a `Plan`.' },
  NoWarningReason: {
    '': 'Why no mail would warn the owner of a claim.',
    'no-address': 'The backup has no mail address.',
    'no-sender': 'No guardian that responded sends mail.',
  },
  OfferedConditions: { number: 'Rises with every change of the conditions.', paths: 'The conditions themselves.' },
  OfferedConditionsPaths: {
    '': 'The conditions of each way in which an item can be claimed.',
    inheritance: 'For her heirs, if the item has that path.',
    recovery: 'For the owner, if the item has that path.',
  },
  OtherItem: {
    '': 'What an opened backup holds besides Fedimint wallets.',
    secrets: 'Show them, or let the user save them.',
  },
  OutcomeKind: {
    '': 'How a request to one guardian ended.',
    invalid: 'Its response failed verification.',
    moved: 'It is in another epoch than this device.',
    ok: 'It accepted the request.',
    refused: 'It refused the request.',
    skipped: 'Its response was no longer needed.',
    unreachable: 'It did not respond.',
  },
  Paper: {
    '': 'A document that heirs must show, besides proof of the death and of their identity.',
    appointment: 'Proof that they inherit or manage the estate.',
    'court-order': 'An order of a court.',
    other: 'Another document.',
  },
  Plan: {
    '': 'What guardians need to handle a claim. Only they and the owner can read it.',
    executors: 'The `told` of `nameExecutors`.',
    owner: 'How guardians warn the owner.',
  },
  PlanExecutor: {
    '': 'An executor as guardians see him. `nameExecutors` makes it.',
    nonce: 'The random value that hides his identity in `digest`.',
  },
  PlanInformed: { '': 'A person who gets every notification, but has no right to the backup.', name: 'Their name.' },
  PlanOwner: { '': 'How guardians reach the owner.' },
  PolicyExecutor: { '': 'An executor as a policy names him, without his identity. `nameExecutors` makes it.' },
  ProtectedWallet: { status: 'What the call did.' },
  ProtectedWalletStatus: {
    '': 'What `protectWallet` did.',
    enrolled: 'It made a new backup.',
    unchanged: 'The backup already held this wallet.',
    updated: 'It stored a new version of the backup.',
  },
  PutOffReason: {
    'act-pending': 'Guardians have yet to confirm a request of the owner.',
    claim: 'Someone claims the backup, or has opened it.',
    'death-notice': "The owner's death has been reported.",
    'too-soon': 'The wallet has updated the backup within the last 7 days.',
    unreachable: 'A guardian could not be reached.',
  },
  RecoveryPolicy: { '': "The owner's conditions for her own recovery. A missing one is the federation's." },
  ReleaseStatus: {
    '': 'Whether a claim can open a backup.',
    expired: 'The claim has ended for it.',
    releasable: 'It can be opened now.',
    released: 'Guardians have released it to this claim.',
    unknown: 'It depends on guardians who did not respond, or cannot act at present.',
    vetoed: 'The owner has vetoed the claim, or it is disputed.',
    waiting: 'A delay or another condition remains.',
  },
  RestoredWallet: {
    app: 'The app that made the backup.',
    walletNumber: "The `wallet-number` of Fedimint's derivation path. Another one opens another wallet.",
  },
  SecretToEnrol: { bytes: 'The secret itself.' },
  SeedDoubt: {
    '': 'Why a backup that is locked by a name may hold a seed that someone else chose.',
    'after-loss': 'It was saved after she lost her phone. Guardians can bring back a version from before that.',
    'contact-only': 'Guardians matched it only on a number or an address, which a planter can enrol too.',
    'several-keys': 'Backups of several owner keys fit the claimant.',
    unrenewed: 'An earlier recovery took it over and did not renew it, as apps do when they doubt a seed.',
  },
  StopReason: {
    '': 'Why a restore cannot go on.',
    'after-release': 'The backup was saved after a release to this claim, and needs a new claim.',
    damaged: "The guardians' record of the backup is damaged.",
    deleted: 'The owner key has deleted the backup or will.',
    expired: 'The time to open the backup is over. It needs a new claim.',
    finished: 'Everything is restored and saved.',
    'left-behind': 'A reshare did not transfer the backup.',
    locked: 'No guesses are left.',
    'not-found': 'Guardians have no backup under this name and date of birth. Try `otherSpellings`.',
    rejected: 'The guardians rejected the claim.',
    renamed: 'The owner key has moved the backup to another name.',
    vetoed: "The owner's device has vetoed the claim.",
    withdrawn: 'The claimant withdrew the claim.',
  },
  Unlock: {
    '': "What a claimant needs besides the guardians' approval.",
    memorable: "The owner's memorable information.",
    name: 'Nothing, but guardians must match the backup to the claim.',
    phrase: 'The phrase for heirs.',
    quorum: 'Nothing.',
  },
  WalletNotice: {
    aheadMs: "How far the device's clock is ahead; negative if it is behind.",
    answerBy: 'She must check in before this time.',
    at: 'When it happened, if that is known.',
    cause: 'What it waits for.',
    code: 'The error that was in the way.',
    doubt: 'Why it may not be hers.',
    from: 'Since when guardians believe that the key is in the wrong hands.',
    guardians: 'How many guardians should hold a part.',
    healthy: 'How many proved that they do.',
    invites: 'The invites that the backup lacks.',
    subject: 'What the backup lacks.',
    isLockedByName: 'Set if it needs no memorable information.',
    isLost: 'Set if so many guardians report its loss that the rest cannot restore it.',
    isRecoverable: 'Whether enough guardians proved it for a recovery.',
    isWaiting: 'Whether it only waits for guardians, so that a later `checkWallets` finishes it.',
    kind: 'Who the claimant says they are.',
    message: 'Names the malformed field.',
    needsPhrase: 'Whether the update needs the `phrase` for heirs.',
    reason: 'What is missing.',
    releasableAt: 'When guardians may release the backup; null while that is not known.',
  },
  WalletRestore: {
    restored: 'A backup is open. Save the `wallets`.',
    stopped: 'Waiting will not help. Show the `reason`; only the user may ask for `startsAgain`.',
    waiting: 'Guardians have yet to approve, or a delay runs. Show the `words`, and call again later.',
    wallets: 'Save each, then recover its federations.',
  },
  WalletToSweep: {
    app: 'The app that made the backup.',
    walletNumber: "The `wallet-number` of Fedimint's derivation path.",
  },
  WarningReason: {
    '': 'Why guardians may hold a seed without a sentence only if the user agrees.',
    'has-sentence': 'The seed has a backup with a sentence, which would no longer protect it.',
    'other-federation': 'The wallet has a federation whose meta is not known to name these guardians.',
    'unknown-seed': 'The seed may hold money that this wallet does not know of.',
  },
};

function schemaComment(type: string, member: string): string | undefined {
  return (SCHEMAS[type] ?? [])
    .flatMap((schema) => findNodes(getDeclaration('libs/protocol/src', schema), ts.isPropertyAssignment))
    .filter((property) => nameOf(property) === member)
    .map(commentOf)
    .find((comment) => comment !== '');
}

/** @param member - a field or a literal; empty for the type itself */
export function documented(own: readonly string[], type: string, member = ''): readonly string[] {
  return own.length > 0 ? own : docLines(DOCS[type]?.[member] ?? schemaComment(type, member) ?? COMMON[member] ?? '');
}
