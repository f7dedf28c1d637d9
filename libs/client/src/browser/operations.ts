/** The table of the operations that a page can call in the worker. The page loads it, so it imports only types. */
import type * as functions from './worker-functions.js';

/** A function of the worker without its first argument, the context. */
type Bound<Name extends keyof typeof functions> = (typeof functions)[Name] extends (
  context: never,
  ...args: infer Args
) => infer Result
  ? (...args: Args) => Result
  : never;

interface Operation<Count> {
  /** Includes optional arguments. On the page, the call options follow them. */
  readonly argumentCount: Count;
  /** Exclusive operations run one at a time across tabs, because a second guess or enrolment would invalidate the first. */
  readonly isExclusive: boolean;
}

const shared = <Count extends number>(argumentCount: Count): Operation<Count> => ({
  argumentCount,
  isExclusive: false,
});
const exclusive = <Count extends number>(argumentCount: Count): Operation<Count> => ({
  argumentCount,
  isExclusive: true,
});

/** The compiler requires a row for each function of the worker, with that function's number of arguments. */
export const OPERATIONS = {
  /** Summarises the stored state. Makes no request. */
  overview: shared(0),
  /** Checks that the worker, where Argon2id runs, may run WebAssembly. Call it before asking for a secret. */
  checkWebAssembly: shared(0),
  join: shared(1),
  /** As `join`, but first asks further addresses, which need not be trusted. */
  joinVia: shared(2),
  /** Learns a joined federation's new guardians and addresses through addresses that need not be trusted. */
  reconnect: shared(2),
  /** Compare the fingerprint with a guardian's before joining with the invite. */
  findFederation: shared(1),
  /** The same for an invite that anyone may have put into a link. */
  findLinkedFederation: shared(1),
  /** The federation of the node at a URL, with the app's home. Stores nothing. */
  findAppHome: shared(1),
  /** Reads a joined federation from the stored state. Makes no request. */
  federation: shared(1),
  refreshFederation: shared(1),
  checkInvite: shared(1),
  /** Indexes of the guardians that do not respond now. */
  listUnreachableGuardians: shared(1),
  /** Whether a new backup may be finished without a spare. */
  canEnrolWithoutSpare: shared(1),
  joinAndEnrol: exclusive(1),
  inspectVaultShares: shared(1),
  enrol: exclusive(1),
  resumeEnrolment: exclusive(2),
  finishEnrolments: exclusive(0),
  dropEnrolment: exclusive(1),
  previewRenewal: shared(1),
  renew: exclusive(1),
  previewPolicyChange: shared(1),
  changePolicyChecked: shared(1),
  checkUp: shared(1),
  /** As `checkUp`, but waits for slow guardians too. */
  checkUpFully: shared(1),
  /** Ends the federation's `moved`, once the owner has seen it. */
  forgetMove: shared(1),
  /** Ends the task to review her backups. */
  recordReview: shared(1),
  /** Notes which home her kit or her letters now name. */
  recordPrinting: shared(3),
  recordKit: shared(1),
  checkIn: shared(2),
  checkInForOwner: shared(2),
  fetchPushKeys: shared(1),
  subscribeToPush: shared(1),
  sendMailCode: shared(2),
  confirmMail: shared(1),
  veto: shared(1),
  vetoFromWarning: shared(1),
  confirmOwnClaim: shared(1),
  answerRelease: shared(2),
  nameExecutors: shared(2),
  fetchOwnItems: shared(1),
  adoptItems: shared(1),
  removeBeneficiary: shared(1),
  previewBeneficiaryChange: shared(1),
  prepareInheritance: shared(1),
  ownerDefaults: shared(1),
  startNameChange: shared(1),
  listNameChanges: shared(0),
  endNameChange: shared(1),
  listUnfinishedChanges: shared(0),
  keepUnchanged: shared(2),
  readPolicy: shared(2),
  fetchPolicy: shared(2),
  fetchConditions: shared(2),
  chooseConditions: exclusive(1),
  rehearse: shared(1),
  testSecretPhrase: shared(1),
  changePolicy: shared(1),
  changeOwnerContact: shared(1),
  changeContactForOwner: shared(1),
  deleteBackup: exclusive(2),
  answerDoubt: exclusive(2),
  requestErasure: shared(2),
  resendAct: exclusive(1),
  undoChange: exclusive(1),
  openClaim: exclusive(1),
  joinClaim: exclusive(1),
  joinStatus: shared(1),
  estateRecord: shared(1),
  claimStatus: shared(1),
  backupStatus: shared(1),
  waitForClaimNews: shared(1),
  /** One step of `waitForClaimNews`, for a page that keeps its own timers. */
  checkClaimNews: shared(1),
  addEvidence: shared(1),
  sendEvidence: shared(1),
  /** Calls `onSecrets` on the page once the secrets are decrypted, before it ends. The result has the same objects. */
  recover: exclusive(1),
  takeOverWills: shared(1),
  restoreDeletedWill: shared(1),
  finishRecovery: shared(1),
  recallGuess: shared(1),
  withdrawClaim: exclusive(1),
  dropClaim: exclusive(1),
  fetchGuardians: shared(1),
  joinedGuardians: shared(1),
  fetchGuardianWarning: shared(1),
  protectWallet: exclusive(1),
  restoreWallet: exclusive(1),
  checkWallets: shared(1),
  /** As `checkWallets`, but waits for slow guardians too. */
  checkWalletsFully: shared(1),
  exportState: shared(1),
  /** Exports one federation's part of the state, for an app at another address. */
  exportFederation: shared(1),
  /** Erases that part, unless it has gained a key or an act since the export. */
  eraseExported: exclusive(2),
  exportPlainState: shared(0),
  previewImport: shared(2),
  importState: exclusive(2),
  /** A short export for QR codes, without what the guardians return. It is no key file. */
  exportMove: shared(1),
  previewMove: shared(2),
  /** Fetches what `exportMove` omitted, and imports the state. The move is done once a `checkUp` `isHeard`. */
  importMove: exclusive(2),
  /** Deletes this origin's stored state and its encryption key. */
  forgetDevice: exclusive(0),
} satisfies { [Name in keyof typeof functions]: Operation<Required<Parameters<Bound<Name>>>['length']> };

/**
 * The client's operations as a page calls them. Each behaves like the function of the same name, and can also throw
 * BrowserError. Long operations that change the state run one at a time across tabs: a second one waits five seconds,
 * then throws InputError STATE_BUSY.
 */
export type Operations = { [Name in keyof typeof OPERATIONS]: Bound<Name> };

export type OperationName = keyof Operations;
