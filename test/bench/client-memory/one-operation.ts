// A fresh process that loads one operation's input, runs it, and reports how far its resident memory rose.
import { recoverFromShares } from '@wardkeep/client/emergency';
import * as client from '@wardkeep/client/internal';
import { fileStore } from '@wardkeep/client/node';
import { SecretBytes } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { createReadStream, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { wardkeep, wardkeepText } from '../../e2e/support/wardkeep.js';
import { collectGarbage } from '../frame/collect-garbage.js';
import { peakMemoryOf, resetPeakMemory } from '../frame/peak-memory.js';

export interface Task {
  readonly operation: keyof typeof OPERATIONS;
  /** The device's folder. Without one, the device has a `memoryStore`. */
  readonly folder?: string;
  readonly invite: string;
  readonly identity: IdentityInput;
  /** The paths of the documents, the secret, the export or the share files; for `command`, its arguments. */
  readonly input?: readonly string[];
  /** The file for a result that is a text. */
  readonly output?: string;
}

export interface Measured {
  readonly riseMib: number;
  readonly cpuMs: number;
}

const MEMORABLE = 'the blue boat at Arosa';
const PHRASE = 'seven green herons over the mill';

const secretsIn = ({ input = [] }: Task) =>
  input.map((path) => ({ label: 'archive', kind: 'file', bytes: SecretBytes.from(readFileSync(path)) }));

type Prepare = (context: client.ClientContext, task: Task) => Promise<() => Promise<unknown>>;

/** Each loads its input, and returns the call to measure. */
const OPERATIONS = {
  async openClaim(context, { invite, identity, input = [] }) {
    await client.join(context, invite);
    const evidence = input.map((path) => ({ mediaType: 'image/jpeg', bytes: readFileSync(path) }) as const);
    return () => client.openClaim(context, { identity, evidence });
  },
  claimStatus: async (context) => () => client.claimStatus(context),
  sendEvidence: async (context) => async () => {
    const { documents, canSend } = await client.sendEvidence(context);
    if (canSend || documents.some(({ heldBy }) => heldBy.length === 0)) throw new Error('a document was not delivered');
  },
  exportState: async (context) => () => client.exportState(context, MEMORABLE),
  async importState(context, { input: [path = ''] = [] }) {
    const text = readFileSync(path, 'utf8');
    return () => client.importState(context, text, { passphrase: MEMORABLE });
  },
  async enrol(context, task) {
    await client.join(context, task.invite);
    const request = { identity: task.identity, memorable: MEMORABLE, secrets: secretsIn(task) };
    return () => client.enrol(context, { ...request, inheritance: { phrase: PHRASE } });
  },
  async renew(context, task) {
    const [backup] = (await client.readState(context)).backups;
    const request = { identity: task.identity, memorable: MEMORABLE, secrets: secretsIn(task) };
    return () => client.renew(context, { ...request, backupId: backup!.backupId, inheritance: { phrase: PHRASE } });
  },
  recover: async (context) => async () => {
    const { ownership } = await client.recover(context, { memorable: MEMORABLE });
    if (ownership.status !== 'rotated') throw new Error(`the recovery ended as ${JSON.stringify(ownership)}`);
  },
  async recoverFromShares(_, { identity, input = [] }) {
    const shares = input.map((name) => ({ name, file: createReadStream(name), passphrase: null }));
    return () => recoverFromShares({ shares, identity, memorable: MEMORABLE }, Date.now());
  },
  async command(_, { input = [] }) {
    // Loads the command's code.
    await wardkeepText([...input.slice(0, 2), '--help']);
    return async () => {
      const { code, stdout } = await wardkeep(input);
      if (code !== 0) throw new Error(`the command failed: ${stdout}`);
    };
  },
} satisfies Record<string, Prepare>;

async function measure(task: Task): Promise<Measured> {
  const files = task.folder === undefined ? null : await fileStore(task.folder);
  const context = client.clientContext({ store: files ?? client.memoryStore(), patience: { timeoutMs: 60_000 } });
  const run: () => Promise<unknown> = await OPERATIONS[task.operation](context, task);
  // Garbage from loading the input would hide a part of the rise. Its buffers are freed on another thread.
  collectGarbage();
  await sleep(200);
  const [before, cpuBefore] = [resetPeakMemory(), process.cpuUsage()];
  const result = await run();
  const [riseMib, { user, system }] = [peakMemoryOf() - before, process.cpuUsage(cpuBefore)];
  await files?.release();
  if (task.output !== undefined) writeFileSync(task.output, String(result));
  return { riseMib, cpuMs: (user + system) / 1000 };
}

process.once('message', (task: Task) => void measure(task).then((measured) => process.send?.(measured)));
process.send?.('ready');
