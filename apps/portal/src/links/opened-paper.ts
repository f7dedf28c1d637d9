import { divertCode } from './opened-link.js';
import { findPaper, type Flow } from './scanned-paper.js';

/**
 * Leaves the current flow if a letter was scanned or pasted outside the beneficiary's flow, where its holder would claim in
 * the wrong name. The page that opens asks which flow is meant, because an owner may recover with a letter.
 *
 * @returns true if the portal is leaving, so that the caller does nothing more
 */
export function divertLetter(text: string, flow: Flow): boolean {
  if (findPaper(text)?.flow !== 'inherit' || flow === 'inherit') return false;
  divertCode(text);
  return true;
}
