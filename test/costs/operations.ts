import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import type { BackupId, FedimintWallet } from '@wardkeep/protocol/internal';
import { type Owner, settle } from '../interruptions/owner.js';
import { DUE_DAYS } from '../interruptions/wish.js';
import type { Federation } from '../simulation/world/federation.js';
import { skip } from '../simulation/world/virtual-time.js';
import type { Line } from './line.js';

/** An owner with one backup, which names an heir. */
export interface Setting {
  readonly federation: Federation;
  readonly line: Line;
  readonly invite: string;
  readonly owner: Owner;
  readonly phone: client.ClientContext;
  readonly backupId: BackupId;
  readonly request: Awaited<ReturnType<Owner['requestFor']>>;
  /** Runs one operation while a guardian is slow, and notes how long it took under this name. */
  readonly timed: <T>(name: string, operation: () => Promise<T>) => Promise<T>;
}

const PASSPHRASE = 'a long passphrase';
/** The default is a receipt from every guardian, each of whom is then needed. */
const FEWEST = { minReceipts: 'fewest' } as const;
const WALLET: FedimintWallet = {
  mnemonic: 'legal winner thank year wave sausage worth useful legal winner thank yellow',
  invites: [],
  app: 'Harbour',
  walletNumber: 0,
};

async function pass(days: number): Promise<void> {
  skip(days * 86_400_000);
  await settle();
}

/** The claimant's device, on the line that is measured. */
async function claimOn({ owner, line }: Setting, heir: 'Eva' | null) {
  const { claimId, device } = await owner.claim(heir);
  return { claimId, device: line.deviceWith(await device.store.load()) };
}

