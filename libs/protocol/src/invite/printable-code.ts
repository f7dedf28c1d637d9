/** Fits the code of a kit or a letter into a QR code that a phone can read from paper. */
import { LINK_CHARACTERS } from './link.js';
import { encodePaperCode } from './paper-code.js';

type Paper = Parameters<typeof encodePaperCode>[0];

/** Guardians move and leave over the years, so this many URLs are worth more than the beneficiary's name. */
const WANTED_URLS = 3;

/**
 * Encodes a paper with as much as fits. It drops, in this order: URLs after the third, the beneficiary's name, URLs after
 * the first, and the owner's identity.
 *
 * @returns the bare code, never a link: a paper outlives a domain, whose next holder would get its readers
 * @throws ProtocolError as {@link encodePaperCode}
 */
export function printableCode(paper: Paper): string {
  const anonymous = { ...paper, owner: undefined, beneficiary: undefined };
  return (
    findFitting(paper, WANTED_URLS) ??
    findFitting({ ...paper, beneficiary: undefined }, 1) ??
    findFitting(anonymous, 1) ??
    encode(anonymous, 1)
  );
}

function findFitting(paper: Paper, minUrls: number): string | null {
  let fitting: string | null = null;
  const all = paper.invite.guardianUrls.length;
  for (let urls = Math.min(minUrls, all); urls <= all; urls += 1) {
    const longer = encode(paper, urls);
    if (longer.length > LINK_CHARACTERS) break;
    fitting = longer;
  }
  return fitting;
}

const encode = (paper: Paper, urls: number): string =>
  encodePaperCode({ ...paper, invite: { ...paper.invite, guardianUrls: paper.invite.guardianUrls.slice(0, urls) } });
