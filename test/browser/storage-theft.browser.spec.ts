// @tier full
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { agreeAll, RunningFederation, untilStage, waitFor } from '../e2e/harness/index.js';
import { copiesOf, setUpCopies, startWebdav } from '../e2e/harness/storage-servers.js';
import { startProxy } from '../e2e/harness/storage-stand-ins.js';
import { describeWith } from '../support/prerequisites.js';
import { addOperator, launchChromium, Person, pressFor, Reviewer, signIn, SIZES } from './harness/index.js';

describeWith(['rclone'], 'when a guardian signs in to her storage again after a theft', () => {
  const grants = new Set(['Bearer old', 'Bearer new']);
  let browser: Browser;
  let federation: RunningFederation;
  let provider: Awaited<ReturnType<typeof startProvider>>;

  /** WebDAV that takes any of the {@link grants} in place of its password. */
  async function startProvider() {
    const proxy = await startProxy(await startWebdav());
    const { user, password } = proxy.form('');
    proxy.intercept = ({ headers }) => {
      if (!grants.has(headers.authorization ?? '')) return 401;
      headers.authorization = `Basic ${btoa(`${user}:${password}`)}`;
      return null;
    };
    return proxy;
  }

  const connect = (grant: string): Promise<void> =>
    writeFile(
      join(federation.at(1).folder, 'rclone.conf'),
      `[far]\ntype = webdav\nurl = ${provider.form('').url}\nbearer_token = ${grant}\n`,
    );

  beforeAll(async () => {
    browser = await launchChromium();
    provider = await startProvider();
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    const node = federation.at(1);
    const file = join(node.folder, 'node.json');
    await writeFile(
      file,
      JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), copies: { remote: 'far:ada' } }),
    );
    await connect('old');
    await node.stop();
    await node.start();
    await setUpCopies(node);
    await addOperator(node);
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'theft' }), 'done');
  }, 180_000);
  afterAll(async () => {
    await browser?.close();
    await federation?.close();
    await provider?.stop();
  }, 30_000);

  it('warns her until she has revoked the old grant', async () => {
    const node = federation.at(1);
    await waitFor('the old grant to be tried', async () => (await copiesOf(node)).exposedLogins[0]?.workedAt);
    await connect('new');
    await setUpCopies(node);
    const person = await Person.with(browser, { viewport: SIZES.phone });
    const page = await signIn(person, node, '/share-files');
    const warning = page.getByText('The old key or password for far:ada still worked');
    await expect(warning).toBeVisible();
    const reviewer = new Reviewer();
    await reviewer.look(page, 'copies-exposed');
    grants.delete('Bearer old');
    await pressFor(page, 'Send a copy now', 'Copies are working');
    await expect(warning).toBeDetached();
    expect([...reviewer.faults, ...person.pageErrors]).toEqual([]);
  });
});
