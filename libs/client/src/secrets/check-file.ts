/** Recognises files that do not hold what their owner believes. */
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
  /^https?:\/\/\S+$/i,
];
/** The byte of SQLite's header that is 2 if changes go to a write-ahead log first. */
const SQLITE_WAL_OFFSET = 18;

interface FileToCheck {
  readonly bytes: Uint8Array;
  readonly fileName?: string | undefined;
  readonly hasJournal?: boolean | undefined;
}

/** @param text - the start of the file, decoded */
export function findFileWarning({ bytes, fileName = '', hasJournal }: FileToCheck, text: string): SecretWarning | null {
  const isLink =
    LINK_EXTENSIONS.some((extension) => fileName.toLowerCase().endsWith(`.${extension}`)) ||
    LINK_STARTS.some((start) => text.startsWith(start)) ||
    (text.length <= MAX_LINK_LENGTH && LINK_CONTENTS.some((content) => content.test(text.trim())));
  if (isLink) return 'link-file';
  // An encrypted database has a journal too, but no readable header.
  if (hasJournal !== undefined) return hasJournal ? 'database-in-use' : null;
  return text.startsWith('SQLite format 3\0') && bytes[SQLITE_WAL_OFFSET] === 2 ? 'database-may-be-in-use' : null;
}
