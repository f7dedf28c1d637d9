/** The code behind `on-demand.ts`. It is one module, because with several, bundlers split the rest into chunks that compress worse. */
export { changePolicyChecked, previewPolicyChange } from './owner/changes/checked-policy.js';
export { previewRenewal, renew } from './owner/changes/renew.js';
export { rehearse } from './owner/rehearse.js';
export { previewBeneficiaryChange } from './owner/life-events/change-beneficiaries.js';
export { prepareInheritance } from './owner/life-events/leave-backup.js';
export { checkWallets, checkWalletsWith } from './wallet/check-wallets.js';
export { protectWallet } from './wallet/protect-wallet.js';
export { restoreWallet } from './wallet/restore-wallet.js';
export { sendMailCode } from './owner/send-mail-code.js';
export { joinClaim } from './executor/join-claim.js';
export { joinStatus } from './executor/join-status.js';
