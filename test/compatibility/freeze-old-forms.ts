// The part of the set of 8bf66c8f that no later release can write.
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, verificationWords } from '@wardkeep/protocol/internal';
import { type GuardianNode, holdCeremony, RunningFederation, waitFor, World } from '../e2e/harness/index.js';
import {
  approveHeirs,
  caseOn,
  claimAs,
  newIdentity,
  SharedTime,
  untilReplicated,
} from '../e2e/support/claims/index.js';
import { buildCommit } from './build-commit.js';
import {
  addNode,
  claimApproved,
  enrolOwner,
  ownerNamed,
  saveFile,
  saveFolder,
  type Stage,
  stateOf,
} from './freeze-stage.js';
import { Cli, guardianOf } from './programs.js';
import type { FrozenDisputes, ReleaseSet } from './release-set.js';

const DAY = 86_400_000;
const PASSPHRASE = 'neun Reiher über der Mühle';

/** Two of the three guardians that an override needs sign one without a date. */
export async function signUndated(stage: Stage, invite: string): Promise<NonNullable<ReleaseSet['undated']>> {
  const { cli, nodes } = stage;
  const owner = ownerNamed('Jablonski');
  const stolen = stateOf(stage, 'undated-stolen');
  await enrolOwner(cli, invite, owner, stolen);
  const claimId = await claimApproved(stage, invite, owner, stateOf(stage, 'undated-robbed'));
  const stolenAt = Date.now();
  await cli.run('veto', verificationWords(claimId).join(' '), ...stolen);
  const meeting = ['--identity-file', cli.file(owner.identity), '--method', 'in-person', '--document', 'passport'];
  for (const { folder } of nodes.slice(0, 2)) await cli.run('case', 'override', claimId, ...meeting, '--dir', folder);
  for (const node of nodes)
    await waitFor(
      'both signatures',
      async () => (await node.get(`/admin/v1/cases/${claimId}`)).overriddenKeys?.[0]?.signatures.length === 2,
    );
  return { ...owner, claimId, stolenAt, signedBy: [1, 2] };
}

/** Has ef02b19f, which read every file as UTF-8, make two nodes and set their passphrases. Leaves them running the release. */
export async function initWithMisreadPassphrases(
  nodes: readonly GuardianNode[],
  world: World,
  cli: Cli,
  save: (path: string, content: Buffer) => void,
): Promise<string[]> {
  const first = await buildCommit('ef02b19f');
  const files = Object.entries({
    'latin-1.txt': Buffer.from(`${PASSPHRASE}\r\n`, 'latin1'),
    'utf-16.txt': Buffer.from(`\ufeff${PASSPHRASE}\r\n`, 'utf16le'),
  });
  const firstCli = new Cli(first, world.path('first-home'));
  for (const [at, [name, content]] of files.entries()) {
    const node = nodes[at]!;
    const { plan } = node;
    node.plan = { ...plan, program: guardianOf(first) };
    await node.init();
    await node.start();
    await firstCli.run(
      'guardian',
      'key-source',
      'set',
      'passphrase',
      '--dir',
      node.folder,
      '--passphrase-file',
      firstCli.file(content),
    );
    await node.stop();
    node.plan = plan;
    await node.start();
    await cli.run('guardian', 'unseal', '--dir', node.folder, '--secrets-file', cli.file(content));
    save(name, content);
  }
  return files.map(([name]) => name);
}

