/** The start page's links. Each name is also a route, and the key of its texts. */
export const MAIN_ACTIONS = [
  ['protect', 'shield'],
  ['inheritance', 'people'],
  ['backups', 'key'],
  ['recover', 'phone'],
  ['heirs', 'mail'],
] as const;
