/*
 * The compiled guardian, and the four places at which the simulation cuts it off from the outside: its listeners, its transport to
 * peers, its mail server and its certificate check. Everything between them is the real node, started by `startNode`.
 */
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';

const load = (path: string) => import(pathToFileURL(join(ROOT, 'apps/guardian/dist', `${path}.js`)).href);

await import('reflect-metadata');
export const { initNode } = await load('node/init-node');
export const { startNode } = await load('node/start-node');
export const { backUpNode } = await load('node/back-up-node');
export const { restoreNode } = await load('node/restore-node');
export const { loadConfig } = await load('platform/config/node-config');
export const { Clock } = await load('platform/clock/clock');
export const { createLog } = await load('platform/logging/logger');
export const { migrate } = await load('platform/database/migrations');
export const { Database } = await load('platform/database/database');
export const { SqliteConnection } = await load('platform/database/sqlite-connection');
export const { tagRequest } = await load('platform/http/request-context');
export const { overloaded } = await load('platform/http/request-queue');
export const { encodeProblem } = await load('platform/http/problem.filter');
export const { PeerTransport, PeerUnreachableError } = await load('modules/peers/transport');
export const { SmtpClient } = await load('modules/notifications/mail/smtp.client');
export const { RecordReportService } = await load('modules/records/record-report.service');
export const { FederationService } = await load('modules/membership/federation.service');
export const { StatementStoreService } = await load('modules/statements/statement-store.service');
export const { ClaimExpiryWorker } = await load('modules/claims/retention/claim-expiry.worker');
export const { Keystore } = await load('platform/keystore/keystore');
export const { ColumnCheckService } = await load('modules/repair/column-check.service');
export const { VersionColumnsService } = await load('modules/backups/storage/version-columns.service');
export const { SettingsRepository } = await load('platform/settings/settings.repository');
export const { StorageClient } = await load('modules/share-files/copies/storage.client');
// The package's index loads only under Jest.
export const { buildGuardian } = await import(pathToFileURL(join(ROOT, 'libs/testing/dist/guardian.js')).href);
export const { MEMORY_STORAGE_FORM, MemoryStorage } = await import(
  pathToFileURL(join(ROOT, 'libs/testing/dist/memory-storage.js')).href
);
const { CertificateClient } = await load('modules/monitoring/conditions/certificate.client');
const { OwnCardService } = await load('modules/membership/own-card.service');
const { SOFTWARE_VERSION } = await load('modules/membership/software-version');
const { Listeners } = await load('platform/http/listeners');
const { HttpPeerTransport } = await load('modules/peers/http-peer.transport');

/** The HTTP application of each started node, by its folder. */
export const handlers = new Map<string, RequestListener>();

Listeners.prototype.open = async function (this: { config: { folder: string }; handler: RequestListener }) {
  handlers.set(this.config.folder, this.handler);
  return { public: 0, admin: 0 };
};

// A guardian replaces these two on its own providers once it has started. Until then nothing may reach a real network.
HttpPeerTransport.prototype.send = () => Promise.reject(new PeerUnreachableError('CONNECTION_FAILED', 'not connected'));
SmtpClient.prototype.send = () => Promise.reject(new Error('not connected'));
SmtpClient.prototype.verify = () => Promise.resolve();

/** While `offerSuite2` is false, new cards are like those of a stored suite 1 federation. */
export const cards = { offerSuite2: true };
const { offerSuite2 } = OwnCardService.prototype;
OwnCardService.prototype.offerSuite2 = async function (epoch: number) {
  return cards.offerSuite2 ? offerSuite2.call(this, epoch) : SOFTWARE_VERSION;
};

CertificateClient.prototype.read = () => Promise.resolve({ from: 0, to: Date.UTC(9999, 0) });
