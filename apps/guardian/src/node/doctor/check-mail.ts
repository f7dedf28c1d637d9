import { ADMIN_API, isSignInRefusal, SIGN_IN_REMEDY } from '@wardkeep/operator';
import { z } from 'zod';
import {
  type MailSettings,
  MailSettingsRepository,
} from '../../modules/notifications/mail/mail-settings.repository.js';
import { MailError, SmtpClient } from '../../modules/notifications/mail/smtp.client.js';
import type { Database } from '../../platform/database/index.js';
import type { Keystore } from '../../platform/keystore/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { codeOf } from '../../platform/system-fault.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';
import type { Setup } from './check-configuration.js';
import type { LiveNode } from './check-node.js';
import { failed, type Finding, NEEDS_CONFIGURATION, ok, skipped, toSentence } from './finding.js';

export const MAIL_REMEDY =
  "Check the host, port, security, user and password on the admin app's Notifications page, and any firewall in between.";
const NOT_SET = skipped(
  'No mail server is set, so this node sends no email to owners or operators.',
  "Set one on the admin app's Notifications page.",
);
const problemBody = z.object({ code: z.string(), detail: z.string().default('') });

type Server = Pick<MailSettings, 'host' | 'port' | 'security' | 'user'>;

/** The mail settings in the database, for a node that cannot be asked. */
export interface StoredMail {
  readonly settings: MailSettings | null;
  readonly repository: MailSettingsRepository;
}

export async function readStoredMail(database: Database, keystore: Keystore): Promise<StoredMail> {
  const repository = new MailSettingsRepository(new SettingsRepository(database), keystore);
  return { settings: await repository.find(), repository };
}

/**
 * Has the node itself connect, because it has the password, and its own network and trusted certificates.
 *
 * @returns Null if the node cannot make the check, because it has lost its database.
 */
export async function checkMailThrough(node: LiveNode, limitMs: number): Promise<Finding[] | null> {
  const settings = ADMIN_API.mail.response.safeParse((await node.ask(ADMIN_API.mail)).body).data?.settings;
  if (settings === undefined) return null;
  if (settings === null) return [NOT_SET];
  const { status, body } = await node.ask(ADMIN_API.checkMail, limitMs);
  if (status === 204) return [accepted(settings)];
  const problem = problemBody.safeParse(body).data;
  return problem?.code === 'MAIL_REFUSED' ? [refused(settings, problem.detail.replace(/^mail server: /, ''))] : null;
}

/** Connects from this process. Without the password it goes as far as TLS, and does not sign in. */
export async function checkStoredMail({ file }: Setup, stored: StoredMail | undefined): Promise<Finding[]> {
  if (file?.publicUrl === undefined) return [NEEDS_CONFIGURATION];
  if (stored === undefined)
    return [skipped('Not checked, because the mail settings could not be read.', 'See the database check.')];
  const { settings, repository } = stored;
  if (settings === null) return [NOT_SET];
  const isPartial = settings.password !== null && !canOpen(repository, settings.password);
  const tried = isPartial ? { ...settings, user: '', password: null } : settings;
  try {
    await new SmtpClient({ file: { publicUrl: file.publicUrl } }, repository, new TaskRegistry()).verify(tried);
  } catch (error) {
    if (!(error instanceof MailError)) throw error;
    return [refused(settings, error.message)];
  }
  if (!isPartial) return [accepted(tried)];
  const message = "Signing in was not checked, because the password is encrypted with the node's keys.";
  return [accepted(tried), skipped(message, 'Run doctor again once the node is running and unsealed.')];
}

function canOpen(repository: MailSettingsRepository, password: string): boolean {
  try {
    repository.open(password);
    return true;
  } catch (error) {
    if (!['SEALED', 'EACCES'].includes(codeOf(error))) throw error;
    return false;
  }
}

function accepted({ host, port, security, user }: Server): Finding {
  const how = `${security === 'none' ? 'an unencrypted' : 'a TLS'} connection${user === '' ? '' : ` for ${user}`}`;
  return ok(`${host}:${port} accepts ${how}. No mail was sent.`);
}

const refused = ({ host, port }: Server, reason: string): Finding =>
  failed(
    toSentence(`The mail server ${host}:${port} cannot be used: ${reason}`),
    isSignInRefusal(reason) ? SIGN_IN_REMEDY : MAIL_REMEDY,
  );
