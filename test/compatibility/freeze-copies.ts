// Has a release's own libraries print rescue sheets, and its nodes send copies to each kind of storage.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Crypto from '@wardkeep/crypto/internal';
import { describeStorage } from '@wardkeep/operator';
import type * as Protocol from '@wardkeep/protocol/internal';
import type { GuardianNode } from '../e2e/harness/guardian-node.js';
import { copiesOf, setCopies, type StorageServer, waitForCopy } from '../e2e/harness/storage-servers.js';
import { type FrozenStorage, RESCUED_GUARDIAN } from './release-set.js';

/** The servers that receive the copies, and the way into the set. */
export interface CopyStage {
  readonly checkout: string;
  readonly webdav: StorageServer<'webdav'>;
  readonly s3?: StorageServer<'s3'>;
  readonly save: (path: string, content: string | Buffer) => void;
}

/** Names a WebDAV server as an rclone remote in `node.json`. Call it before the node starts. */
export function addRemote({ webdav }: CopyStage, node: GuardianNode, index: number): void {
  const { url, user, password, folder } = webdav.form(String(index));
  const pass = execFileSync('rclone', ['--config=/dev/null', 'obscure', '-'], { input: password, encoding: 'utf8' });
  writeFileSync(
    join(node.folder, 'rclone.conf'),
    `[storage]\ntype = webdav\nurl = ${url}\nuser = ${user}\npass = ${pass}`,
  );
  const file = join(node.folder, 'node.json');
  writeFileSync(
    file,
    JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), copies: { remote: `storage:${folder}` } }),
  );
}

/** Saves a new sheet in the set, and has the node send its first copy and record a drill. @returns The sheet's text. */
export async function startCopies(
  stage: CopyStage,
  node: GuardianNode,
  index: number,
  kind: FrozenStorage['kind'],
): Promise<string> {
  const load = (name: string): Promise<unknown> =>
    import(pathToFileURL(join(stage.checkout, 'libs', name, 'dist/internal.js')).href);
  const crypto = (await load('crypto')) as typeof Crypto;
  const protocol = (await load('protocol')) as typeof Protocol;
  const form = kind === 'node-file' ? undefined : stage[kind]?.form(String(index));
  const { fingerprint, storage } = await copiesOf(node);
  const place = form ?? storage;
  const about = { fingerprint, guardian: node.name, storage: place && describeStorage(place) };
  const sheet = protocol.createRescueSheet({ ...about, now: Date.now() }, crypto.systemRng);
  const recipient = await crypto.ageRecipientOf(sheet.identity);
  await setCopies(node, { recipient, storage: form });
  await waitForCopy(node);
  await node.post('/admin/v1/copies/drill', { recipient });
  const text = protocol.encodeRescueSheet(sheet);
  stage.save(`sheets/${String(index)}.txt`, text);
  if (index === RESCUED_GUARDIAN) {
    const printed = protocol.printedRescueSheet(sheet);
    stage.save('rescue/scanned.txt', text);
    stage.save('rescue/typed.txt', `${printed.key.join(' ')}\n${printed.fingerprint.join(' ')}\n`);
  }
  return text;
}

/** Saves the copies that a node counts. Those on S3 are left out, because the tests start with an empty bucket. */
export async function saveCopies(
  { webdav, s3, save }: CopyStage,
  node: GuardianNode,
  index: number,
): Promise<FrozenStorage> {
  const { storage, sheet, copies } = await copiesOf(node);
  if (storage === null) throw new Error(`${node.name} has no storage`);
  const { kind } = storage;
  if (kind === 's3') return { kind, url: s3!.form('').endpoint, sheet, copies: [] };
  for (const [at, { name }] of copies.entries()) {
    const content = await webdav.download(String(index), name);
    save(`storage/${String(index)}/${name}`, content);
    if (index === RESCUED_GUARDIAN && at === 0) save('rescue/copy.wkshare', content);
  }
  return { kind, url: webdav.form('').url, sheet, copies: copies.map(({ name }) => name) };
}