/** Every operation that asks several guardians, in stories whose steps build on each other. */
export const STORIES: Readonly<Record<string, (setting: Setting) => Promise<unknown>>> = {
  async joining({ line, invite, federation, request, timed }) {
    const device = line.deviceWith(null);
    await timed('fetchGuardians', () => client.fetchGuardians(device, invite));
    await timed('join', () => client.join(device, invite));
    await timed('refreshFederation', () => client.refreshFederation(device));
    await timed('canEnrolWithoutSpare', () => client.canEnrolWithoutSpare(device));
    const { code } = await federation.guardians[2]!.operate('POST', '/invites', {});
    await settle();
    await client.join(device, code as string);
    await timed('checkInvite', () => client.checkInvite(device));
    const secret = { label: 'note', kind: 'text', bytes: SecretBytes.from(utf8('a note')) };
    const stranger = { ...request.identity, surname: 'Huber' };
    await timed('joinAndEnrol', () =>
      client.joinAndEnrol(line.deviceWith(null), invite, secret, stranger, request.memorable, FEWEST),
    );
  },

  async owning({ phone, backupId, request, owner, line, timed }) {
    await timed('checkUp', () => client.checkUp(phone));
    await timed('checkIn', () => client.checkIn(phone, backupId));
    await timed('checkInForOwner', () => client.checkInForOwner(phone, [backupId]));
    await timed('fetchPolicy', () => client.fetchPolicy(phone, backupId));
    await timed('fetchConditions', () => client.fetchConditions(phone, backupId));
    await timed('fetchOwnItems', () => client.fetchOwnItems(phone));
    await timed('fetchMailSenders', () => client.fetchMailSenders(phone, backupId));
    await timed('fetchPushKeys', () => client.fetchPushKeys(phone));
    await timed('rehearse', () => client.rehearse(phone, { backupId, memorable: request.memorable }));
    await timed('changeOwnerContact', () => client.changeOwnerContact(phone, { backupId, mail: 'ada@example.org' }));
    await timed('sendMailCode', () => client.sendMailCode(phone, backupId));
    const renewal = () => ({ ...request, backupId, ...FEWEST });
    const { consent } = await timed('previewRenewal', () => client.previewRenewal(phone, renewal()));
    await timed('renew', () => client.renew(phone, { ...renewal(), consent }));
    const removal = { backupIds: [backupId], person: owner.identityOf('Eva') };
    await timed('removeBeneficiary', () => client.removeBeneficiary(phone, removal));
    const move = await timed('exportMove', () => client.exportMove(phone, PASSPHRASE));
    await timed('importMove', () => client.importMove(line.deviceWith(null), move, { passphrase: PASSPHRASE }));
    await timed('enrol', () => client.enrol(phone, { ...request, ...FEWEST }));
    await timed('deleteBackup', () => client.deleteBackup(phone, backupId));
    await timed('requestErasure', () => client.requestErasure(phone, backupId));
  },

  async objecting(setting) {
    const { phone, backupId, request, federation, timed } = setting;
    const { claimId, device } = await claimOn(setting, null);
    await timed('checkUp during a claim', () => client.checkUp(phone));
    await timed('enrol during a claim', () => client.enrol(phone, { ...request, ...FEWEST }).catch(only('CLAIM_OPEN')));
    await timed('recover too early', () => client.recover(device, request).catch(only('NOT_APPROVED')));
    await timed('a case', () => federation.guardians[2]!.operate('GET', `/cases/${claimId}`));
    await timed('the inbox', () => federation.guardians[2]!.operate('GET', '/cases?status=todo'));
    await timed('pause', () => federation.guardians[2]!.operate('POST', `/cases/${claimId}/pause`, {}));
    await timed('veto', () => client.veto(phone, { claimId, backupId }));
    await timed('recover after a veto', () => client.recover(device, request).catch(only('CLAIM_CLOSED')));
  },

  async claiming({ line, request, timed }) {
    const device = await line.newDevice();
    const evidence = [{ mediaType: 'application/pdf', bytes: utf8('%PDF-1.7 a passport') }] as const;
    await timed('openClaim', () => client.openClaim(device, { identity: request.identity, evidence }));
    await timed('claimStatus', () => client.claimStatus(device));
    await timed('sendEvidence', () => client.sendEvidence(device));
    await timed('withdrawClaim', () => client.withdrawClaim(device));
  },

  async recovering(setting) {
    const { device } = await claimOn(setting, null);
    await pass(DUE_DAYS.owner);
    const { backupId, manifestId } = await setting.timed('recover', () =>
      client.recover(device, { memorable: setting.request.memorable }),
    );
    await setting.timed('takeOverWills', () => client.takeOverWills(device));
    await setting.timed('finishRecovery', () => client.finishRecovery(device, { backupId, manifestId }));
  },

  async inheriting(setting) {
    const { owner, line, timed } = setting;
    const { claimId, device } = await claimOn(setting, 'Eva');
    const other = await line.newDevice();
    await timed('joinClaim', () => client.joinClaim(other, { claim: claimId, identity: owner.identityOf('Finn') }));
    await timed('joinStatus', () => client.joinStatus(other));
    await pass(DUE_DAYS.heir);
    await timed('inherit', () => client.recover(device, {}));
    await timed('estateRecord', () => client.estateRecord(device));
  },

  async wallets(setting) {
    const { phone, invite, line, request, timed } = setting;
    const { identity, memorable } = request;
    const protection = { wallet: WALLET, invite, identity, memorable, policy: request.policy };
    await timed('protectWallet', () => client.protectWallet(phone, { ...protection, ...FEWEST }));
    await timed('checkWallets', () => client.checkWallets(phone, [WALLET]));
    const opening = { app: 'Harbour', invite, identity };
    await timed('restoreWallet, opening', () => client.restoreWallet(line.deviceWith(null), opening));
    const { device } = await claimOn(setting, null);
    await pass(DUE_DAYS.owner);
    await timed('restoreWallet', () => client.restoreWallet(device, { app: 'Harbour', memorable }));
  },
};

/** For an operation that must fail with this code. */
const only =
  (code: string) =>
  (error: unknown): void => {
    if (!(error instanceof client.ClientError) || error.code !== code) throw error;
  };
