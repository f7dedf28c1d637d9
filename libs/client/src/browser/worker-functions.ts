/**
 * The code behind the table in `operations.ts`. Most operations are the library's functions as they are. The others
 * return a view that can be posted to the page, or load their code on first use.
 */
import type { FederationId, FedimintWallet, IdentityInput } from '@wardkeep/protocol/internal';
import type { Recovered, RecoverInput } from '../claimant/recover.js';
import { askingAhead } from '../federation/ask-ahead.js';
import type { FedimintMeta } from '../federation/fedimint-invite.js';
import { findFederation as findMembership, findLinkedFederation as findLinked } from '../federation/find-federation.js';
import { InputError, openFederation, type ClientContext } from '../core/index.js';
import {
  join as joinFederation,
  joinVia as joinFederationVia,
  reconnect as reconnectFederation,
} from '../federation/join.js';
import type { EnrolRequest } from '../owner/enrol.js';
import type * as LaterFunctions from './later-functions.js';
import { refreshFederation as refreshMembership } from '../core/refresh-federation.js';
import { waitingForAll } from '../core/spare-time.js';
import { federationView, membershipView, type FoundFederationView } from '../device/federation-view.js';
import type { BrowserStore } from './store/browser-store.js';
import { deviceOverview } from '../device/views.js';

export { checkWebAssembly } from './support.js';
export { checkInvite } from '../federation/check-invite.js';
export { listUnreachableGuardians } from '../federation/list-unreachable-guardians.js';
export { checkInForOwner } from '../owner/check-in-for-owner.js';
export { checkIn } from '../owner/check-in.js';
export { checkUp, checkUpFully } from '../check-up/check-up.js';
export { findAppHome } from '../device/find-app-home.js';
export { forgetMove } from '../check-up/unseen-move.js';
export { recordKit, recordPrinting } from '../device/printed-papers.js';
export { recordReview } from '../device/record-review.js';
export { listUnfinishedChanges } from '../owner/life-events/unfinished-changes.js';
export { readPolicy } from '../owner/read-policy.js';
export { veto, vetoFromWarning } from '../owner/veto.js';
export { answerRelease, confirmOwnClaim } from '../owner/answers.js';
export { deviceOverview as overview };

/** The first argument of every function. */
export interface WorkerContext extends ClientContext {
  readonly store: BrowserStore;
  /** Runs work under the lock that exclusive operations take. */
  readonly withLock: <T>(work: () => Promise<T>) => Promise<T>;
  /** Receives recovered secrets before the call ends. */
  readonly onSecrets: (secrets: Recovered['secrets'], doubt?: Recovered['doubt']) => void;
}

/** Input to `joinAndEnrol` in the browser. */
interface JoinAndEnrolRequest extends Omit<EnrolRequest, 'federationId' | 'identity'> {
  /** The owner's identity, as written in their identity document. */
  readonly identity: IdentityInput;
  /** The invite code, or the meta of a Fedimint federation that names one. */
  readonly invite: string | FedimintMeta;
}

interface ImportOptions {
  readonly passphrase?: string;
  /** Overwrite the state of this device, instead of merging. */
  readonly replace?: boolean;
}

type Later = typeof LaterFunctions;

const later = <Name extends keyof Later>(name: Name) =>
  (async (...args: unknown[]): Promise<unknown> =>
    Reflect.apply((await import('./later-functions.js'))[name], undefined, args)) as Later[Name];

