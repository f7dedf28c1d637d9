/** The wallet calls as one module, which the browser's worker loads on first use. */
export { checkWalletsWith } from './check-wallets.js';
export { protectWallet } from './protect-wallet.js';
export { restoreWallet } from './restore-wallet.js';
