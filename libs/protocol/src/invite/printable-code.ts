/** Fits the code of a kit or a letter into a QR code that a phone can read from paper. */
import { codeLink, LINK_CHARACTERS } from './link.js';
import { encodePaperCode, type PaperCode } from './paper-code.js';

/** A paper's code in the two forms in which it is printed. */
export interface PrintableCode {
  /** The code as text. */
  readonly code: string;
  /** The QR code's content: a portal link, or the code in upper case if there is no portal with HTTPS. */
  readonly scanned: string;
}

type Paper = Parameters<typeof encodePaperCode>[0];

/** Guardians move and leave over the years, so this many URLs are worth more than the beneficiary's name. */
const WANTED_URLS = 3;

/**
 * Encodes a paper with as much as fits. It drops, in this order: URLs after the third, the beneficiary's name, URLs after
 * the first, and the owner's identity.
 *
 * @param portalUrl - the guardian's portal that the link opens
 * @throws ProtocolError as {@link encodePaperCode}
 */
export function printableCode(paper: Paper, portalUrl: string | undefined): PrintableCode {
  const anonymous = { ...paper, owner: undefined, beneficiary: undefined };
  return (
    findFitting(paper, WANTED_URLS, portalUrl) ??
    findFitting({ ...paper, beneficiary: undefined }, 1, portalUrl) ??
    findFitting(anonymous, 1, portalUrl) ??
    encode(anonymous, 1, portalUrl)
  );
}

function findFitting(paper: Paper, minUrls: number, portalUrl: string | undefined): PrintableCode | null {
  let fitting: PrintableCode | null = null;
  const all = paper.invite.guardianUrls.length;
  for (let urls = Math.min(minUrls, all); urls <= all; urls += 1) {
    const longer = encode(paper, urls, portalUrl);
    if (longer.scanned.length > LINK_CHARACTERS) break;
    fitting = longer;
  }
  return fitting;
}

function encode(paper: Paper, urls: number, portalUrl: string | undefined): PrintableCode {
  const { invite, kind } = paper;
  const code = encodePaperCode({ ...paper, invite: { ...invite, guardianUrls: invite.guardianUrls.slice(0, urls) } });
  return { code, scanned: codeLink(portalUrl, `${ROUTES[kind]}${code}`) ?? code.toUpperCase() };
}

/**
 * A portal that predates paper codes takes `#wk1…` for a kit and starts a recovery. It replaces an unknown route with its
 * start page, which also removes a letter's names from the tab's history.
 */
const ROUTES: Readonly<Record<NonNullable<PaperCode['kind']>, string>> = { kit: '', letter: '/letter/' };
