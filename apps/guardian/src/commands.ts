import 'reflect-metadata';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { escapeControls, parseRescueSheet } from '@wardkeep/protocol/internal';
import type { Values } from './arguments.js';
import { newNodeFile, type Presets, readPresets } from './node/first-run/presets.js';
import { defaultAdminPort, defaultPublicPort } from './platform/config/default-ports.js';
import { CONFIG_FILE, loadConfig, type NodeConfig, type StartOptions } from './platform/config/node-config.js';
import { removeTemporaryOnSignal } from './platform/files/temporary-files.js';
import type { Log } from './platform/logging/logger.js';
import { StartError } from './platform/start-error.js';
import { describeDatabase } from './platform/database/database-url.js';
import { readNewPassphrase, readPassphrase } from './standard-input.js';
import { writeLine } from './write-line.js';

function portOf(value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const port = Number(value);
  // An empty string, as from an unset variable, would parse as 0, which means any port.
  if (!/^\d+$/.test(value) || port > 65535) throw new StartError('USAGE', 'port must be 0 to 65535');
  return port;
}

function optionsOf(values: Values): StartOptions {
  // WARDKEEP_DIR: The node's folder, if `--dir` is omitted.
  const folder = values.dir ?? process.env.WARDKEEP_DIR;
  if (folder === undefined || folder === '') throw new StartError('USAGE', 'pass --dir DIR or set WARDKEEP_DIR');
  // WARDKEEP_SUITE: Must not be `wardkeep-1`. Every node offers suite 2, so one that is asked not to refuses to start.
  if (process.env.WARDKEEP_SUITE === 'wardkeep-1')
    throw new StartError(
      'CONFIG_INVALID',
      'unset WARDKEEP_SUITE: every node offers suite 2, and the next reshare switches to it',
    );
  return {
    folder,
    // DATABASE_URL: A PostgreSQL connection URL. Without it, the node uses SQLite in its folder.
    databaseUrl: process.env.DATABASE_URL ?? undefined,
    // WARDKEEP_PORTAL_APP: Folder of the built guardian's page, instead of the bundled one.
    portalApp: process.env.WARDKEEP_PORTAL_APP,
    // WARDKEEP_ADMIN_APP: Folder of the built admin app, instead of the bundled one.
    adminApp: process.env.WARDKEEP_ADMIN_APP,
    publicPort: portOf(values['public-port']),
    adminPort: portOf(values['admin-port']),
  };
}

async function init(values: Values): Promise<void> {
  const { folder, databaseUrl, publicPort, adminPort } = optionsOf(values);
  if ((values['tls-cert'] === undefined) !== (values['tls-key'] === undefined)) {
    throw new StartError('USAGE', 'pass both --tls-cert FILE and --tls-key FILE, or neither');
  }
  const { initNode } = await import('./node/init-node.js');
  let setupCode: string | undefined;
  const onSetupCode = (code: string): void => {
    setupCode = code;
  };
  const file = fileOf(values, { publicPort, adminPort });
  const config = await initNode({ folder, databaseUrl, file, rootKey: values['root-key'], onSetupCode });
  const database = describeDatabase(config.database);
  writeLine(process.stdout, JSON.stringify({ folder: config.folder, name: config.file.name, database, setupCode }));
}

/** Builds the content of `node.json` from the command line. Defaults are filled in later. */
function fileOf(values: Values, { publicPort, adminPort }: Pick<StartOptions, 'publicPort' | 'adminPort'>): object {
  const url = values.url ?? '';
  return {
    name: values.name,
    publicUrl: url,
    contact: values.contact,
    public: {
      host: values['public-host'] ?? '127.0.0.1',
      port: publicPort ?? defaultPublicPort(url, values['behind-proxy'] === true),
    },
    admin: { host: values['admin-host'] ?? '127.0.0.1', port: adminPort ?? defaultAdminPort(url) },
    tls:
      values['tls-cert'] === undefined
        ? undefined
        : { certFile: resolve(values['tls-cert']), keyFile: resolve(values['tls-key'] ?? '') },
    behindProxy: values['behind-proxy'],
    logLevel: values['log-level'],
  };
}

async function backup(values: Values): Promise<void> {
  if (values.out === undefined) throw new StartError('USAGE', '--out FILE_OR_FOLDER is required');
  removeTemporaryOnSignal();
  const { backUpNode } = await import('./node/back-up-node.js');
  const made = await backUpNode(await loadConfig(optionsOf(values)), values.out, await readNewPassphrase());
  writeLine(process.stdout, JSON.stringify(made));
}

