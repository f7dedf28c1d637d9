/** Recognises files that do not hold what their owner believes. */
import { findEvidenceType, findPdfDoubts, isZipCutShort, skimText } from '@wardkeep/protocol/internal';
import type { SecretWarning } from './secret-warning.js';

const LINK_EXTENSIONS = [
  // Google Drive
  'gdoc gsheet gslides gdraw gform gmap gsite gjam gscript gtable gnote gvid glink gshortcut',
  // Shortcuts of Windows, macOS and Linux
  'url website lnk webloc inetloc fileloc desktop',
  // Placeholders of iCloud, Dropbox, Nextcloud and ownCloud
  'icloud paper papert web nextcloud owncloud',
].flatMap((line) => line.split(' '));
/** How links begin under any name: shortcuts, macOS aliases, symbolic links as files, and Git's pointers to large files. */
const LINK_STARTS = [
  'L\0\0\0\u0001\u0014\u0002\0',
  'book\0\0\0\0mark',
  '[Desktop Entry]',
  'XSym\n',
  '!<symlink>',
  'version https://git-lfs',
  '/annex/objects/',
];
/** Only a file as short as this is taken for a link because of what it contains. */
const MAX_LINK_LENGTH = 2000;
const LINK_CONTENTS = [
  /^\[InternetShortcut\]/m,
  /^\{[^{]*"doc_id"\s*:/,
  /<dict>\s*<key>URL<\/key>\s*<string>[^<]*<\/string>\s*<\/dict>/,
  /<meta http-equiv="?refresh[^>]*url=/i,
];
const BARE_URL = /^https?:\/\/\S+$/i;
/** What a file with the extension of a shortcut holds: an address, or Apple's binary property list. */
const SHORTCUT_CONTENTS = /:\/\/|^bplist/;
/** Bitwarden's encrypted export. Without a password of its own, it is encrypted with the key of the account. */
const ACCOUNT_EXPORT = /"encKeyValidation_DO_NOT_EDIT"\s*:/;
const OWN_PASSWORD = /"passwordProtected"\s*:\s*true/;
/** The byte of SQLite's header that is 2 if changes go to a write-ahead log first. */
const SQLITE_WAL_OFFSET = 18;

interface FileToCheck {
  readonly bytes: Uint8Array;
  readonly fileName?: string | undefined;
  readonly hasJournal?: boolean | undefined;
}

const showsNothing = (bytes: Uint8Array): boolean => /^[\s\p{Cf}]*$/u.test(skimText(bytes));

/** A failed copy or a crash leaves zeros, erased flash memory reads as 255, and an editor may save a lone line break. */
export const isBlank = (bytes: Uint8Array): boolean =>
  [0, 255].some((filler) => bytes.every((byte) => byte === filler)) ||
  (showsNothing(bytes.subarray(0, MAX_LINK_LENGTH)) && showsNothing(bytes));

const hasLinkExtension = ({ fileName = '' }: FileToCheck): boolean =>
  LINK_EXTENSIONS.some((extension) => fileName.toLowerCase().endsWith(`.${extension}`));

/**
 * Whether the contents prove that a file is a shortcut. Its extension alone does not, and an address alone may be the
 * secret itself.
 *
 * @param text - the start of the file, decoded
 */
export function isShortcut(file: FileToCheck, text: string): boolean {
  if (LINK_STARTS.some((start) => text.startsWith(start))) return true;
  const contents = hasLinkExtension(file) ? [...LINK_CONTENTS, SHORTCUT_CONTENTS] : LINK_CONTENTS;
  return text.length <= MAX_LINK_LENGTH && contents.some((content) => content.test(text.trim()));
}

function findContentWarnings(bytes: Uint8Array, text: string): SecretWarning[] {
  if (isBlank(bytes)) return ['blank-file'];
  const isCut = text.startsWith('PK\u0003\u0004')
    ? isZipCutShort(bytes)
    : findEvidenceType(bytes) === 'application/pdf' && findPdfDoubts(bytes).includes('cut-short');
  if (isCut) return ['cut-short'];
  return ACCOUNT_EXPORT.test(text) && !OWN_PASSWORD.test(text) ? ['needs-account'] : [];
}

/** @param text - the start of the file, decoded */
export function findFileWarnings(file: FileToCheck, text: string): SecretWarning[] {
  const { bytes, hasJournal } = file;
  const isAddress = text.length <= MAX_LINK_LENGTH && BARE_URL.test(text.trim());
  if (isAddress || hasLinkExtension(file) || isShortcut(file, text)) return ['link-file'];
  // An encrypted database has a journal too, but no readable header.
  if (hasJournal === true) return ['database-in-use'];
  const usesLog = text.startsWith('SQLite format 3\0') && bytes[SQLITE_WAL_OFFSET] === 2;
  return usesLog && hasJournal === undefined ? ['database-may-be-in-use'] : findContentWarnings(bytes, text);
}
