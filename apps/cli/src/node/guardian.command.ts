import { resolve } from 'node:path';
import { type FederationStatus, nodeRequest } from '@wardkeep/operator';
import { isBelowFloor, VERSION_FLOOR } from '@wardkeep/protocol/internal';
import { encodeCardCode, parseCardBundle, parseNodeAddress } from '@wardkeep/protocol/internal';
import type { Command } from 'commander';
import * as z from 'zod';
import { addHealthCommands } from '../backups/health.command.js';
import { healthLines } from '../backups/health.view.js';
import { CliError } from '../command/cli-error.js';
import { defineCommand, type Session } from '../command/define-command.js';
import { writeNewFile } from '../input/out-file.js';
import { windingDownLines } from '../membership/config.view.js';
import { homeCheckLines } from './home-check.view.js';
import { backupsBySuite, suiteStatusLines } from '../membership/suite.view.js';
import { conditionLines } from '../monitoring/conditions.view.js';
import { outlookLines } from '../monitoring/outlook.view.js';
import { mailProblemLines, mailStatusLines } from '../notifications/mail-queue.view.js';
import { defineWebhookCommand } from '../notifications/webhook.command.js';
import { addKeySourceCommands } from '../seal/key-source.command.js';
import { addSealCommands } from '../seal/seal.command.js';
import { addShareFileCommands } from '../share-files/share-file.command.js';
import { addNewerFilesCommand, addOldFilesCommand } from '../share-files/survival.command.js';
import { survivalLines } from '../share-files/survival.view.js';
import { qrLines } from '../terminal/qr.js';
import { table } from '../terminal/table.js';
import { readVersion } from '../version.js';
import { addAddressCommands } from './address.command.js';
import { addAfterRestoreCommands } from './after-restore.command.js';
import { addDoctorCommand } from './doctor.command.js';
import { runNodeProgram, startNodeProgram } from './guardian-program.js';
import { flagsOf, INIT_OPTIONS, initFields, PORT_OPTIONS, portField } from './init-options.js';
import { DIR_OPTION, dirField, nodeFolder, consoleOf } from './node-console.js';
import { outdatedKeysLines } from './outdated-keys.view.js';
import { restartLines } from './restart.view.js';
import { restoredLines } from './restored.view.js';

/** An additional process of an existing guardian has no setup code. */
const initAnswer = z.object({ database: z.string(), setupCode: z.string().optional() });

