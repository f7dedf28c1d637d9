// @tier full
/** A guardian without a mail server, whose operators use a real ntfy server. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { caseReference, type ConditionsResponse } from '@wardkeep/operator';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describeWith } from '../../support/prerequisites.js';
import { claimAs, newIdentity } from '../support/claims/index.js';
import { callConsole, type GuardianNode, RunningFederation, waitFor } from '../harness/index.js';
import { NtfyServer } from '../support/ntfy-server.js';
import { restoreElsewhere, wardkeepText } from '../support/wardkeep.js';

const TOPIC = 'topic-of-the-operators';

describeWith(['ntfy'], 'when operators use ntfy', () => {
  let federation: RunningFederation;
  let node: GuardianNode;
  let ntfy: NtfyServer;
  let token: string;
  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    node = federation.at(3);
    ntfy = await NtfyServer.create(federation.world);
    token = ntfy.protect(TOPIC);
  });
  afterAll(async () => {
    await ntfy?.stop();
    await federation?.close();
  });

  const admin = (method: string, path: string, body?: object) =>
    callConsole(join(node.folder, 'node.sock'), method, `/admin/v1${path}`, body);
  const set = (changes: object) => admin('PUT', '/ntfy', { settings: { url: `${ntfy.url}/${TOPIC}`, ...changes } });
  const sendTest = () => admin('POST', '/ntfy/test');
  const refusal = (words: string) => ({ code: 'NTFY_REFUSED', problem: { detail: expect.stringContaining(words) } });

  it('fails the test without a topic, without a required token, and at an ordinary web server', async () => {
    await expect(sendTest()).rejects.toMatchObject({ code: 'NTFY_NOT_SET' });
    await set({});
    await expect(sendTest()).rejects.toMatchObject(refusal('403: it needs a valid access token'));
    const site = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end());
    await once(site.listen(0, '127.0.0.1').unref(), 'listening');
    await set({ url: `http://127.0.0.1:${String((site.address() as AddressInfo).port)}/${TOPIC}` });
    await expect(sendTest()).rejects.toMatchObject(refusal('does not respond as ntfy'));
    site.close();
  });

  it('keeps the token for the same server only, and publishes in the chosen language', async () => {
    await set({ token });
    expect((await set({ language: 'es' })).settings).toEqual({
      url: `${ntfy.url}/${TOPIC}`,
      language: 'es',
      hasToken: true,
    });
    await sendTest();
    expect(await ntfy.read(TOPIC)).toMatchObject([{ title: 'Wardkeep: Notificación de prueba' }]);
    expect((await set({ url: `${ntfy.url}/other/${TOPIC}` })).settings.hasToken).toBe(false);
  });

  it('delivers a task after an outage and a restart, with a link to the case and no name', async () => {
    await set({ token });
    await ntfy.stop();
    const { claimId } = await claimAs(federation, newIdentity());
    await waitFor('the failure', async () => (await admin('GET', '/ntfy')).lastError?.includes('ECONNREFUSED'));
    await node.stop();
    await node.start();
    await ntfy.start();
    expect(await ntfy.until(TOPIC, 'your vote')).toMatchObject({
      title: 'Wardkeep: A case needs your vote',
      message: 'Waiting for this guardian:\n- Vote on a claim (1 case)',
      click: `http://localhost:${new URL(node.adminUrl).port}/#/waiting?case=${caseReference(claimId)}`,
    });
  });

  it('holds back the next message about new claims', async () => {
    await waitFor('an empty queue', async () => (await admin('GET', '/ntfy')).waiting === 0);
    await claimAs(federation, newIdentity());
    await waitFor('the message', async () => (await admin('GET', '/ntfy')).waiting === 1);
    expect((await ntfy.read(TOPIC)).filter(({ title }) => title.includes('your vote'))).toHaveLength(1);
  });

  it('keeps the topic and the token out of the log and the audit trail', async () => {
    const written = node.readLog() + JSON.stringify(await admin('GET', '/audit'));
    expect(['ntfy.settings', TOPIC, token].filter((text) => written.includes(text))).toEqual(['ntfy.settings']);
  });

  it('still publishes after a restore from a share file', async () => {
    await restoreElsewhere(node, federation.world.path('restored'));
    await node.stop();
    await node.restoreData(federation.world.path('restored'));
    await federation.startAll([3]);
    await sendTest();
    expect((await ntfy.read(TOPIC)).map(({ title }) => title)).toContain('Wardkeep: Test notification');
  });

  it('counts as a channel for alerts in doctor', async () => {
    expect((await wardkeepText(['guardian', 'doctor', '--dir', node.folder])).stdout).toContain('Alerts go to ntfy.');
  });

  it('publishes an urgent alert, without a name, while the node is sealed', async () => {
    await waitFor('the copy of the topic', () => existsSync(join(node.folder, 'alert-secrets')));
    await admin('POST', '/seal', {});
    await waitFor('the cause to be recorded', async () => {
      const { pending, checkedAt }: ConditionsResponse = await admin('GET', '/conditions');
      return pending.some(({ id, since }) => id === 'node-sealed' && since < checkedAt);
    });
    node.shiftClock(11 * 60_000);
    const alert = await ntfy.until(TOPIC, 'sealed');
    expect(alert).toMatchObject({ priority: 4, click: expect.stringContaining('#/conditions') });
    expect(JSON.stringify(alert)).not.toContain(node.name);
  });
});
