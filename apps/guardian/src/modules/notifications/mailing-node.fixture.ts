// People who are reached by mail in tests, and the mail server that they are reached by.
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, type InheritancePolicy, type Plan, type SealedBackup } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import type { Database } from '../../platform/database/index.js';
import { OutboxService } from '../../platform/outbox/outbox.service.js';
import { type MailServer, startMailServer } from '../../testing/mail-server.js';
import { eventually } from '../../testing/test-federation.js';
import { MailSettingsRepository } from './mail/mail-settings.repository.js';
import { IDENTITY } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, NOTARY } from '../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { NotificationsModule } from './notifications.module.js';

export const reach = (name: string, language = 'en') => ({ contact: '', mail: `${name}@example.org`, language });
const PLAN = {
  informed: [{ name: 'Cara', ...reach('cara', 'es') }],
  executors: [{ digest: NOTARY, nonce: NOTARY, identity: IDENTITY, ...reach('notary') }],
};

/** What one mail says in its head. */
export const headerOf = (mail: string, name: string): string =>
  new RegExp(`^${name}: (.*)\\r?$`, 'm').exec(mail)?.[1]?.trim() ?? '';

/** A node that sends mail, where Ada has a backup, an executor and somebody whom she informs. */
export interface MailingNode {
  readonly node: RecoveryNode;
  readonly sealed: SealedBackup;
  /** Starts the mail server. */
  start(refused?: string): Promise<MailServer>;
  /** Makes everything in the outbox due now. */
  retry(): Promise<void>;
  /** Delivers what is due by the node's clock, and leaves the rest queued. */
  deliverDue(): Promise<void>;
  /** Until nothing waits: whatever is to be tried again is tried at once. */
  settle(): Promise<void>;
  /** Receiver and subject of what came since it was asked last, in the order of the alphabet. */
  read(): Promise<string[]>;
  /** As {@link read}, after some time, milliseconds. */
  later(ms: number): Promise<string[]>;
  checkIn(): Promise<unknown>;
  stop(): Promise<void>;
}

/**
 * @param heirs - The owner's conditions for heirs.
 * @param owner - How she is reached.
 */
export async function startMailingNode(
  db: Database,
  heirs: InheritancePolicy = INHERITANCE_POLICY,
  owner: Plan['owner'] = reach('ada'),
  more: Parameters<typeof buildRecoveryNode>[2] = [],
): Promise<MailingNode> {
  const node = await buildRecoveryNode(db, undefined, [NotificationsModule, ...more]);
  const sealed = await node.enrol('ada', undefined, { heirs, plan: { ...EMPTY_PLAN, ...PLAN, owner } });
  const port = await findFreePort();
  const settings = { host: '127.0.0.1', port, user: '', from: 'g@example.org', password: null };
  await node.db.write((tx) => node.get(MailSettingsRepository).save(tx, { ...settings, security: 'none' }));
  let server: MailServer | undefined;
  const retry = async () => {
    await node.db.write((tx) => tx.execute('UPDATE outbox SET due_at = 0 WHERE leased_by IS NULL'));
    node.get(OutboxService).wake();
  };
  const settle = () =>
    eventually(async () => {
      await retry();
      return (await node.count('outbox')) === 0;
    });
  const read = async () => {
    await settle();
    const mails = server?.mails.splice(0) ?? [];
    return mails.map((mail) => `${headerOf(mail, 'To')}: ${headerOf(mail, 'Subject')}`).sort();
  };
  return {
    node,
    sealed,
    retry,
    settle,
    deliverDue: () =>
      eventually(async () => {
        node.get(OutboxService).wake();
        return (await node.count('outbox', `due_at <= ${node.clock.now()}`)) === 0;
      }),
    read,
    start: async (refused) => (server = await startMailServer(port, '', refused)),
    async later(ms) {
      node.clock.time += ms;
      await node.sweeper.sweep();
      return read();
    },
    checkIn: () =>
      node.sayAs('ada', 'check-in', {
        backupId: sealed.manifest.body.header.backupId,
        nonce: encodeBase64url(systemRng.bytes(32)),
      }),
    async stop() {
      await node.stop();
      await server?.stop();
    },
  };
}