async function restore(values: Values): Promise<void> {
  if (values.file === undefined) throw new StartError('USAGE', '--file FILE is required');
  removeTemporaryOnSignal();
  const { restoreNode } = await import('./node/restore-node.js');
  const options = optionsOf(values);
  const input = await readPassphrase();
  const sheet = values.sheet === true ? parseRescueSheet(input?.[0] ?? '') : null;
  const restored = await restoreNode({
    options,
    file: values.file,
    passphrase: sheet === null ? input : null,
    sheet,
    keepsAccounts: values['keep-accounts'] === true,
    node: findPresetFile(values, options) ?? fileOf(values, options),
    replace: values.replace ?? null,
    isCheck: values.check === true,
    onProgress: progressReporter(),
  }).finally(() => sheet?.identity.wipe());
  writeLine(process.stdout, JSON.stringify(restored));
}

/** A restore into a new folder without `--url` is configured as a first start there would be. */
function findPresetFile(values: Values, options: StartOptions): object | null {
  const presets = readPresets();
  const isNew = values.check !== true && !existsSync(join(options.folder, CONFIG_FILE));
  const isPreset = values.url === undefined && (presets.domain ?? presets.publicUrl) !== undefined;
  return isNew && isPreset ? newNodeFile(presets, options) : null;
}

/** Returns a callback that writes a JSON line to standard error each time a step advances by one percent. */
function progressReporter(): (step: string, done: number) => void {
  let last = '';
  return (step, done) => {
    const line = JSON.stringify({ step, percent: Math.min(100, Math.floor(done * 100)) });
    if (line !== last) process.stderr.write(`${line}\n`);
    last = line;
  };
}

async function start(values: Values): Promise<void> {
  // V8 otherwise lets the heap grow to four times its live size, and long jobs such as a reshare always get there. It reads this flag
  // after each full collection.
  setFlagsFromString('--heap-growing-percent=30');
  const options = { ...optionsOf(values), metricsPort: portOf(values['metrics-port']) };
  const presets = readPresets();
  const { prepareFirstRun } = await import('./node/first-run/prepare-first-run.js');
  const needsOperator = await prepareFirstRun(options, presets);
  const config = await loadConfig(options);
  const { startNode } = await import('./node/start-node.js');
  const { createLog } = await import('./platform/logging/logger.js');
  const log = createLog(config.file.logLevel);
  const crash = (error: unknown): void => {
    log.fatal({ err: error }, 'crashed');
    process.exit(1);
  };
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash);
  // SIGHUP normally means reload, but on a terminal it also means that the terminal has closed.
  const stops = process.stdout.isTTY ? (['SIGTERM', 'SIGINT', 'SIGHUP'] as const) : (['SIGTERM', 'SIGINT'] as const);
  let reload = (): Promise<void> => Promise.resolve();
  if (!process.stdout.isTTY) process.on('SIGHUP', () => void reload());
  const node = await startNode(config, { log });
  reload = () => node.reload();
  for (const signal of stops) {
    process.on(signal, () => {
      log.info({ signal }, 'stopping');
      node.stop().then(() => process.exit(0), crash);
    });
  }
  if (needsOperator) await announceFirstRun(config, node.ports.admin, presets, log);
}

/** Only a terminal is shown the setup code. Other output is a log, which more people can read. */
async function announceFirstRun(config: NodeConfig, port: number, presets: Presets, log: Log): Promise<void> {
  const { findAdminUrl, requestSetupCode } = await import('./node/first-run/request-setup-code.js');
  const url = findAdminUrl(config.file, port) ?? '';
  log.info({ url }, 'first run: open this address; wardkeep-guardian setup-code prints a code for it');
  if (!process.stderr.isTTY || presets.setupCodeFile !== undefined) return;
  const { code } = await requestSetupCode(config.folder);
  process.stderr.write(`\nOpen ${url} and enter the setup code ${code}\n\n`);
}

async function printSetupCode(values: Values): Promise<void> {
  const { requestSetupCode } = await import('./node/first-run/request-setup-code.js');
  writeLine(process.stdout, JSON.stringify(await requestSetupCode(optionsOf(values).folder)));
}

async function migrate(values: Values): Promise<void> {
  const config = await loadConfig(optionsOf(values));
  const { migrateNode } = await import('./node/migrate-node.js');
  const { createLog } = await import('./platform/logging/logger.js');
  await migrateNode(config, createLog(config.file.logLevel));
}

async function doctor(values: Values): Promise<void> {
  const { diagnoseNode } = await import('./node/doctor/diagnose-node.js');
  const diagnosis = await diagnoseNode(optionsOf(values));
  // A check that ran out of time may still hold a connection, which would keep the process alive.
  process.stdout.write(`${escapeControls(JSON.stringify(diagnosis))}\n`, () => process.exit(diagnosis.ok ? 0 : 1));
}

/** The commands of `wardkeep-guardian`. Each imports its own code when it runs. */
export const COMMANDS: Readonly<Record<string, (values: Values) => Promise<void>>> = {
  init,
  start,
  'setup-code': printSetupCode,
  migrate,
  doctor,
  backup,
  restore,
};
