import { qrLines } from '@wardkeep/cli/dist/terminal/qr.js';
import { table } from '@wardkeep/cli/dist/terminal/table.js';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import { addOperator } from './dev-operator.js';
import { FEDERATION_USAGE, parseFederationOptions, type FederationOptions } from './federation-options.js';
import { MailSink } from './mail-sink.js';
import { makeScratch } from './scratch-folder.js';

const OPERATOR = 'dev';

interface Login {
  readonly node: DevNode;
  /** Null for an existing node, whose password was printed when it was created. */
  readonly password: string | null;
}

function show(federation: DevFederation, logins: readonly Login[], invite: string | null): void {
  const rows = logins.map(({ node, password }, at) => [
    `${String(at + 1)} ${node.plan.name}${node.isUp ? '' : ' (down)'}`,
    node.url,
    node.adminUrl,
    password === null ? 'unchanged' : `${OPERATOR} / ${password}`,
  ]);
  const lines = ['', ...table([['guardian', 'public URL', 'admin URL', 'login'], ...rows]), ''];
  lines.push(`The app for owners and heirs: ${federation.home}`, '');
  if (invite !== null) {
    lines.push('Invite code (valid for 1,000 uses):', '', invite, '', ...qrLines(invite.toUpperCase()), '');
  } else lines.push('The federation is not founded yet. See wardkeep federation --help.', '');
  lines.push(
    `Node folders (for --dir): ${join(federation.plan.folder, 'guardian-1')} and so on`,
    'Email from the guardians is shown below and is not delivered. Ctrl-C stops the federation.',
  );
  process.stdout.write(`${lines.join('\n')}\n`);
}

async function createInvite(node: DevNode): Promise<string> {
  const body = { uses: 1000 };
  return (await node.console.send('createInvite', { body })).code;
}

async function run(options: FederationOptions): Promise<void> {
  const say = (what: string): void => {
    process.stderr.write(`${what}\n`);
  };
  const scratch = makeScratch(
    'federation',
    options.dir === null ? { keep: options.keep } : { folder: options.dir, keep: true },
  );
  const there = countNodes(scratch.folder);
  const isNew = there === 0;
  say(
    isNew
      ? `creating ${String(options.guardians)} nodes in ${scratch.folder} …`
      : `restarting the nodes in ${scratch.folder} …`,
  );
  const federation = await DevFederation.make({
    ...options,
    guardians: isNew ? options.guardians : there,
    folder: scratch.folder,
  });
  scratch.atEnd(() => federation.killNow());
  await federation.start();
  // With --json, standard output holds only the one object.
  const sink = await MailSink.start((text) => (options.json ? process.stderr : process.stdout).write(text));
  for (const node of federation.nodes) await sink.serve(node);
  const logins: Login[] = [];
  for (const node of federation.nodes)
    logins.push({ node, password: isNew ? await addOperator(node, OPERATOR) : null });
  if (options.isSealed && !(await federation.isSealed())) await federation.found(say);
  const isSealed = await federation.isSealed();
  if (isSealed) {
    await federation.untilReady(federation.nodes);
    await federation.ensureHome();
  }
  const invite = isSealed ? await createInvite(federation.first) : null;
  for (const node of federation.nodes.slice(federation.nodes.length - options.down)) await node.stop();
  if (options.json) process.stdout.write(`${JSON.stringify(summary(federation, logins, invite))}\n`);
  else show(federation, logins, invite);
  await scratch.untilStopped();
  say('stopping …');
  await federation.stop();
  await sink.stop();
  scratch.clean();
}

/** Counts the nodes that an earlier run left in a folder. */
function countNodes(folder: string): number {
  let count = 0;
  while (existsSync(join(folder, `guardian-${String(count + 1)}`, 'node.json'))) count += 1;
  return count;
}

function summary({ plan, home }: DevFederation, logins: readonly Login[], invite: string | null): object {
  const guardians = logins.map(({ node, password }, at) => ({
    index: at + 1,
    name: node.plan.name,
    dir: node.plan.folder,
    url: node.url,
    adminUrl: node.adminUrl,
    up: node.isUp,
    operator: OPERATOR,
    password,
  }));
  return { ok: true, folder: plan.folder, home, invite, guardians };
}

try {
  const options = parseFederationOptions(process.argv.slice(2));
  if (options.help) process.stdout.write(FEDERATION_USAGE);
  else {
    await run(options);
    process.exit(0);
  }
} catch (error) {
  process.stderr.write(`federation: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}