/** Has the nodes of 112174ee certify heirs' claims after thefts, and then upgrades them to the release. */
export async function freezeDisputes(checkout: string, out: string): Promise<FrozenDisputes> {
  const world = new World();
  try {
    const program = guardianOf(await buildCommit('112174ee'));
    const nodes = [1, 2, 3].map((index) => addNode(world, index, { program }, 31_110));
    for (const node of nodes) await node.init().then(() => node.start());
    const federation = new RunningFederation(
      world,
      nodes,
      await holdCeremony(nodes, { policies: { openEnrolment: true } }),
    );
    const time = new SharedTime(federation);
    const [cara, thief] = [newIdentity(), newIdentity()];
    type Identity = typeof cara;

    async function enrolTestator() {
      const [phone, identity] = [await time.device(), newIdentity()];
      const digests = new Map<Identity, string>();
      const leaveTo = async (heir: Identity) => {
        const { named, told } = await client.nameExecutors(phone, [{ identity: heir }]);
        digests.set(heir, named[0]!.digest);
        const inheritance = { ...DEFAULT_INHERITANCE, executors: named };
        return { paths: { recovery: {}, inheritance }, plan: { ...EMPTY_PLAN, executors: told } };
      };
      const { paths, plan } = await leaveTo(cara);
      const secrets = [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8('her seed')) }];
      const request = { identity, memorable: 'the blue boat at Arosa', secrets, plan };
      const { backupId } = await client.enrol(phone, {
        ...request,
        inheritance: { phrase: null, policy: paths.inheritance },
      });
      const nameThief = async () => client.changePolicy(phone, { backupId, ...(await leaveTo(thief)) });
      return { phone, identity, backupId, digests, nameThief };
    }
    type Owner = Awaited<ReturnType<typeof enrolTestator>>;

    async function claimAsHeir({ identity: dead, backupId, digests }: Owner, heir: Identity, diedAt: number) {
      const device = await time.device();
      const { claimId } = await client.openClaim(device, { identity: dead, heir: { identity: heir } });
      await approveHeirs(federation, [1, 2, 3], {
        claimId,
        dead,
        heir,
        diedOn: new Date(diedAt).toISOString().slice(0, 10),
      });
      const backups = [{ backupId, persons: [{ personId: claimId, executorDigest: digests.get(heir) }] }];
      const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
      const match = async () => {
        for (const index of [1, 2, 3]) {
          await waitFor('the backup', async () => (await caseOn(federation, index, claimId)).backups.length > 0);
          await federation.at(index).post(`/admin/v1/cases/${claimId}/match`, { seen, backups });
        }
      };
      await match();
      return { device, claimId, match };
    }

    async function override(claimId: string, { backupId }: Owner, identity: Identity, since: number): Promise<void> {
      const body = { method: 'in-person', documents: ['passport'], backupId, identity, since };
      for (const index of [1, 2]) await federation.at(index).post(`/admin/v1/cases/${claimId}/override`, body);
      await untilReplicated(federation);
    }

    const [first, second, third] = [await enrolTestator(), await enrolTestator(), await enrolTestator()];
    await time.pass(3 * DAY);
    const stolenAt = time.clock.now();
    await time.pass(8 * DAY);
    for (const owner of [first, second, third]) await owner.nameThief();
    // The first reports the theft, and her claim is rejected. The others died on the day of the theft.
    const report = await claimAs(federation, first.identity, { device: await time.device(), approvedBy: [1, 2] });
    await override(report.claimId, first, first.identity, stolenAt);
    for (const index of [1, 2])
      await federation.at(index).post(`/admin/v1/cases/${report.claimId}/vote`, { decision: 'reject' });
    await time.pass(31 * DAY);
    const own = await claimAsHeir(third, cara, stolenAt);
    await override(own.claimId, third, cara, stolenAt);
    await time.pass(91 * DAY);
    // A new match makes the nodes certify now, instead of at their next sweep.
    await own.match();
    const heirs = {
      own,
      thief: await claimAsHeir(first, thief, time.clock.now()),
      late: await claimAsHeir(second, thief, stolenAt),
      borrowed: await claimAsHeir(third, cara, stolenAt),
    };
    await untilReplicated(federation);
    await time.pass(61 * DAY);
    for (const { claimId } of Object.values(heirs))
      await waitFor(
        'the earlier rules to let the claim through',
        async () => (await caseOn(federation, 1, claimId)).backups[0].heirs.missing === null,
      );

    for (const node of nodes) {
      await node.stop();
      node.plan = { ...node.plan, program: guardianOf(checkout) };
      await node.start();
      await node.untilReady();
    }
    await Promise.all(nodes.map((node) => node.stop()));
    for (const [name, { device }] of Object.entries({ ...heirs, stolen: { device: first.phone } }))
      saveFile(out, `disputes/cli/${name}/state.json`, (await device.store.load())!);
    const guardians = nodes.map(({ name, url, folder }, at) => {
      saveFolder(out, `disputes/nodes/${String(at + 1)}`, folder);
      return {
        index: at + 1,
        name,
        url,
        engine: 'sqlite',
        keySource: 'file',
        unsealSecrets: [],
        sharePassphrase: null,
      } as const;
    });
    const claims = {
      report: report.claimId,
      own: own.claimId,
      thief: heirs.thief.claimId,
      late: heirs.late.claimId,
      borrowed: heirs.borrowed.claimId,
    };
    return { folder: 'disputes', frozenAt: time.clock.now(), guardians, claims, secrets: { wallet: btoa('her seed') } };
  } finally {
    await world.close();
  }
}
