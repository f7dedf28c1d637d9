/** Choices for the crate's bindings that TypeScript's types leave open. */
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';

/** The typed calls, by Rust module. A type is declared in the first module that needs it. */
export const CALLS: Readonly<Record<string, readonly string[]>> = {
  wallet: ['parseFedimintWallet', 'encodeFedimintWallet', 'mergeFedimintInvites', 'findFedimintInvite'],
  heirs: ['join', 'nameExecutors', 'generateSecretPhrase'],
  guardians: ['fetchGuardians', 'joinedGuardians'],
  protect: ['protectWallet', 'fetchGuardianWarning', 'canEnrolWithoutSpare'],
  check: ['checkWallets', 'checkWalletsFully'],
  respond: [
    'checkIn',
    'veto',
    'vetoFromWarning',
    'resendAct',
    'undoChange',
    'confirmOwnClaim',
    'answerRelease',
    'keepUnchanged',
    'fetchConditions',
    'chooseConditions',
  ],
  restore: ['restoreWallet', 'waitForClaimNews', 'otherSpellings'],
  finish: ['answerDoubt', 'restoreDeletedWill', 'finishRecovery', 'withdrawClaim', 'dropClaim'],
};

/** Names for anonymous types, in place of the owner's name followed by the member's. */
export const NAMES: Readonly<Record<string, string>> = {
  IdentityInputCyrillicLanguage: 'CyrillicLanguage',
  NameExecutorsOptionsBefore: 'Plan',
  PlanExecutors: 'PlanExecutor',
  PlanExecutorIdentity: 'IdentityInput',
  NamedExecutorsNamed: 'PolicyExecutor',
  ProtectWalletRequestLock: 'Lock',
  AnswerDoubtAnswer: 'DoubtAnswer',
  GuardianWarningReason: 'WarningReason',
  WalletNoticeCause: 'PutOffReason',
  WalletNoticeDoubt: 'SeedDoubt',
  ClaimedBackupStatusDoubt: 'SeedDoubt',
  DoubtedBackupDoubt: 'SeedDoubt',
  ProtectWalletRequestPolicy: 'RecoveryPolicy',
  InheritanceToEnrolPolicy: 'InheritancePolicy',
  InheritancePolicyExecutors: 'PolicyExecutor',
  InheritancePolicyPapers: 'Paper',
  OfferedConditionsPathsRecovery: 'RecoveryPolicy',
  OfferedConditionsPathsInheritance: 'InheritancePolicy',
  GuardianOutcomeOutcome: 'OutcomeKind',
  WalletNoticeAct: 'ActType',
  WalletNoticeKind: 'ClaimKind',
  WalletNoticeSubject: 'ChangeSubject',
  WalletNoticeReason: 'NoWarningReason',
  WalletRestoreReason: 'StopReason',
  WalletRestoreOthers: 'OtherItem',
  ClaimedBackupStatusStatus: 'ReleaseStatus',
  ClaimedBackupStatusUnlock: 'Unlock',
};

/** Types that are not generated, by their sorted alternatives. */
export const GIVEN: Readonly<Record<string, string>> = {
  SecretBytes: 'SecretBytes',
  Bytes: 'SecretBytes',
  'Uint8Array<ArrayBufferLike>': 'SecretBytes',
  'SecretBytes | string': 'Secret',
  'Readonly<Record<string, unknown>>': 'serde_json::Map<String, serde_json::Value>',
  'Readonly<Record<string, unknown>> | string': 'Invite',
  '"fewest" | number': 'MinReceipts',
};

/** The text that `Debug` may show. All other text becomes a `Secret`, so that a new member is hidden by default. */
export const SHOWN = [
  /^(id|\w+Id|backup|conditions|insteadOf|digest|nonce)$/,
  /^(app|fileName|fingerprint|kind|label|message|words)$/,
  /^(contact|country|dateOfBirth|givenNames|language|mail|name|surname)$/,
];

/** All other numbers are counts or times, and become `u64`. */
export const NUMBERS: Readonly<Record<string, string>> = { aheadMs: 'i64', index: 'i64', wallet: 'usize' };

/** Results of which a wallet needs only these members. */
export const PICKED: Readonly<Record<string, readonly string[]>> = { JoinedFederation: ['federationId'] };

export const DEFAULTS: Readonly<Record<string, object>> = { InheritancePolicy: DEFAULT_INHERITANCE, Plan: EMPTY_PLAN };

/** The codes that only the crate raises. */
export const CRATE_ERRORS: Readonly<Record<string, string>> = {
  CALL_FAILED: 'The call met an error without a code, such as a lack of memory. The client remains usable.',
  ENGINE_STOPPED: 'The client was closed, or its engine has failed. Close it, open another, and repeat the call.',
  HTTP_FAILED: 'A request got no usable response. This is among the `causes` of an unreachable guardian.',
  STORE_FAILED: 'The store cannot load or save. Repeat the call once it can.',
  STORE_UNREADABLE: 'The key of a `FileStore` is wrong, or its file is damaged. The file is left as it is.',
};

/** The sources of the other codes: the libraries, and the parts of a node that answer devices. */
export const ERROR_SOURCES = [
  /^libs\/(client|protocol|crypto)\//,
  /\/(attempt|backup|claim|invite|platform|rehearsal|statement)-problems\.ts$/,
  /\/(quorum-read|readiness-guard|winding-down)\.service\.ts$/,
];
