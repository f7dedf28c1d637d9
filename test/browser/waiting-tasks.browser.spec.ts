// @tier full
/** A guardian who opens the admin app only when a real ntfy server tells her to. */
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { termsRequest } from '@wardkeep/operator';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { claimAs, enrolPerson, newIdentity } from '../e2e/support/claims/index.js';
import { callConsole, type GuardianNode, RunningFederation, waitFor } from '../e2e/harness/index.js';
import { agreeAll, reshareViewOn, startNewcomers, untilStage } from '../e2e/harness/reshares.js';
import { NtfyServer } from '../e2e/support/ntfy-server.js';
import { describeWith } from '../support/prerequisites.js';
import { addOperator, approveCase, hold, launchChromium, Person, SIZES, stepUp, typeLogin } from './harness/index.js';

const HOUR = 3_600_000;

describeWith(['ntfy'], 'when a task waits', () => {
  let browser: Browser;
  let federation: RunningFederation;
  let ntfy: NtfyServer;
  let ana: GuardianNode;
  let newcomer: GuardianNode;
  let card: string;
  let shift = 0;

  const topicOf = (node: GuardianNode): string => node.name.replace(' ', '-');
  const about = async (words: string, node = ana) =>
    (await ntfy.read(topicOf(node))).filter(({ title }) => title.includes(words));

  function pass(ms: number): void {
    shift += ms;
    for (const node of [...federation.nodes, newcomer]) node.shiftClock(shift);
  }

  /** Taps the nth message with these words, and signs in. */
  async function follow(words: string, nth = 1, node = ana): Promise<Page> {
    const message = await waitFor(words, async () => (await about(words, node))[nth - 1], 100_000);
    expect(message.priority).toBe(4);
    for (const context of browser.contexts()) await context.close();
    const page = await (await Person.with(browser, { viewport: SIZES.phone })).open(message.click);
    await typeLogin(page);
    return page;
  }

  async function sign(page: Page, button: string): Promise<void> {
    await hold(page, button);
    const signed = page.waitForResponse(
      (each) => each.request().method() === 'POST' && each.ok() && !each.url().includes('step-up'),
    );
    await stepUp(page);
    await signed;
  }

  beforeAll(async () => {
    [browser, federation] = await Promise.all([
      launchChromium(),
      RunningFederation.found({ inProcess: true, guardians: 4 }),
    ]);
    ntfy = await NtfyServer.create(federation.world);
    const { nodes, cards } = await startNewcomers(federation.world, ['Guardian 5']);
    [ana, newcomer, card] = [federation.at(2), nodes[0]!, cards[0]!];
    for (const node of [ana, newcomer]) {
      await addOperator(node);
      const settings = { url: `${ntfy.url}/${topicOf(node)}` };
      await callConsole(join(node.folder, 'node.sock'), 'PUT', '/admin/v1/ntfy', { settings });
    }
    await enrolPerson(federation);
  });
  afterAll(async () => {
    await browser?.close();
    await ntfy?.stop();
    await federation?.close();
  }, 30_000);

  it('announces a vote and a change of rules at once, and again a day later, also after a restart', async () => {
    const identity = newIdentity();
    await claimAs(federation, identity);
    const { config } = await ana.get('/admin/v1/federation');
    const policies = termsRequest.shape.policies.strip().parse(config.policies);
    await federation.at(1).post('/admin/v1/federation/terms', { name: 'Hill mint', policies });
    for (const words of ['your vote', 'change of rules']) await ntfy.until(topicOf(ana), words);
    await waitFor('an empty queue', async () => (await ana.get('/admin/v1/ntfy')).waiting === 0);
    await ana.stop();
    pass(24 * HOUR);
    await federation.startAll([2]);
    await approveCase(await follow('your vote', 2), identity);
    await sign(await follow('change of rules', 2), 'Hold to sign the change');
    const [{ number }] = (await ana.get('/admin/v1/federation/terms')).proposals;
    await federation.at(3).post('/admin/v1/federation/terms', { number, name: 'Hill mint', policies });
    await waitFor(
      'the new name',
      async () => (await federation.at(1).get('/admin/v1/federation')).config.name === 'Hill mint',
    );
  });

  it('announces a proposed reshare to her, and the invitation to the newcomer', async () => {
    const reshareId = await agreeAll([federation.at(1), federation.at(3), federation.at(4)], {
      reason: 'routine',
      joining: [card],
    });
    for (const [node, words, button] of [
      [ana, 'A reshare needs your decision', 'Hold to agree'],
      [newcomer, 'You are invited', 'Hold to join'],
    ] as const) {
      const page = await follow(words, 1, node);
      await page.getByRole('checkbox', { name: /I have compared/ }).check();
      await sign(page, button);
    }
    await untilStage([...federation.nodes, newcomer], reshareId, 'done');
    expect(await about('cannot finish')).toEqual([]);
  }, 240_000);

  it('announces that another guardian wants to wind down', async () => {
    await federation.at(1).post('/admin/v1/federation/wind-down', { name: 'Hill mint' });
    const page = await follow('wind the federation down');
    await expect(page.getByText('Declared by Guardian 1')).toBeVisible();
  });

  it('announces the question of a reshare from which a guardian has dropped out', async () => {
    const reshareId = await agreeAll([federation.at(1), newcomer, federation.at(3), federation.at(4)], {
      reason: 'routine',
    });
    await waitFor('four signatures', async () => (await reshareViewOn(ana, reshareId))?.joined.length === 4);
    await newcomer.stop();
    await ana.post('/admin/v1/reshares/agree', { reshareId });
    await waitFor(
      'the question',
      async () => {
        const { question, waits } = await reshareViewOn(ana, reshareId);
        const ends = (waits as { until: number | null }[]).flatMap(({ until }) => until ?? []);
        if (question === null && ends.length > 0) pass(Math.max(0, Math.min(...ends) - Date.now() - shift));
        return question !== null;
      },
      120_000,
    );
    const page = await follow('cannot finish without you');
    await expect(page.getByRole('button', { name: 'Continue without them' })).toBeVisible();
  }, 240_000);

  it('reminds her the next day of what still waits, and of nothing that she has done', async () => {
    pass(24 * HOUR);
    await follow('wind the federation down', 2);
    expect([await about('your vote'), await about('change of rules')].map(({ length }) => length)).toEqual([2, 2]);
  });
});
