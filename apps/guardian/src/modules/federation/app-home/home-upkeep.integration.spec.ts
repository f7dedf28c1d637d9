// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { ProtocolError, signStatement } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { eventually, type FederationNode } from '../../../testing/test-federation.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { RejectionPolicy } from '../../replication/rejections.js';
import { StatementIntakeService } from '../../replication/statement-intake.service.js';
import { Lifetime } from '../../reshare/lifetime.fixture.js';
import { StatementService } from '../../statements/statement.service.js';
import { AppHomeHandler } from './app-home.handler.js';
import { AppHomeService } from './app-home.service.js';
import { HomeUpkeepWorker } from './home-upkeep.worker.js';
import { signHome, voteOf } from './home.fixture.js';

const [OLD, NEW, FALSE] = ['http://127.0.0.1:1/old', 'http://127.0.0.1:1/new', 'http://127.0.0.1:1/false'];

let life: Lifetime;
beforeEach(async () => {
  life = new Lifetime();
  await life.found();
  await signHome(life.guardians, OLD, 10);
  await signHome(life.guardians, NEW, 11);
});
afterEach(() => life.stop());

const homeOn = (node: FederationNode) => node.get(AppHomeService).find();
async function urlsSignedIn(epoch: number, node: FederationNode): Promise<string[]> {
  const votes = await node.get(AppHomeService).listVotes(node.get(Database));
  return [...new Set(votes.filter(({ by }) => by.epoch === epoch).map(({ body }) => body.url))];
}
async function expectSignedAgain(): Promise<void> {
  for (const node of life.guardians) {
    await eventually(async () => (await homeOn(node))?.epoch === 2);
    expect(await homeOn(node)).toMatchObject({ url: NEW, holder: 'Valley Software', number: 1 });
    expect(await urlsSignedIn(2, node)).toEqual([NEW]);
  }
}

it('is signed again by newcomers after all founders have vanished, whose late votes then change nothing', async () => {
  await life.first.get(StatementService).publish(await voteOf(life.first, FALSE, 12));
  const late = await Promise.all(life.guardians.map((node) => voteOf(node, FALSE, 13)));
  const held: (() => Promise<void>)[] = [];
  // The newcomers sign only once the founders' nodes are off.
  const before = (newcomers: readonly FederationNode[]): void => {
    for (const worker of newcomers.map((node) => node.get(HomeUpkeepWorker))) {
      worker.signAgain = () => Promise.resolve();
      held.push(() => {
        Reflect.deleteProperty(worker, 'signAgain');
        return worker.signAgain();
      });
    }
  };
  await life.replace(life.guardians, { before });
  expect(await homeOn(life.first)).toMatchObject({ url: NEW, epoch: 1 });
  for (const release of held) await release();
  await expectSignedAgain();
  for (const { text } of late) {
    const { code } = await life.first.get(StatementIntakeService).take({ text }, 5);
    expect([code, new RejectionPolicy().mustRetry(text, code!)]).toEqual(['EPOCH_OVER', false]);
  }
  expect((await homeOn(life.first))?.url).toBe(NEW);
});

it('is not signed by a newcomer who knows only an older home, until he has heard his peers', async () => {
  let [isWithheld, isCutOff] = [true, true];
  const missed = new Set<string>();
  const before = ([newcomer]: readonly FederationNode[]): void => {
    const [handler, readiness] = [newcomer!.get(AppHomeHandler), newcomer!.get(ReadinessGuardService)];
    const [verify, hasPulled] = [handler.verify.bind(handler), readiness.hasPulledSince.bind(readiness)];
    // He gets neither the newer home nor the others' votes in the new epoch.
    handler.verify = async (statement, context) => {
      if (!isWithheld || context.origin === 'self' || statement.body.url !== NEW) return verify(statement, context);
      if (statement.body.epoch === 1) missed.add(statement.text);
      throw new ProtocolError('EPOCH_OVER', 'withheld');
    };
    readiness.hasPulledSince = (index, mark) => !isCutOff && hasPulled(index, mark);
  };
  await life.replace(life.guardians.slice(2), { before });
  const newcomer = life.newcomers[0]!;
  await newcomer.get(HomeUpkeepWorker).signAgain();
  expect([(await homeOn(newcomer))?.url, await urlsSignedIn(2, newcomer)]).toEqual([OLD, []]);
  isWithheld = false;
  for (const text of missed) await newcomer.get(StatementIntakeService).take({ text }, 1);
  isCutOff = false;
  await eventually(async () => (await urlsSignedIn(2, newcomer)).length > 0);
  expect(await urlsSignedIn(2, newcomer)).toEqual([NEW]);
});

it('lets no vote from an epoch that was rolled back hold up its signer’s log', async () => {
  const [first, second] = life.guardians as [FederationNode, FederationNode];
  const { body } = await voteOf(second, FALSE, 1);
  const { text } = signStatement({ ...body, epoch: 2 }, second.get(Keystore).signingKey(1));
  const { code } = await first.get(StatementIntakeService).take({ text }, 2);
  const policy = new RejectionPolicy();
  expect(Array.from({ length: 10 }, () => policy.mustRetry(text, code!))).toContain(false);
  expect((await homeOn(first))?.url).toBe(NEW);
});
