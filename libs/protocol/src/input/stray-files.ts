/** Hidden files such as `.DS_Store` and `._*`, the folders that systems put on every volume, and editors' backups. */
const STRAY =
  /^(?:\.(?!well-known$).*|thumbs\.db|ehthumbs\.db|desktop\.ini|icon\r|lost\+found|__macosx|@eadir|\$recycle\.bin|system volume information|~\$.*|#.*#|.*~|.*\.(?:bak|orig|swp|tmp)|.*:zone\.identifier)$/is;

/**
 * Whether a system or an editor left this file in a folder, so that a reader of the folder should skip it.
 *
 * @param path - relative to that folder; everything inside a stray folder is stray
 */
export function isStrayFile(path: string): boolean {
  return path.split(/[\\/]/).some((name) => STRAY.test(name));
}
