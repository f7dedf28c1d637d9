/** The health conditions of a node (docs/reference/conditions.md). Alerts, metrics, the admin app and the CLI share this list. */
import type { ConditionDefinition } from './condition-definition.js';
import type { ConditionId } from './condition-ids.js';
import { COPY_CONDITIONS } from './copy-conditions.js';

export * from './certificate-expiry.js';
export * from './condition-definition.js';
export * from './condition-ids.js';
export * from './outage-cause.js';

export const CONDITIONS: Readonly<Record<ConditionId, ConditionDefinition>> = {
  /** The node started without its root key, or an operator sealed it. */
  'node-sealed': {
    severity: 'critical',
    scope: 'node',
    summary: 'This node is sealed',
    remedy: 'Unseal it in the admin app, or with "wardkeep guardian unseal". Until then it serves no one.',
    screen: '/',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 0,
  },
  /** The database cannot be written: its disk is full or read-only, its file is gone, or its server does not respond. */
  'database-failure': {
    severity: 'critical',
    scope: 'node',
    summary: 'This node cannot save anything',
    remedy:
      'Free some disk space, or bring the disk or the database server back. If the data is lost, restore the node from its share file.',
    screen: null,
    raiseAfterMinutes: 10,
    clearAfterMinutes: 5,
  },
  /** Fewer guardians are available than the approval threshold. This node counts while it is ready. */
  'quorum-lost': {
    severity: 'critical',
    scope: 'federation',
    summary: 'Too few guardians are available for a recovery',
    remedy:
      "Check this node's network, then contact the operators of the unavailable guardians. Restore a lost node from its share file.",
    screen: '/federation',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 5,
  },
  /** Guardians were restored by declaration, and fewer than q are known to have forgotten nothing. The node releases and erases nothing, or paused peers leave fewer than q that do. */
  'releases-paused': {
    severity: 'critical',
    scope: 'node',
    summary: 'Releases are paused after a restore',
    remedy:
      'Bring back the guardians that kept their data. If there are too few, the paused guardians restart all waits in the admin app, or with "wardkeep guardian restart-all-waits".',
    screen: '/conditions',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 0,
  },
  /** After a restore, more than n − t guardians lack the newest version of a backup, and t hold an earlier one. */
  'renewals-lost': {
    severity: 'critical',
    scope: 'federation',
    summary: 'Older versions of lost backups can be brought back',
    remedy:
      'Restore newer share files if there are any. Otherwise agree in the admin app, or with "wardkeep guardian drop-renewals".',
    screen: '/conditions',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 0,
  },
  /** A guardian is unavailable, and no more than the approval threshold remain. It stays raised while the quorum is lost. */
  'quorum-at-risk': {
    severity: 'critical',
    scope: 'federation',
    summary: 'The federation has no guardian to spare',
    remedy: 'Bring the unavailable guardians back, or replace them in a reshare while a quorum remains.',
    screen: '/federation',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 5,
  },
  /** A backup version or evidence file failed verification, and automatic repair has not restored it. */
  'damaged-backups': {
    severity: 'critical',
    scope: 'node',
    summary: 'Stored data is damaged',
    remedy:
      'Check the disk. The node repairs what it can from other guardians; a damaged share needs a repair refresh.',
    screen: '/backup-health',
    raiseAfterMinutes: 30,
    clearAfterMinutes: 5,
  },
  /** The SQLite database's disk has less than 1 GiB free above `freeBytesFloor`. A PostgreSQL server's disk is not visible to the node. */
  'disk-space': {
    severity: 'critical',
    scope: 'node',
    summary: 'The disk is nearly full',
    remedy: 'Free some space or enlarge the disk. When it is full, the node rejects new backups and claims.',
    screen: null,
    raiseAfterMinutes: 10,
    clearAfterMinutes: 10,
  },
  /** The certificate served by the node's own listener, or at its public URL, has less than 14 days or a sixth of its lifetime left, whichever is shorter. */
  'certificate-expiry': {
    severity: 'critical',
    scope: 'node',
    summary: 'The TLS certificate expires soon or has expired',
    remedy:
      'Renew the certificate, then reload the proxy or the node that serves it. Check why automatic renewal failed.',
    screen: null,
    raiseAfterMinutes: 10,
    clearAfterMinutes: 0,
  },
  /** Fewer guardians are available than a backup needs to have a spare: one more than the recovery threshold, and at least the approval threshold. In 2-of-3 and 3-of-4 that is all of them. */
  'enrolment-stopped': {
    severity: 'warning',
    scope: 'federation',
    summary: 'Nobody can renew a backup, or make one with a spare',
    remedy: 'Bring the unavailable guardians back. Existing backups are kept.',
    screen: '/federation',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 5,
  },
  /** A current guardian does not respond, is sealed, has the wrong keys or protocol version, or reports that it is not ready, for example because its disk is full. */
  'peer-down': {
    severity: 'warning',
    scope: 'federation',
    summary: 'Another guardian is unavailable',
    remedy: 'Contact its operator. If the guardian is gone for good, replace it in a reshare.',
    screen: '/federation',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 5,
  },
  /** The app's home has failed two checks in a row: its page or its `build.json` is missing. Invites and mails then open only on devices that have stored the app. */
  'home-down': {
    severity: 'warning',
    scope: 'federation',
    summary: "The app's home is down",
    remedy: 'Tell its holder. If it is gone for good, publish the app elsewhere and sign the new home.',
    screen: null,
    raiseAfterMinutes: 30,
    clearAfterMinutes: 10,
  },
  /** A mail server or push service permanently rejected the warning about a claim that is still open, and no other channel reached the owner. */
  'rejected-warning': {
    severity: 'warning',
    scope: 'node',
    summary: 'An owner could not be warned',
    remedy: 'Open the waiting cases, and contact the owner another way. Tell the other guardians.',
    screen: '/cases?show=waiting',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** For an hour, more than n − t guardians have reported that they lack a backup that this node knows. Unreachable guardians do not count. The node tells the owners. */
  'backups-lost': {
    severity: 'critical',
    scope: 'federation',
    summary: 'Some backups are lost',
    remedy:
      'Before any reshare, restore the guardians that lack them from share files that have them. Otherwise the owners must save their secrets again.',
    screen: '/backup-health',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** Owners chose to finish new backups while guardians were down, and this node has not yet delivered the shares that give them a spare. */
  'no-spare': {
    severity: 'warning',
    scope: 'federation',
    summary: 'Some new backups have no spare',
    remedy:
      'Bring the unavailable guardians back, or replace them in a reshare. Until then, losing one more guardian can lose these backups.',
    screen: '/federation',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 0,
  },
  /** The last comparison with the other guardians found backups that some of them lack. */
  'under-replicated-backups': {
    severity: 'warning',
    scope: 'federation',
    summary: 'Some backups need a repair',
    remedy:
      'If the node offers a repair refresh, agree to it, and ask the other operators to do the same. Otherwise too few guardians hold these backups: restore a share file that has them, or their owners must enrol again.',
    screen: '/backup-health',
    raiseAfterMinutes: 60,
    clearAfterMinutes: 5,
  },
  /** The node lacks part of the history of a backup or claim, and releases nothing for it. */
  'incomplete-records': {
    severity: 'warning',
    scope: 'federation',
    summary: 'Some records are incomplete',
    remedy:
      'The node fetches them from the other guardians. Check that those are available and run the current release.',
    screen: '/backup-health',
    raiseAfterMinutes: 60,
    clearAfterMinutes: 5,
  },
  /** A reshare is unfinished halfway to its deadline, which is after 12 hours, or an hour after the guardians paused for it; they have paused and it needs this operator's consent; or this node still lacks its new shares. */
  'stalled-reshare': {
    severity: 'warning',
    scope: 'federation',
    summary: 'A reshare has stalled',
    remedy:
      'See what the reshare is waiting for. Answer its question, contact the guardians that it names, or abort it.',
    screen: '/renewal',
    raiseAfterMinutes: 30,
    clearAfterMinutes: 0,
  },
  ...COPY_CONDITIONS,
  /** An email, push message or webhook has failed and is still queued after an hour, or the daily login to the mail server fails. Alerts about this condition do not count. */
  'undelivered-notifications': {
    severity: 'warning',
    scope: 'node',
    summary: 'Notifications are not being delivered',
    remedy:
      'Read the last error, correct the mail or webhook settings, and send a test email. Owners may be missing warnings.',
    screen: '/mail',
    raiseAfterMinutes: 10,
    clearAfterMinutes: 10,
  },
  /** The mail server belongs to a service that is known to block a recipient after an unsubscribe or a spam report. Mail is still sent through it. */
  'blocking-mail-provider': {
    severity: 'warning',
    scope: 'node',
    summary: 'Your mail provider can drop warnings to owners',
    remedy:
      'Once an owner unsubscribes from one email or marks it as spam, this provider can drop her warnings without telling your node. Switch to an ordinary mailbox on the Notifications page. Until then, keep email on.',
    screen: '/mail',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** This node holds a backup version that is over a day old, and fewer guardians than the recovery threshold report copies of one epoch that cover it. A download counts once it was shown again; scheduled files never do. */
  'fire-risk': {
    severity: 'warning',
    scope: 'federation',
    summary: 'Some backups might not survive a fire',
    remedy:
      'Too few guardians report a current copy in another building. Ask those named to open their share files page, and to fix their copies or to download and check a new file.',
    screen: '/conditions',
    raiseAfterMinutes: 60,
    clearAfterMinutes: 5,
  },
  /** This node was restored or rolled back, and finds copies or scheduled files of its guardian that are not known to precede the restored file. */
  'newer-share-files': {
    severity: 'warning',
    scope: 'node',
    summary: 'Files from before your restore may hold more backups',
    remedy:
      'The node keeps them, because they may be newer than the restored file. See them on the Health page, and talk to the other guardians before you delete them.',
    screen: '/conditions',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** This guardian still has scheduled files or copies of an earlier epoch seven days after a reshare, or after one for theft; or newer copies replace them, but their deletion needs consent. */
  'old-share-files': {
    severity: 'warning',
    scope: 'node',
    summary: 'Old share files should be deleted',
    remedy:
      'See on the Health page what deleting them would put at risk, then delete them there. Empty the trash of your storage provider too.',
    screen: '/conditions',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** The rescue sheet was last scanned over a year ago, and there is a copy to test it with. */
  'drill-due': {
    severity: 'warning',
    scope: 'node',
    summary: 'Your rescue sheet is due for its yearly test',
    remedy:
      'Fetch your rescue sheet, sign in to your storage, and scan the sheet in the admin app. It takes five minutes.',
    screen: '/drill',
    raiseAfterMinutes: 0,
    clearAfterMinutes: 0,
  },
  /** Another guardian's clock differs from this node's by more than 30 seconds. Guardians reject each other's requests at 60. */
  'clock-skew': {
    severity: 'warning',
    scope: 'federation',
    summary: "The guardians' clocks differ",
    remedy: 'Turn on time synchronisation (NTP) on the machine whose clock is wrong.',
    screen: '/federation',
    raiseAfterMinutes: 30,
    clearAfterMinutes: 10,
  },
  /** Another guardian runs a different release. The delay leaves time for a rolling upgrade. */
  'version-skew': {
    severity: 'warning',
    scope: 'federation',
    summary: 'The guardians run different releases',
    remedy: 'Upgrade the nodes that run the older release, one at a time.',
    screen: '/federation',
    raiseAfterMinutes: 7 * 24 * 60,
    clearAfterMinutes: 10,
  },
};
