/*
 * Writes this folder's data with the programs of commit e0ae1f16. The data is frozen; this script records how it was made.
 *
 *   node make-fixture.mjs BUILT_CHECKOUT_OF_E0AE1F16 URL_OF_EMPTY_POSTGRESQL_DATABASE OUT_FOLDER
 *
 * A 2-of-3 federation: guardian 1 (SQLite) is stopped, guardian 2 (SQLite) is killed and leaves its write-ahead log, and
 * guardian 3 uses PostgreSQL.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

const [checkout, databaseUrl, out] = process.argv.slice(2);
const load = (path) => import(pathToFileURL(resolve(checkout, path)).href);
const crypto = await load('libs/crypto/dist/index.js');
const protocol = await load('libs/protocol/dist/index.js');
const client = await load('libs/client/dist/index.js');
const { sealVersion, storeVersion, firstNumbers } = await load('libs/client/dist/enrolment/version-to-enrol.js');
const { DevNode } = await load('apps/cli/dist/dev/dev-node.js');
const { DevFederation } = await load('apps/cli/dist/dev/dev-federation.js');
const { findFreePorts } = await load('apps/cli/dist/dev/free-ports.js');
const { z } = await load('node_modules/zod/index.js');

const owners = JSON.parse(readFileSync(new URL('owners.json', import.meta.url), 'utf8'));
const work = mkdtempSync(join(tmpdir(), 'wardkeep-early-'));
const secret = (label, bytes, kind = 'file') => ({ label, kind, bytes: crypto.SecretBytes.from(Buffer.from(bytes)) });

function wardkeep(...args) {
  const main = resolve(checkout, 'apps/cli/dist/main.js');
  return JSON.parse(execFileSync(process.execPath, [main, ...args, '--json'], { cwd: work, encoding: 'utf8' }));
}

async function startFederation() {
  const ports = await findFreePorts(6);
  const nodes = [];
  for (const [at, name] of ['Ada', 'Bruno', 'Chen'].entries()) {
    if (at === 2) process.env.DATABASE_URL = databaseUrl;
    const folder = join(work, `guardian-${at + 1}`);
    nodes.push(await DevNode.make({ name, folder, publicPort: ports[2 * at], adminPort: ports[2 * at + 1] }));
    await nodes[at].start();
  }
  delete process.env.DATABASE_URL;
  return new DevFederation({ recoverThreshold: 2, approvalThreshold: 2, delaySeconds: 0 }, nodes);
}

/** Enrols with the command line, then recovers on a second device, which stores the same secrets as version 2. */
function enrolAndRecover(invite) {
  writeFileSync(join(work, 'identity'), JSON.stringify(owners.plain));
  writeFileSync(join(work, 'memorable'), 'seven herons over the old weir\n');
  writeFileSync(join(work, 'seed'), 'first secret of Maja\n');
  writeFileSync(join(work, 'bytes'), Uint8Array.of(0, 255, 10, 13, 128));
  const [identity, memorable] = ['identity', 'memorable'].map((name) => [`--${name}-file`, name]);
  wardkeep('join', invite, '--state', 'lost');
  wardkeep('enrol', '--state', 'lost', ...identity, ...memorable, '--secret-file', 'seed', 'bytes');
  const { claimId } = wardkeep('claim', 'open', invite, '--state', 'device', ...identity, '--contact', 'call Maja');
  for (const dir of ['guardian-1', 'guardian-2'])
    wardkeep('case', 'approve', claimId, '--dir', dir, ...identity, '--method', 'in-person', '--document', 'passport');
  wardkeep('claim', 'status', '--state', 'device', '--wait');
  wardkeep('claim', 'recover', '--state', 'device', ...memorable, '--out', 'recovered');
}

async function newDevice(invite) {
  const context = client.clientContext({ store: client.memoryStore() });
  return { context, federation: await client.join(context, invite) };
}

/** The client had no option for a path that unlocks by quorum, but its protocol package and its nodes supported one. */
async function enrolByQuorum({ context, federation }) {
  const numbers = firstNumbers(context);
  const version = { identity: owners.quorum, memorable: 'unused', secrets: [secret('unused', 'unused')] };
  const { entry, owner } = await sealVersion(context, federation, version, numbers);
  const { canonical } = protocol.normalizeIdentity(owners.quorum, Date.now());
  const sealed = await protocol.sealBackup(
    {
      ...numbers,
      config: federation.config,
      ownerKey: owner.key,
      lookupId: protocol.lookupId(canonical, crypto.decodeBase64url(federation.federationId)),
      paths: { inheritance: { unlock: 'quorum', memorable: protocol.normalizeMemorable('wardkeep/1/quorum') } },
      secrets: [secret('letter', 'opens without words')],
      policy: { number: 1, paths: { inheritance: {} } },
      issuedAt: Date.now(),
    },
    context.rng,
  );
  const replaced = {
    ...Object.fromEntries(['manifest', 'epochPart', 'policy'].map((name) => [name, sealed[name].text])),
    parcels: [...sealed.parcels].map(([index, parcel]) => ({ index, parcel })),
    payload: crypto.encodeBase64url(sealed.payload),
  };
  await storeVersion(context, { entry: { ...entry, ...replaced }, owner });
  await client.resumeEnrolment(context);
}

