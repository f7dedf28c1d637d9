import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Webhook } from 'standardwebhooks';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { waitFor } from '../e2e/harness/wait.js';
import { approveOn, caseOn } from '../e2e/support/claims/people.js';
import { queryNode } from '../faults/corrupt-guardian.js';
import { ChannelServers } from './channel-servers.js';
import { FrozenFederation } from './frozen-federation.js';
import { readSecrets } from './programs.js';
import { readSet, type Release } from './release-set.js';
import { DEVICE_NAMES, expectWorkingDevice } from './released-devices.js';

const DAY = 86_400_000;

export function describeReleasedRecords(releases: readonly Release[]): void {
  for (const release of releases.filter((each) => readSet(each).records !== undefined))
    describe(`the settings and records of release ${release.name}`, () => defineTests(release));
}

/** The tests are in the order of their days. */
function defineTests(release: Release): void {
  const { records, answers, undated, frozenAt } = readSet(release);
  const { channels, deletion, inheritance } = records!;
  let frozen: FrozenFederation;
  let servers: ChannelServers;
  /** Exactly a quorum. */
  let running: number[];

  beforeAll(async () => {
    frozen = await FrozenFederation.unpack(release);
    const { ports } = frozen;
    servers = await ChannelServers.start({ smtpPort: ports[channels.smtpPort]!, httpPort: ports[channels.httpPort]! });
    running = frozen.indexesOn('sqlite');
    await frozen.start(running);
  });
  afterAll(async () => {
    await frozen?.close();
    await servers?.close();
  });

  const stateOf = (device: string): string[] => ['--state', frozen.path('cli', device)];
  const requestTo = (path: string, words = '') =>
    waitFor(`a request to ${path}`, () =>
      servers.requests.find((each) => each.path === path && each.body.includes(words)),
    );

  it.each(DEVICE_NAMES)('lets the device %s go on', (name) =>
    expectWorkingDevice(frozen, name, frozen.path('cli', name)),
  );

  it('warns of a claim on every channel, with the stored addresses and credentials', async () => {
    const { cli } = frozen;
    const { mail, ntfy, owner, pushKey, webhookSecret } = channels;
    const who = ['--identity-file', cli.file(owner.identity), '--state', cli.newPath()];
    const claim = await cli.run('claim', 'open', frozen.inviteIn('invite.txt'), ...who);
    // Before guardian 1 has voted, its operators have a task.
    const task = await requestTo('/ntfy/');
    expect(task.headers.authorization).toBe(`Bearer ${ntfy.token}`);
    expect(JSON.parse(task.body)).toMatchObject({ topic: ntfy.topic });
    expect((await frozen.at(1).get('/admin/v1/ntfy')).settings.language).toBe(ntfy.language);
    await approveOn(
      running.map((index) => frozen.at(index)),
      claim,
      owner.identity,
    );

    const warning = await waitFor('the mail', () => servers.mails.find(({ to }) => to.includes(owner.mail)));
    expect(warning).toMatchObject({ login: `${mail.user}:${mail.password}`, from: mail.from });
    expect(warning.text).toContain('Someone is trying to recover your backup');
    expect((await requestTo('/push')).headers.authorization).toContain(`k=${pushKey}`);
    const { headers, body } = await requestTo('/webhook', claim.claimId);
    const sentAt = new Date(Number(headers['webhook-timestamp']) * 1000);
    expect(headers['webhook-signature']).toBe(
      new Webhook(webhookSecret).sign(String(headers['webhook-id']), sentAt, body),
    );
  });

  it('shows the death notice', async () => {
    expect((await frozen.at(1).get('/admin/v1/death-notices')).notices).toMatchObject([inheritance.notice]);
  });

  it("gives each guardian the heir's document", async () => {
    for (const index of running) {
      const options = ['--dir', frozen.at(index).folder, '--out', frozen.cli.newPath()];
      const { files } = await frozen.cli.run('case', 'evidence', inheritance.claimId, ...options);
      expect(readFileSync(files[0], 'utf8')).toBe(inheritance.evidence);
    }
  });

  it("keeps the end of the heir's wait", async () => {
    const { heirs } = await frozen.cli.attempt('claim', 'status', ...stateOf('heir'));
    expect(heirs).toMatchObject([{ missing: 'DELAY_NOT_OVER', at: inheritance.waitEndsAt }]);
  });

  /** Guardians count from the moment when they accepted the deletion, a little after the device had signed it. */
  async function expectDeletionDate(): Promise<void> {
    const [{ deletedFrom }] = (await frozen.cli.attempt('check-up', ...stateOf('deleter'))).backups;
    expect(deletedFrom - deletion.effectiveAt).toBeGreaterThanOrEqual(0);
    expect(deletedFrom - deletion.effectiveAt).toBeLessThan(10_000);
  }

  it("tells the owner's other device when her deletion takes effect", expectDeletionDate);

  if (answers !== undefined)
    describe("with owners' answers", () => {
      const { erasing, vetoing, changing, exposed } = answers;

      it('still names nobody as her heir', async () => {
        const { policy } = await frozen.cli.run('policy', 'show', ...stateOf('erasing'));
        expect(policy.heirs).toMatchObject({ executors: [], namesNobody: true });
      });

      it('completes an agreement to erase with the third signature', async () => {
        const { backupId, identity } = erasing;
        const [item] = (await frozen.at(4).get(`/admin/v1/erasures?backupId=${backupId}`)).items;
        expect(item).toMatchObject({ request: { upToVersion: 1 }, versions: [{ signedBy: [1, 2], isAgreed: false }] });
        const signing = { backupId, closedBy: item.closedBy.id, identities: [identity] };
        expect((await frozen.at(4).post('/admin/v1/erasures', signing)).versions).toMatchObject([{ isAgreed: true }]);
      });

      it("keeps a claim's added guesses, and delivers the pending veto", async () => {
        const before = await caseOn(frozen, 1, vetoing.claimId);
        expect(before).toMatchObject({ status: 'approved', backups: [{ guesses: { limit: vetoing.guessLimit } }] });
        await frozen.cli.attempt('check-up', ...stateOf('vetoing'));
        expect((await caseOn(frozen, 1, vetoing.claimId)).status).toBe('vetoed');
      });

      if (changing !== undefined)
        it('still lists her pending change, and delivers it when she asks', async () => {
          const { pendingActs } = await frozen.cli.run('pending', ...stateOf('changing'));
          expect(pendingActs).toMatchObject([
            { type: 'policy', backupId: changing.backupId, reversedBy: 'undoChange' },
          ]);
          await frozen.cli.run('pending', `--resend=${pendingActs[0].actId}`, ...stateOf('changing'));
          const { policy } = await frozen.cli.run('policy', 'show', ...stateOf('changing'));
          expect(policy.owner.contact).toBe(changing.contact);
        });

      it('still tells her to move her funds', async () => {
        expect((await frozen.cli.attempt('check-up', ...stateOf('exposed'))).exposures).toMatchObject([exposed]);
      });
    });

  if (undated !== undefined)
    describe('with an override that two of three guardians have signed without a date', () => {
      const { claimId, identity, memorable, secrets, signedBy, stolenAt } = undated;
      const overrideOn = async (index: number) => (await caseOn(frozen, index, claimId)).overriddenKeys[0];

      it('shows the signatures, and opens nothing after the delay of an override', async () => {
        frozen.setDay(8);
        for (const index of running)
          expect(await overrideOn(index)).toMatchObject({
            signatures: signedBy.map((guardian) => ({ guardian, since: null })),
            standing: null,
          });
        const guess = ['--memorable-file', frozen.cli.file(memorable), '--out', frozen.cli.newPath()];
        expect(await frozen.cli.attempt('claim', 'recover', ...guess, ...stateOf('undated-robbed'))).toMatchObject({
          code: 'CLAIM_CLOSED',
        });
      });

      it('takes three dated signatures, after whose delay the owner recovers', async () => {
        const meeting = [
          '--identity-file',
          frozen.cli.file(identity),
          '--method',
          'in-person',
          '--document',
          'passport',
        ];
        const since = ['--since', new Date(stolenAt).toISOString()];
        // The guardian who has not signed comes first: its date must not complete the other two signatures.
        for (const index of [...running].reverse()) {
          expect((await overrideOn(index)).standing).toBeNull();
          await frozen.cli.run('case', 'override', claimId, ...meeting, ...since, '--dir', frozen.at(index).folder);
        }
        for (const index of running)
          expect(await waitFor('the override', async () => (await overrideOn(index)).standing)).toMatchObject({
            since: stolenAt,
          });
        frozen.setDay(16);
        expect(await frozen.cli.recover(frozen.path('cli/undated-robbed'), memorable, '--keep-keys')).toEqual(secrets);
      });
    });

  it('gives the will to the heir once her wait is over', async () => {
    frozen.setDay((inheritance.waitEndsAt - frozenAt) / DAY);
    await frozen.cli.run('claim', 'status', '--wait', ...stateOf('heir'));
    const { secrets } = await frozen.cli.run('claim', 'recover', '--out', frozen.cli.newPath(), ...stateOf('heir'));
    expect(readSecrets(secrets)).toEqual(inheritance.secrets);
  });

  it('keeps the deleted backup beyond the date of erasure that its release stored, until guardians sign', async () => {
    await cryptoReady();
    // The test can open only the database of the guardian who has a key file.
    const status = async () =>
      (await queryNode(frozen.at(1), 'SELECT status FROM backups WHERE backup_id = ?', [deletion.backupId]))[0]?.status;
    // A node looks for what is due when it starts.
    const restartOn = async (day: number): Promise<void> => {
      await Promise.all(running.map((index) => frozen.at(index).stop()));
      frozen.setDay(day);
      await frozen.start(running);
    };
    await restartOn(121);
    await expectDeletionDate();
    expect(await status()).toBe('committed');

    const { backupId, identity } = deletion;
    const [{ closedBy }] = (await frozen.at(1).get(`/admin/v1/erasures?backupId=${backupId}`)).items;
    for (const index of running)
      await frozen.at(index).post('/admin/v1/erasures', { backupId, closedBy: closedBy.id, identities: [identity] });
    await restartOn(122);
    await waitFor('the erasure', async () => (await status()) === 'deleted');
  });
}
