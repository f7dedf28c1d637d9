/**
 * Starts to check the invite in the address bar as soon as this module runs, which is before React and the worker have
 * arrived. The result is only shown: the worker joins, with what the device has stored, before she can continue.
 */
import '@wardkeep/protocol/internal/polyfills';
import '@wardkeep/client/browser/no-eval';
import { askingAhead, fetchTransport } from '@wardkeep/client/internal';
import { findPaper } from '../links/scanned-paper.js';
import { type InvitePreview, isInviteLink, PREVIEW_EVENT } from './invite-preview.js';

const { hash } = window.location;
const paper = isInviteLink(hash) ? findPaper(hash.slice(1)) : null;
let preview: InvitePreview | null = null;

async function check(invite: string): Promise<void> {
  // The guardians respond while the code that verifies them is on its way.
  const { transport } = askingAhead({ transport: fetchTransport() }, invite);
  const { findPreview } = await import('./invite-check.alone.js');
  preview = await findPreview(invite, transport);
  if (preview !== null) window.dispatchEvent(new CustomEvent(PREVIEW_EVENT, { detail: preview }));
}

if (paper?.flow === 'protect') void check(paper.invite);

/** Null until the guardians have confirmed, and for any other code than the one with which the page was opened. */
export const previewOf = (code: string): InvitePreview | null => (`#${code}` === hash ? preview : null);

export function onPreview(listener: () => void): () => void {
  window.addEventListener(PREVIEW_EVENT, listener);
  return () => window.removeEventListener(PREVIEW_EVENT, listener);
}