/** Rotates while only some guardians are reachable, so the version is staged with them and never committed. */
async function rotatePartly({ context }, request, reachable) {
  const send = (sent) =>
    reachable.some(({ url }) => sent.url.startsWith(url))
      ? context.transport.send(sent)
      : Promise.reject(new Error('offline'));
  const failure = await client.rotate({ ...context, transport: { send } }, request).catch((error) => error);
  if (failure.code !== 'TOO_FEW_GUARDIANS') throw new Error('rotation was not interrupted', { cause: failure });
}

async function enrolByLibrary(invite, nodes) {
  const version = (owner, memorable, text) => ({ identity: owners[owner], memorable, secrets: [secret('seed', text)] });
  const titled = await newDevice(invite);
  await client.enrol(titled.context, version('titled', 'Oma’s Boot – „Möwe“ , 1961.', 'first backup'));
  await client.enrol(titled.context, version('titled', 'Oma’s Boot – „Möwe“ , 1961.', 'second backup'));
  await client.enrol(titled.context, version('titled', 'Oma\'s Boot - "Möwe", 1961', 'third backup'));

  const rotating = await newDevice(invite);
  const { backupId } = await client.enrol(rotating.context, version('rotating', 'old words', 'version 1'));
  await client.rotate(rotating.context, { backupId, ...version('rotating', 'old words', 'version 2') });
  await client.rotate(rotating.context, { backupId, ...version('rotating', 'new words', 'version 3') });

  await client.enrol((await newDevice(invite)).context, {
    ...version('testator', 'words of the owner', 'the will'),
    inheritance: { phrase: 'For the heirs: ٤٢ İstanbul.' },
  });
  await enrolByQuorum(await newDevice(invite));

  const device = await newDevice(invite);
  const first = await client.enrol(device.context, version('interrupted', 'same words', 'committed'));
  const next = (text) => ({ backupId: first.backupId, ...version('interrupted', 'same words', text) });
  await rotatePartly(device, next('staged with two'), nodes.slice(0, 2));
  await rotatePartly(device, next('staged with one'), nodes.slice(0, 1));
}

async function recordResponses(node, invite) {
  const get = async (path) => (await fetch(`${node.url}${path}`)).json();
  const ask = (path) => node.console.send({ method: 'GET', path, answer: z.unknown() });
  const responses = {
    '/v1/federation': await get('/v1/federation'),
    '/peer/v1/hello': await get('/peer/v1/hello'),
    '/admin/v1/card': await ask('/admin/v1/card'),
    '/admin/v1/federation': await ask('/admin/v1/federation'),
  };
  writeFileSync(join(out, 'responses.json'), `${JSON.stringify({ invite, responses }, null, 2)}\n`);
}

function saveFolders(nodes) {
  for (const [at, { plan }] of nodes.entries()) {
    const folder = join(out, `guardian-${at + 1}`);
    mkdirSync(folder, { recursive: true });
    for (const name of ['node.json', 'root.key']) copyFileSync(join(plan.folder, name), join(folder, name));
    for (const name of ['guardian.db', 'guardian.db-wal'].filter((each) => existsSync(join(plan.folder, each))))
      writeFileSync(join(folder, `${name}.gz`), gzipSync(readFileSync(join(plan.folder, name))));
  }
  const dump = execFileSync('pg_dump', ['--no-owner', '--no-privileges', '--inserts', databaseUrl]);
  writeFileSync(join(out, 'guardian-3.sql.gz'), gzipSync(dump));
  writeFileSync(join(out, 'device-state.json.gz'), gzipSync(readFileSync(join(work, 'device', 'state.json'))));
}

mkdirSync(out, { recursive: true });
const federation = await startFederation();
try {
  await federation.found(() => undefined);
  const { nodes, first } = federation;
  const newInvite = { method: 'POST', path: '/admin/v1/invites', body: { uses: 20 }, answer: z.any() };
  const { code: invite } = await first.console.send(newInvite);
  enrolAndRecover(invite);
  // A restart empties the write-ahead log, so that only the later backups are in it.
  await nodes[1].stop();
  await nodes[1].start();
  await federation.untilActing(nodes);
  await enrolByLibrary(invite, nodes);
  await recordResponses(first, invite);
  nodes[1].killNow();
  await federation.stop();
  saveFolders(nodes);
} finally {
  federation.killNow();
  rmSync(work, { recursive: true, force: true });
}
