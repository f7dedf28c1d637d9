import { resolve } from 'node:path';
import { cryptoReady, systemRng } from '@wardkeep/crypto/internal';
import { AlertKeystore } from '../../modules/monitoring/conditions/alert-secrets.js';
import type { StartOptions } from '../../platform/config/node-config.js';
import { withDeadline } from '../../platform/tasks/deadline.js';
import { checkAlerts, readAlertRecipients } from './check-alerts.js';
import { checkConditions } from './check-conditions.js';
import { checkConfiguration } from './check-configuration.js';
import { checkDatabase } from './check-database.js';
import { checkFiles } from './check-files.js';
import { checkMailThrough, checkStoredMail, MAIL_REMEDY, readStoredMail } from './check-mail.js';
import { checkNode } from './check-node.js';
import { checkPublicUrl, readAnnounced } from './check-public-url.js';
import { checkRootKey } from './check-root-key.js';
import { checkTlsFiles } from './check-tls.js';
import { failedWith, type Finding } from './finding.js';

/** Time for one request. With every service silent, a diagnosis takes at most 6.5 times as long. */
const STEP_MS = 8000;

export interface Diagnosis {
  /** False if any finding is a warning or a failure. */
  readonly ok: boolean;
  readonly folder: string;
  readonly checks: readonly (Finding & { readonly check: string })[];
}

/** Examines a node, whether it is running, sealed or unable to start. It changes nothing. */
export async function diagnoseNode(options: StartOptions, stepMs = STEP_MS): Promise<Diagnosis> {
  await cryptoReady();
  const guarded = async (check: () => Finding[] | Promise<Finding[]>, remedy: string): Promise<Finding[]> => {
    try {
      return await withDeadline(Promise.resolve(check()), stepMs * 3);
    } catch (error) {
      return [failedWith(error, remedy)];
    }
  };
  const { setup, findings: configuration } = await checkConfiguration(options.folder);
  const files = await checkFiles(setup);
  const { node, findings: running } = await checkNode(setup, stepMs);
  // Not beside the network checks: SQLite blocks the event loop, and their time would run out meanwhile.
  const database = await checkDatabase(setup, { node, databaseUrl: options.databaseUrl, stepMs }, async (reader) => {
    const key = await checkRootKey(setup, reader);
    // Without the root key, secrets come from the copies that a sealed node keeps for its alerts.
    const keys =
      key.keystore ?? new AlertKeystore({ resolve: (name) => resolve(setup.folder, name) }, reader, systemRng);
    return {
      key,
      announced: await readAnnounced(reader),
      mail: await readStoredMail(reader, keys),
      recipients: await readAlertRecipients(reader, keys),
    };
  });
  const key = database.value?.key ?? (await checkRootKey(setup, null));
  const checkMail = async (): Promise<Finding[]> =>
    (typeof node === 'string' || node.isSealed ? null : await checkMailThrough(node, stepMs * 3)) ??
    checkStoredMail(setup, database.value?.mail);
  const [tls, publicUrl, mail, conditions] = await Promise.all([
    guarded(() => checkTlsFiles(setup), 'Correct tls in node.json, or replace the files that it names.'),
    guarded(
      () => checkPublicUrl(setup, node, stepMs, database.value?.announced),
      'Check the DNS record, firewall and proxy.',
    ),
    guarded(checkMail, MAIL_REMEDY),
    guarded(() => checkConditions(setup, node), "Check the database and the node's log."),
  ]);
  key.keystore?.wipe();
  const checks = Object.entries({
    configuration,
    files,
    'root-key': key.findings,
    tls,
    database: database.findings,
    node: running,
    'public-url': publicUrl,
    mail,
    alerts: checkAlerts(setup, database.value?.recipients, Boolean(database.value?.mail.settings)),
    conditions,
  }).flatMap(([check, findings]) => findings.map((finding) => ({ check, ...finding })));
  return { ok: checks.every(({ status }) => status === 'ok' || status === 'skipped'), folder: setup.folder, checks };
}
