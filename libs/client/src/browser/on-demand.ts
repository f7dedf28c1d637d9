/**
 * The functions that the worker loads on first use, to keep a page's first load small. They share one module, because
 * with several Vite splits the worker's own code into chunks that compress worse.
 */
export { previewBeneficiaryChange } from '../owner/life-events/change-beneficiaries.js';
export { prepareInheritance } from '../owner/life-events/leave-backup.js';
export { checkWalletsWith } from '../wallet/check-wallets.js';
export { protectWallet } from '../wallet/protect-wallet.js';
export { restoreWallet } from '../wallet/restore-wallet.js';
