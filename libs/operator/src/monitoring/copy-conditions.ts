/** The health conditions of a guardian's own copies and downloads. */
import type { ConditionDefinition } from './condition-definition.js';
import type { ConditionId } from './condition-ids.js';

export const COPY_CONDITIONS = {
  /** A drill failed, or the guardian has reported a lost sheet or a storage that she cannot sign in to, and no drill has passed since. Or copies go to a new local folder, and she has not said which building it is in. */
  'copies-not-counted': {
    severity: 'warning',
    scope: 'node',
    summary: 'Your copies do not count',
    remedy:
      'A test of your rescue sheet failed, or you have yet to say where the folder for copies is. Open the share files page, which says what to do.',
    screen: '/share-files',
    raiseAfterMinutes: 30,
    clearAfterMinutes: 0,
  },
  /** The node has a rescue sheet, and the last attempt to send or list copies failed, no storage is set, or the sheet predates a reshare for theft. */
  'copies-failing': {
    severity: 'warning',
    scope: 'node',
    summary: 'Copies are not reaching your storage',
    remedy:
      'Open the share files page, which says why. Fix the storage, enter it again after a restore, or replace the rescue sheet after a theft.',
    screen: '/share-files',
    raiseAfterMinutes: 30,
    clearAfterMinutes: 0,
  },
  /** A listing or a drill found a copy missing or changed that the node did not delete. It stays, even after new copies, until the copy is listed again, or an admin acknowledges it or changes the storage. */
  'copies-vanished': {
    severity: 'warning',
    scope: 'node',
    summary: 'Copies have vanished from your storage',
    remedy:
      'Your node did not delete or change them. Find out who or what did, such as a clean-up rule or someone with your password. Then confirm that on the share files page.',
    screen: '/share-files',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** The storage has not refused the key, password or grant that the node had at a reshare for theft. The node tries it daily and with each requested copy, and gives up after 30 days without a clear answer. */
  'exposed-storage-key': {
    severity: 'warning',
    scope: 'node',
    summary: "Revoke your storage's keys from before the theft",
    remedy:
      "With them, a thief can delete or replace your copies, and a new account password does not stop him. On your provider's website, delete every old key and app password, and remove rclone from the connected apps. Then give your node a new key.",
    screen: '/share-files',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** The last listing of the folder for copies had copies made under another root key, or share files with another guardian's number in their name. */
  'shared-storage': {
    severity: 'warning',
    scope: 'node',
    summary: "Another guardian's files are in your storage",
    remedy:
      'Whoever gets into that account can take or delete the files of both. One of you must move to another account. If they are from a former node of yours, ask the other guardians before you delete them.',
    screen: '/share-files',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** A scheduled share file failed. Or the node has no rescue sheet or copies only to its own building, and its last download is missing although it holds backups, predates a reshare, is over 30 days old and lacks later changes, was last shown over a year ago, or turned out to lack backups. A restored node first waits for its repair. */
  'stale-share-file': {
    severity: 'warning',
    scope: 'node',
    summary: 'No current share file was downloaded from this node',
    remedy:
      'Download a share file in the admin app, show it to the page again, and keep it in another building. Files written on this machine do not count. If a scheduled one failed, fix its folder.',
    screen: '/share-files',
    raiseAfterMinutes: 60,
    clearAfterMinutes: 0,
  },
} satisfies Partial<Record<ConditionId, ConditionDefinition>>;
