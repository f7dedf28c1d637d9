/** Drives the example web wallet, against mock and real Fedimint guardians alike. */
import { expect } from '@jest/globals';
import { join } from 'node:path';
import { utf8 } from '@wardkeep/crypto';
import {
  parseFedimintWallet,
  verificationWords,
  type FedimintWallet,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import type { Locator, Page } from 'playwright-core';
import { ROOT, runTool } from '#scripts/processes.mjs';
import { approve, untilKnown } from '../../e2e/support/claims/index.js';
import { waitFor, type Answer, type RunningFederation } from '../../e2e/harness/index.js';
import type { MintKind } from './fedimint.js';
import { textOfDownload } from './index.js';
import { serveFolder, type ServedFolder } from './serve-folder.js';

export const MEMORABLE = 'the boat we called Margit';
/** Fedimint's client has public iroh servers built in. */
export const LOOPBACK_ONLY = ['--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'];
const CAUSES = { mintv2: /^Harbour: balance unknown.*“mintv2”/, mint: /^Harbour: balance unknown.*known to stall/ };

/** Builds the example into a folder, and serves it. */
export async function serveWebWallet(built: string): Promise<ServedFolder> {
  const example = join(ROOT, 'docs/examples/fedimint-wallet');
  const options = ['--outDir', built, '--emptyOutDir', '--logLevel', 'warn'];
  expect(await runTool('vite/bin/vite.js', ['build', example, ...options], { stdio: ['ignore', 2, 2] })).toBe(0);
  return serveFolder(built, ['ws://127.0.0.1:*']);
}

export function webWalletSteps(current: () => { page: Page; federation: RunningFederation }) {
  const press = (name: string): Promise<void> => current().page.getByRole('button', { name }).click();
  const expectText = (text: string | RegExp): Promise<void> => expect(current().page.getByText(text)).toBeVisible();

  async function paste(text: string): Promise<void> {
    await current().page.getByLabel('paste its text').fill(text);
    await press('Continue');
  }

  async function submit(name: string, fields: object): Promise<void> {
    const form = current().page.getByRole('form', { name });
    for (const [field, value] of Object.entries(fields)) await form.locator(`[name=${field}]`).fill(value);
    await form.getByRole('button').click();
  }

  /** Claims, reloads, and has two guardians approve the case with the words that the page shows. */
  async function claimInPage(identity: IdentityInput): Promise<void> {
    await approveInPage(identity);
    await untilShown(current().page.getByRole('form', { name: 'Restore' }));
  }

  function untilShown(shown: Locator): Promise<unknown> {
    return waitFor('the restore to go on', async () => {
      await press('Check again');
      await expect(current().page.getByRole('status').getByText('One moment')).toBeDetached();
      return shown.isVisible();
    });
  }

  /** @returns the claim's id */
  async function approveInPage(identity: IdentityInput): Promise<string> {
    const { page, federation } = current();
    await submit('Claim', identity);
    await expectText('Approvals: 0 of 2');
    await page.reload();
    const shown = await page.getByText('Approvals: 0 of 2').innerText();
    const { claimId } = await waitFor('the case', async () => {
      const { cases } = await federation.at(1).get('/admin/v1/cases');
      return cases.find((each: Answer) => shown.includes(verificationWords(each.claimId).join(' ')));
    });
    await untilKnown(federation, claimId, [1, 2]);
    for (const index of [1, 2]) await approve(federation, index, claimId, identity);
    return claimId;
  }

  /** The wallet offers a sentence only with its warning, which a bare Wardkeep invite brings. */
  async function askForSentence(identity: IdentityInput): Promise<void> {
    await paste(current().federation.plainInvite());
    await submit('Back up', { ...identity, contact: 'anna@example.org' });
    await expectText('They could take all the money in this wallet.');
  }

  /** Creates a wallet in a federation named Harbour, whose meta names the Wardkeep guardians, and backs it up. */
  async function createAndBackUp(mint: MintKind, invite: string, identity: IdentityInput): Promise<void> {
    await paste(invite);
    await press('Create a new wallet');
    await expectText(mint === 'mint' ? 'Harbour: 0 sats' : CAUSES.mintv2);
    await askForSentence(identity);
    await submit('Sentence', { memorable: MEMORABLE, again: MEMORABLE });
    await expectText('Your wallet is backed up.');
  }

  /** Restores that wallet from a mint that has issued e-cash, which the SDK cannot do, and returns the file that the page offers. */
  async function restoreToFile(
    mint: MintKind,
    identity: IdentityInput,
  ): Promise<{ text: string; wallet: FedimintWallet }> {
    const { page, federation } = current();
    await paste(federation.plainInvite());
    await claimInPage(identity);
    await submit('Restore', { memorable: MEMORABLE });
    await expectText('Keep the old device until you see your money');
    await expectText(CAUSES[mint]);
    await expectText('wardkeep fedimint find wallet.txt');
    expect(await page.locator('body').innerText()).not.toMatch(/\d sats|stop using|out of date/i);
    const text = await textOfDownload(page, 'Save the wallet file');
    return { text, wallet: parseFedimintWallet(utf8(text)) };
  }

  return {
    press,
    expectText,
    paste,
    submit,
    approveInPage,
    untilShown,
    claimInPage,
    askForSentence,
    createAndBackUp,
    restoreToFile,
  };
}