export function addGuardianCommands(group: Command, session: Session): void {
  defineCommand(group, session, {
    usage: 'init',
    summary: "create a node's folder, keys and database",
    help: 'Set DATABASE_URL to use PostgreSQL. Otherwise the node uses a SQLite file in its folder. The output names the database.',
    options: { ...DIR_OPTION, ...INIT_OPTIONS },
    schema: z.strictObject({
      dir: dirField,
      ...initFields,
      name: z.string(),
      url: z.string(),
    }),
    async run({ options: { dir, ...typed } }) {
      const folder = resolve(nodeFolder(dir));
      const options = { ...typed, url: parseNodeAddress(typed.url) };
      const { database, setupCode } = initAnswer.parse(
        JSON.parse(await runNodeProgram(['init', '--dir', folder, ...flagsOf(options)])),
      );
      const { name, url } = options;
      const made = [
        `Created ${name} in ${folder}.`,
        `Database: ${database}`,
        `Start it: wardkeep guardian start --dir ${folder}`,
      ];
      if (setupCode === undefined) return { json: { folder, name, url, database }, text: made };
      const code = `Setup code for the first operator, in the admin app: ${setupCode}`;
      return { json: { folder, name, url, database, setupCode }, text: [...made, code] };
    },
  });

  defineCommand(group, session, {
    usage: 'start',
    summary: 'run a node in the foreground, logging to standard error',
    options: { ...DIR_OPTION, ...PORT_OPTIONS, '--metrics-port <port>': 'serve Prometheus metrics on this port' },
    schema: z.strictObject({ dir: dirField, publicPort: portField, adminPort: portField, metricsPort: portField }),
    async run({ options: { dir, ...ports }, terminal, signal, report }) {
      const folder = resolve(nodeFolder(dir));
      const log = (line: string): void => terminal.err(`${line}\n`);
      const node = await startNodeProgram(['--dir', folder, ...flagsOf(ports)], log, signal);
      const { public: publicPort, admin: adminPort } = node.ports;
      const next = node.isSealed
        ? `The node is sealed and inactive until you run: wardkeep guardian unseal --dir ${folder}`
        : `To get its card for founding a federation: wardkeep guardian card --dir ${folder}`;
      report({
        json: { folder, pid: node.pid, ports: node.ports, sealed: node.isSealed },
        text: [
          `Running in ${folder}, public port ${String(publicPort)}, admin port ${String(adminPort)}. Ctrl-C stops it.`,
          next,
        ],
      });
      const code = await node.ended;
      if (code !== 0) throw new CliError('NODE_EXITED', `node exited with code ${String(code)}`);
      return null;
    },
  });

  defineCommand(group, session, {
    usage: 'card',
    summary: "print this node's card: the signed public keys and addresses needed to add it to a federation",
    help: 'A card is not secret. Send it to the guardian who proposes the federation; comparing the fingerprint later proves that it arrived unchanged.',
    options: { ...DIR_OPTION, '--out <file>': 'write the card to a new file' },
    schema: z.strictObject({ dir: dirField, out: z.string().optional() }),
    async run({ options: { dir, out }, terminal }) {
      const card = await consoleOf(dir).send('card');
      if (out !== undefined) await writeNewFile(out, Buffer.from(`${card.card}\n`));
      // The QR code goes to standard error, so that the card alone can be redirected to a file.
      const qr = terminal.showsProgress ? qrLines(card.qr) : [];
      for (const line of qr) terminal.err(`${line}\n`);
      const { name, signingKey, urls } = card;
      const done = `Wrote the card of ${name} to ${out ?? ''}.`;
      const code = encodeCardCode(parseCardBundle(card.card));
      return { json: { name, signingKey, urls, card: card.card, code }, text: [out === undefined ? code : done] };
    },
  });

  defineCommand(group, session, {
    usage: 'announce',
    summary: "announce this node's new URLs or contact details to guardians and owners",
    help: 'Omitted settings are unchanged. The URLs are not tested: wardkeep guardian move does that.',
    options: {
      ...DIR_OPTION,
      '--url <url...>': 'URLs for clients and other guardians, in order of preference',
      '--contact <text>': 'how claimants can reach the guardian for an identity check',
    },
    schema: z.strictObject({
      dir: dirField,
      url: z.array(z.string()).optional(),
      contact: nodeRequest.shape.contact.optional(),
    }),
    async run({ options: { dir, url, contact } }) {
      const node = consoleOf(dir);
      const body = { urls: url?.map(parseNodeAddress) ?? (await node.send('card')).urls, contact };
      await node.send('setUrls', { body });
      const now = await node.send('card');
      return {
        json: { urls: now.urls, contact: now.contact },
        text: [`Announced: ${now.urls.join(' ')}; ${now.contact}`],
      };
    },
  });

  defineCommand(group, session, {
    usage: 'status',
    summary: 'show the status of this node and its federation',
    help: 'Health conditions do not affect the exit code. For that, use wardkeep guardian doctor.',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const node = consoleOf(dir);
      const federation = await node.send('federation');
      const mail = await node.send('mail');
      const backupHealth = await node.send('backupHealth');
      const health = federation.sealed ? healthLines(backupHealth) : [];
      const suites = federation.config === null ? null : backupsBySuite(await node.send('members'));
      const survival = await node.send('survival');
      const { outlook } = await node.send('outlook');
      // Last, because the request for the federation's status has just probed every peer.
      const conditions = await node.send('conditions');
      return {
        json: { ...federation, backupHealth, backupsBySuite: suites, survival, outlook, conditions },
        text: [
          ...statusLines(federation),
          ...outlookLines(outlook),
          ...suiteStatusLines(federation, suites),
          ...health,
          ...survivalLines(survival),
          ...mailProblemLines(mail),
          ...conditionLines(conditions),
          ...restartLines(federation.node.softwareVersion, readVersion()),
        ],
      };
    },
  });

  defineCommand(group, session, {
    usage: 'mail',
    summary: 'show the mail queues of this node and their failures',
    options: { ...DIR_OPTION },
    schema: z.strictObject({ dir: dirField }),
    async run({ options: { dir } }) {
      const mail = await consoleOf(dir).send('mail');
      return { json: { ...mail }, text: mailStatusLines(mail) };
    },
  });

  defineWebhookCommand(group, session);

  defineCommand(group, session, {
    usage: 'claim-instance',
    summary: "ask the other guardians to accept this machine as the guardian's current instance",
    help: 'Use it when a restored or rolled-back node does not resume automatically, because another machine claims the same guardian or too few guardians remain to acknowledge it. With --former-destroyed you attest to all guardians that no other machine has these keys. Until the next reshare, such a guardian counts as potentially Byzantine (docs/protocol/membership.md).',
    options: {
      ...DIR_OPTION,
      '--former-destroyed': 'attest that the former machine, its disks and all copies are destroyed',
    },
    schema: z.strictObject({ dir: dirField, formerDestroyed: z.boolean().default(false) }),
    async run({ options: { dir, formerDestroyed } }) {
      const { generation } = await consoleOf(dir).send('claimInstance', { body: { formerDestroyed } });
      return {
        json: { generation },
        text: [`Requested generation ${String(generation)}. To check progress: wardkeep guardian status`],
      };
    },
  });

  addAddressCommands(group, session);
  addAfterRestoreCommands(group, session);
  addDoctorCommand(group, session);
  addHealthCommands(group, session);
  addSealCommands(group, session);
  addKeySourceCommands(group, session);
  addShareFileCommands(group, session);
  addOldFilesCommand(group, session);
  addNewerFilesCommand(group, session);
}

