import { defineProblems } from '../../../platform/problem/index.js';

export const copiesProblem = defineProblems({
  /** The node needs rclone on its `PATH` to send copies. */
  RCLONE_MISSING: 409,
  /** The storage's address does not respond, or its certificate is not trusted. */
  STORAGE_UNREACHABLE: 409,
  /** The storage rejected the credentials, or does not let them list, write, read and delete. */
  STORAGE_REFUSED: 409,
  /** The storage has no such bucket or path. */
  STORAGE_NOT_FOUND: 409,
  /** The storage limits the node's requests or downloads, or is out of service for now. */
  STORAGE_BUSY: 409,
  /** The storage has no room for another copy. */
  STORAGE_FULL: 409,
  /** The storage, or a web server in front of it, limits the size of one file, and the copy is larger. */
  STORAGE_FILE_TOO_LARGE: 409,
  /** The sign-in of an rclone remote, such as Google Drive or Dropbox, has expired or was revoked. */
  STORAGE_GRANT_EXPIRED: 409,
  /** The S3 endpoint includes the bucket's name, so the storage cannot list the files that it took. */
  STORAGE_BUCKET_IN_ENDPOINT: 409,
  /** The storage hid the files, but keeps their versions: the key may not delete those, or they are locked. */
  STORAGE_KEEPS_VERSIONS: 409,
  /** The storage did not finish in time. */
  STORAGE_SLOW: 409,
  /** The folder for copies is missing, or is on the system's or the node's own file system. */
  STORAGE_NOT_MOUNTED: 409,
  /** The storage did not list or return a file as it was sent. */
  STORAGE_ALTERED: 409,
  /** rclone failed for another reason, or its configuration file cannot be read. */
  STORAGE_FAILED: 409,
  /** The node could not write the copy to its own disk before sending it. */
  COPY_NOT_WRITTEN: 409,
  /** A new folder for copies holds another guardian's share files, and no copy of this one. */
  STORAGE_SHARED: 409,
  /** The node has no rescue sheet, no storage or no copy yet. */
  COPIES_NOT_SET_UP: 409,
  /** `node.json` names the storage, so the admin API cannot change it. */
  STORAGE_IN_NODE_FILE: 409,
  /** The node does not send its copies to that folder of its own machine. */
  STORAGE_NOT_A_FOLDER: 409,
  /** The recipient is not an age `mlkem768x25519` recipient. */
  RECIPIENT_INVALID: 422,
  /** The node encrypts its copies for another rescue sheet. */
  SHEET_NOT_CURRENT: 409,
  /** The rescue sheet predates a reshare for theft. */
  SHEET_MUST_BE_REPLACED: 409,
});