export const claimStatus = later('claimStatus');
export const restoreDeletedWill = later('restoreDeletedWill');
export const takeOverWills = later('takeOverWills');
export const changePolicy = later('changePolicy');
export const confirmMail = later('confirmMail');
export const fetchPolicy = later('fetchPolicy');
export const resumeEnrolment = later('resumeEnrolment');
export const fetchPushKeys = later('fetchPushKeys');
export const subscribeToPush = later('subscribeToPush');
export const addEvidence = later('addEvidence');
export const sendEvidence = later('sendEvidence');
export const withdrawClaim = later('withdrawClaim');
export const sendMailCode = later('sendMailCode');
export const backupStatus = later('backupStatus');
export const checkClaimNews = later('checkClaimNews');
export const waitForClaimNews = later('waitForClaimNews');
export const finishRecovery = later('finishRecovery');
export const answerDoubt = later('answerDoubt');
export const deleteBackup = later('deleteBackup');
export const requestErasure = later('requestErasure');
export const resendAct = later('resendAct');
export const undoChange = later('undoChange');
export const changeOwnerContact = later('changeOwnerContact');
export const changeContactForOwner = later('changeContactForOwner');
export const keepUnchanged = later('keepUnchanged');
export const exportFederation = later('exportFederation');
export const eraseExported = later('eraseExported');
export const exportState = later('exportState');
export const exportPlainState = later('exportPlainState');
export const exportMove = later('exportMove');
export const previewImport = later('previewImport');
export const previewMove = later('previewMove');
export const openClaim = later('openClaim');
export const recallGuess = later('recallGuess');
export const estateRecord = later('estateRecord');
export const joinClaim = later('joinClaim');
export const joinStatus = later('joinStatus');
export const dropClaim = later('dropClaim');
export const dropEnrolment = later('dropEnrolment');
export const canEnrolWithoutSpare = later('canEnrolWithoutSpare');
export const enrol = later('enrol');
export const inspectVaultShares = later('inspectVaultShares');
export const nameExecutors = later('nameExecutors');
export const testSecretPhrase = later('testSecretPhrase');
export const previewPolicyChange = later('previewPolicyChange');
export const changePolicyChecked = later('changePolicyChecked');
export const previewRenewal = later('previewRenewal');
export const renew = later('renew');
export const fetchOwnItems = later('fetchOwnItems');
export const adoptItems = later('adoptItems');
export const removeBeneficiary = later('removeBeneficiary');
export const previewBeneficiaryChange = later('previewBeneficiaryChange');
export const prepareInheritance = later('prepareInheritance');
export const chooseConditions = later('chooseConditions');
export const fetchConditions = later('fetchConditions');
export const startNameChange = later('startNameChange');
export const listNameChanges = later('listNameChanges');
export const endNameChange = later('endNameChange');
export const ownerDefaults = later('ownerDefaults');
export const rehearse = later('rehearse');
export const fetchGuardians = later('fetchGuardians');
export const joinedGuardians = later('joinedGuardians');
export const fetchGuardianWarning = later('fetchGuardianWarning');
export const protectWallet = later('protectWallet');
export const restoreWallet = later('restoreWallet');

export const join = async (context: WorkerContext, invite: string) =>
  federationView(context, await joinFederation(context, invite));

export const joinVia = async (context: WorkerContext, invite: string, urls: readonly string[]) =>
  federationView(context, await joinFederationVia(askingAhead(context, invite), invite, urls));

export const reconnect = async (context: WorkerContext, federationId: FederationId, urls: readonly string[]) =>
  federationView(context, await reconnectFederation(context, federationId, urls));

export async function findLinkedFederation(context: WorkerContext, code: string): Promise<FoundFederationView> {
  const { membership, invite, ...addresses } = await findLinked(context, code);
  return { federation: membershipView(membership, addresses), invite };
}

export async function findFederation(context: WorkerContext, url: string): Promise<FoundFederationView> {
  const { membership, invite, ...addresses } = await findMembership(context, url);
  return { federation: membershipView(membership, addresses), invite };
}

export const federation = async (context: WorkerContext, federationId?: FederationId) =>
  federationView(context, await openFederation(context, federationId));

export const refreshFederation = async (context: WorkerContext, federationId?: FederationId) =>
  federationView(context, await refreshMembership(context, federationId));

export async function joinAndEnrol(context: WorkerContext, request: JoinAndEnrolRequest) {
  const { invite, identity, memorable, ...options } = request;
  const [secret] = options.secrets;
  if (secret === undefined) throw new InputError('INPUT_INVALID', 'at least one secret is required');
  return later('joinAndEnrol')(context, invite, secret, identity, memorable, options);
}

export async function recover(context: WorkerContext, input: RecoverInput): Promise<Recovered> {
  const recovered = await later('recover')(context, { ...input, onSecrets: context.onSecrets });
  // The page already received them through `onSecrets`.
  for (const { bytes } of recovered.secrets) bytes.wipe();
  return { ...recovered, secrets: [] };
}

export const checkWallets = async (context: WorkerContext, wallets: readonly FedimintWallet[]) =>
  later('checkWalletsWith')(context, wallets, context.withLock);

/** A page does not wait for this, so it can wait for a slow guardian. */
export const finishEnrolments = later('finishEnrolments');

export const checkWalletsFully = (context: WorkerContext, wallets: readonly FedimintWallet[]) =>
  checkWallets(waitingForAll(context), wallets);

export async function importState(context: WorkerContext, text: string, options?: ImportOptions) {
  await later('importState')(context, text, options);
  return deviceOverview(context);
}

export async function importMove(context: WorkerContext, text: string, options: Parameters<Later['importMove']>[2]) {
  await later('importMove')(context, text, options);
  return deviceOverview(context);
}

export const forgetDevice = ({ store }: WorkerContext): Promise<void> => store.clear();
