/** Connects scanned papers with the flow that they belong to. */
import { divertCode, openedCode } from './opened-link.js';
import { findPaper, type Flow, type ScannedPaper } from './scanned-paper.js';

/** The paper whose link opened the portal. Read it when the flow mounts: joining forgets it. */
export const openedPaper = (): ScannedPaper | null => findPaper(openedCode());

/**
 * Leaves the current flow if a letter was scanned or pasted outside the beneficiary's flow, where its holder would claim in
 * the wrong name. The page that opens asks which flow is meant, because an owner may recover with a letter.
 *
 * @returns true if the portal is leaving, so that the caller does nothing more
 */
export function divertLetter(text: string, flow: Flow): boolean {
  if (flow === 'inherit' || text === openedCode() || findPaper(text)?.flow !== 'inherit') return false;
  divertCode(text);
  return true;
}