function statusLines(status: FederationStatus): string[] {
  const { sealed, self, config, peers, instances, windingDown, node } = status;
  const version = `This node runs version ${node.softwareVersion}.`;
  if (!sealed || config === null) return ['Running; not part of a federation yet: wardkeep federation show', version];
  const shown = peers.map(({ index, name, urls, problem }) => [String(index), name, problem ?? 'up', urls.join(' ')]);
  return [
    ...(config.guardians.some((each) => each.self)
      ? [`Guardian ${String(self)} of ${config.name}, epoch ${String(config.epoch)}.`, readinessLine(status)]
      : [`This node was guardian ${String(self)} of ${config.name}, and has left.`]),
    ...restoredLines(status),
    ...outdatedKeysLines(status),
    version,
    ...behindLines(peers),
    ...attendedLines(instances),
    ...(instances.some(({ isAttended }) => isAttended)
      ? ['Once the restored nodes are ready, finish with: wardkeep reshare propose --reason routine']
      : []),
    ...homeCheckLines(status.homeCheck),
    ...windingDownLines(windingDown),
    ...table(shown),
  ];
}

const behindLines = (peers: FederationStatus['peers']): string[] =>
  peers
    .filter(({ softwareVersion }) => isBelowFloor(softwareVersion))
    .map(({ name }) => `${name} must upgrade to Wardkeep ${VERSION_FLOOR} or later.`);

const attendedLines = (instances: FederationStatus['instances']): string[] =>
  instances
    .filter(({ isAttended }) => isAttended)
    .map(
      ({ guardian }) =>
        `Guardian ${String(guardian)} was restored on its operator's attestation alone: it counts as potentially Byzantine until the next reshare.`,
    );

const PAUSES = {
  restore:
    'Paused: restored guardians may have forgotten a veto, so this node releases nothing. If the others have lost their data too: wardkeep guardian restart-all-waits',
  reshare:
    'Paused: this node saves and releases no backup until a reshare ends. See what it waits for: wardkeep reshare show',
} as const;

function readinessLine({
  acting,
  pausedBy,
  putBack,
  superseded,
  outdatedKeysEpoch,
  storageFault,
}: FederationStatus): string {
  if (storageFault === 'DISK_FULL') return 'Not ready: the disk is full, so this node refuses new backups and claims.';
  if (storageFault !== undefined) return `Not ready: this node cannot write to its database (${storageFault}).`;
  if (pausedBy !== undefined) return PAUSES[pausedBy];
  if (acting) return 'Ready: this node votes, counts guesses and releases shares.';
  if (outdatedKeysEpoch !== undefined) return 'Not ready, and waiting will not help.';
  if (superseded) return 'Not ready: another machine has replaced this guardian. Shut this one down.';
  if (putBack === null) return 'Not ready yet: waiting to hear from peers.';
  const { isRestored, acknowledged, needed, isSplit, missing } = putBack;
  const cause = `Not ready yet: ${isRestored ? 'this node was restored' : 'the database was rolled back'}.`;
  if (isSplit)
    return `${cause} Another machine claims the same guardian. On the correct one, run: wardkeep guardian claim-instance`;
  const progress = `${String(acknowledged.length)} of ${String(needed)} other guardians have acknowledged it`;
  return missing.length === 0 ? `${cause} ${progress}.` : `${cause} ${progress}; missing: ${missing.join(', ')}.`;
}
