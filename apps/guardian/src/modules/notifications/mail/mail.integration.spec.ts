// @tier ci
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { caseReference } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { NodeConfig } from '../../../platform/config/node-config.js';
import { Database } from '../../../platform/database/index.js';
import { startMailServer } from '../../../testing/mail-server.js';
import { findRow } from '../../../testing/tables.js';
import {
  eventually,
  type FederationNode,
  startFederationWithHome,
  type NodeFederation,
} from '../../../testing/test-federation.js';
import { OperatorMailService } from './operator-mail.service.js';

const PASSWORD = 'a password of the mail server';
const identity = { surname: 'Practice', givenNames: 'Paula', dateOfBirth: '1990-01-01' };

/** Undoes the quoted-printable encoding of ASCII text. */
const decoded = (mail = ''): string => mail.replaceAll('=\r\n', '').replaceAll('=3D', '=');

describe('mail to operators', () => {
  let federation: NodeFederation;
  let node: FederationNode;
  let port: number;
  const stops: (() => Promise<void>)[] = [];
  beforeEach(async () => {
    federation = await startFederationWithHome(3);
    node = federation.nodes[0]!;
    port = await findFreePort();
    const password = 'correct horse battery';
    await node.admin('POST', '/operators', { name: 'ann', role: 'case-officer', password });
    await node.admin('POST', '/operators', { name: 'vic', role: 'viewer', password });
    for (const name of ['ann', 'vic']) {
      const { token } = (await node.call('admin', 'POST', '/admin/v1/login', { body: { name, password } })).body;
      const options = { token, body: { address: `${name}@example.org` } };
      expect((await node.call('admin', 'PUT', '/admin/v1/me/mail', options)).status).toBe(204);
      expect((await node.call('admin', 'GET', '/admin/v1/me', { token })).body.mail).toBe(`${name}@example.org`);
    }
  });
  afterEach(async () => {
    for (const stop of stops.splice(0)) await stop();
    await federation.stop();
  });

  const settings = (changes: object = {}) => ({
    settings: { host: '127.0.0.1', port, security: 'none', user: 'anna', from: 'node@example.org', ...changes },
  });
  const start = async () => {
    const server = await startMailServer(port, PASSWORD);
    stops.push(server.stop);
    return server;
  };
  const practise = (from: FederationNode) => from.admin('POST', '/practice', { identity });

  it('is queued until the server is up, contains no personal data, and is rate-limited', async () => {
    await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    const { claimId } = await practise(federation.nodes[1]!);
    await eventually(async () => (await node.admin('GET', '/mail')).lastError !== null);
    const server = await start();
    await eventually(() => server.mails.length === 1);
    expect(server.logins).toContain(`anna:${PASSWORD}`);
    const mail = decoded(server.mails[0]);
    expect(mail).toContain('To: ann@example.org');
    const said = new Set(mail.split(/[^\w-]+/));
    for (const secret of ['Practice', 'Paula', '1990', claimId]) expect(said).not.toContain(secret);
    // The whole text, since verification words such as "more" may be words of any mail.
    const text = [
      'Waiting for this guardian:',
      '- Vote on a claim (1 case)\n\nOpen it in the admin app of Guardian 1:',
      `http://localhost:${node.get(NodeConfig).file.admin.port}/#/waiting?case=${caseReference(claimId)}`,
      'This link works on the machine of the node, or through an SSH tunnel.',
    ].join('\r\n');
    const [headers = '', ...paragraphs] = mail.trim().split(/\r?\n\r?\n/);
    expect(paragraphs.join('\n\n')).toBe(text);
    expect(headers).toMatch(/^Subject: Wardkeep: A case needs your vote \(Test\)\r?$/m);
    await eventually(async () => (await node.admin('GET', '/mail')).waiting === 0);
    await practise(federation.nodes[1]!);
    await eventually(async () => (await node.admin('GET', '/mail')).waiting === 1);
    expect(server.mails).toHaveLength(1);
  });

  it('links to the case under adminUrl if that is set', async () => {
    const path = join(node.folder, 'node.json');
    const file: object = JSON.parse(await readFile(path, 'utf8'));
    await node.stop();
    await writeFile(path, JSON.stringify({ ...file, adminUrl: 'https://admin.example/g1/' }));
    await node.start();
    const server = await start();
    await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    await practise(federation.nodes[1]!);
    await eventually(() => server.mails.length === 1);
    expect(decoded(server.mails[0])).toMatch(
      /of Guardian 1:\r?\nhttps:\/\/admin\.example\/g1\/#\/waiting\?case=[\w-]{16}\s*$/,
    );
  });

  it('is in the language of each operator, also after a restart', async () => {
    await node.admin('POST', '/operators/vic/role', { role: 'admin' });
    const body = { name: 'ann', password: 'correct horse battery' };
    const { token } = (await node.call('admin', 'POST', '/admin/v1/login', { body })).body;
    const choose = (language: string) =>
      node.call('admin', 'PUT', '/admin/v1/me/language', { token, body: { language } });
    expect([(await choose('es')).status, (await choose('xx')).body.code]).toEqual([204, 'BODY_INVALID']);
    await node.stop();
    await node.start();
    const { mails } = await start();
    await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    await practise(federation.nodes[1]!);
    await eventually(() => mails.length === 2);
    expect(mails.find((mail) => mail.includes('To: ann@'))).toContain('Subject: Wardkeep: Un caso necesita su voto');
    expect(mails.find((mail) => mail.includes('To: vic@'))).toContain('Subject: Wardkeep: A case needs your vote');
  });

  it('reports under-replicated backups, and shows SMTP errors in the queue’s status', async () => {
    const server = await start();
    const database = node.get(Database);
    const queue = async () => (await node.admin('GET', '/mail')).queues[1];
    // It waits for a server, and then for that server to accept the sender.
    await database.write((tx) => node.get(OperatorMailService).notify(tx, 'repair'));
    await eventually(async () => (await findRow(database, 'outbox', { kind: 'mail' }))?.attempts !== 0);
    expect(await queue()).toMatchObject({ name: 'operators', waiting: 1, lastError: null });
    server.failures.set('MAIL FROM', `550 5.7.1 Account with ${PASSWORD} is suspended`);
    await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    await eventually(async () => (await queue()).lastError !== null);
    const lastError = 'MAIL FROM: 550 5.7.1 Account with [password] is suspended';
    expect(await queue()).toMatchObject({ waiting: 1, lastError });
    server.failures.clear();
    await eventually(() => server.mails.length === 1);
    expect(server.mails[0]).toContain('Some backups need a repair.');
    expect(server.mails[0]).toContain('Subject: Wardkeep: Backups need repair (Test)');
    await eventually(async () => (await queue()).waiting === 0);
    server.failures.set('RCPT TO', '550 5.1.1 User unknown');
    await practise(federation.nodes[1]!);
    await eventually(async () => (await queue()).rejected === 1 && (await queue()).waiting === 0);
  });

  it('can be sent as a test, which reports the server’s error', async () => {
    const test = () => node.call('console', 'POST', '/admin/v1/mail/test', { body: { to: 'bo@example.org' } });
    expect((await test()).body.code).toBe('MAIL_NOT_SET');
    await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    expect((await test()).body.code).toBe('MAIL_REFUSED');
    const server = await start();
    expect((await test()).status).toBe(200);
    expect(server.mails[0]).toContain('To: bo@example.org');
    await node.admin('PUT', '/mail', settings({ password: 'wrong' }));
    const refused = await test();
    expect([refused.body.code, refused.body.detail]).toEqual(['MAIL_REFUSED', expect.stringContaining('535')]);
  });

  it('uses a host name in the greeting, and supports a quoted sender and international addresses', async () => {
    const { mails, envelopes, failures } = await start();
    await node.admin('PUT', '/mail', settings({ password: PASSWORD, from: '"Byron, Ada" <ada@bücher.example>' }));
    const test = (to: string) => node.call('console', 'POST', '/admin/v1/mail/test', { body: { to } });
    await test('bo@münchen.example');
    await test('josé@example.org');
    // The test server decodes the domains of an envelope.
    const sender = { greeting: 'localhost', from: 'ada@bücher.example' };
    expect(envelopes).toEqual([
      { ...sender, to: 'bo@münchen.example', isUtf8: false },
      { ...sender, to: 'josé@example.org', isUtf8: true },
    ]);
    expect(mails[0]).toContain('From: "Byron, Ada" <ada@xn--bcher-kva.example>');
    expect(mails[0]).toContain('To: bo@xn--mnchen-3ya.example');
    failures.set('RCPT TO', '501 5.1.3 Bad recipient address syntax');
    expect((await test('josé@example.org')).body.detail).toContain('supports SMTPUTF8');
    expect((await test('jose@example.org')).body.detail).not.toContain('SMTPUTF8');
  });

  it('never exposes the SMTP password, and drops it when the host changes', async () => {
    const { settings: shown } = await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    expect(shown).toEqual({ ...settings().settings, hasPassword: true });
    expect((await node.admin('PUT', '/mail', settings({ from: 'other@example.org' }))).settings.hasPassword).toBe(true);
    expect((await node.admin('PUT', '/mail', settings({ host: 'localhost' }))).settings.hasPassword).toBe(false);
    await node.admin('PUT', '/mail', settings({ password: PASSWORD }));
    await node.stop();
    for (const name of ['guardian.db', 'guardian.db-wal']) {
      // A clean stop removes the write-ahead log.
      if (name.endsWith('-wal') && !existsSync(join(node.folder, name))) continue;
      const bytes = await readFile(join(node.folder, name));
      expect(bytes.includes(PASSWORD)).toBe(false);
    }
    expect(node.lines.join('')).not.toContain(PASSWORD);
    await node.start();
    expect((await node.admin('PUT', '/mail', { settings: null })).settings).toBeNull();
  });

  it('throws MAIL_INSECURE for a remote server without TLS', async () => {
    const body = settings({ host: 'mail.example.org' });
    expect((await node.call('console', 'PUT', '/admin/v1/mail', { body })).body.code).toBe('MAIL_INSECURE');
  });
});
