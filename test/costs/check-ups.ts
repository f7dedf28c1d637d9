import { isDeepStrictEqual } from 'node:util';
import * as client from '@wardkeep/client/internal';
import { Owner, settle } from '../interruptions/owner.js';
import { memorableOf } from '../interruptions/wish.js';
import type { Federation } from '../simulation/world/federation.js';
import { skip } from '../simulation/world/virtual-time.js';
import { Line } from './line.js';

/** A generous allowance for the HTTP headers of one request and its response. */
const HEADER_BYTES = 1000;

/** What a reader of a result would notice. */
const summaryOf = ({ backups, claims, deaths, otherBackups = [] }: client.CheckUpResult) => ({
  healthy: backups.map(({ healthy }) => healthy),
  claims: [...new Set(claims.flatMap(({ reports }) => [...reports.values()].map(({ status }) => status)))].sort(),
  deaths: deaths.length,
  others: otherBackups.length,
  marks: backups.flatMap((health) =>
    (['hasOtherPolicy', 'replacedBy', 'deletedFrom', 'takenOver'] as const).filter((name) => Boolean(health[name])),
  ),
});

/** Takes an owner of two items through every kind of change, and checks up after each, always in a new process. */
export async function measureCheckUps(federation: Federation) {
  const [line, owner] = [new Line(federation), new Owner(federation, 1)];
  let phone = await line.newDevice();
  const request = await owner.requestFor(phone, { secret: 'old', heir: 'Eva' });
  const { backupId } = await client.enrol(phone, { ...request });
  const second = await client.enrol(phone, { ...request });
  owner.backupId = backupId;
  const laptop = line.deviceWith(await phone.store.load());

  const measure = async (work: () => Promise<client.CheckUpResult>) => {
    [line.bytes, line.requests] = [0, 0];
    const result = await work();
    return { result, bytes: line.bytes + line.requests * HEADER_BYTES };
  };
  const checkUp = async () => {
    phone = line.deviceWith(await phone.store.load());
    return client.checkUp(phone);
  };
  const step = async (change: () => Promise<unknown>) => {
    await change();
    await settle();
    skip(61_000);
    await settle();
    const forgetful = line.deviceWith(client.encodeDeviceState(await client.readState(phone)));
    const [changed, again] = [await measure(checkUp), await measure(checkUp)];
    const stored = await phone.store.load();
    await checkUp();
    const plain = await client.checkUp(forgetful);
    return {
      firstBytes: changed.bytes,
      bytes: again.bytes,
      found: summaryOf(changed.result),
      isSame: isDeepStrictEqual(changed.result, plain) && isDeepStrictEqual(again.result, plain),
      isStoredAgain: stored !== (await phone.store.load()),
    };
  };
  const vetoed = async (count: number) => {
    for (let made = 0; made < count; made++) {
      const { claimId } = await owner.claim(null);
      await client.veto(laptop, { claimId, backupId });
      skip(86_400_000);
    }
  };
  let claim!: Awaited<ReturnType<Owner['claim']>>;
  const paths = { recovery: { ...request.policy, delaySeconds: 2 * 86_400 }, inheritance: request.inheritance!.policy };
  const death = { identity: owner.identityOf() };
  return {
    enrolled: await step(async () => undefined),
    claimed: await step(async () => (claim = await owner.claim(null))),
    vetoed: await step(() => client.veto(laptop, { claimId: claim.claimId, backupId })),
    longHistory: await step(() => vetoed(4)),
    longerHistory: await step(() => vetoed(2)),
    longestHistory: await step(() => vetoed(3)),
    declaredDead: await step(() => federation.guardians[0]!.operate('POST', '/death-notices', death)),
    changedElsewhere: await step(() => client.changePolicy(laptop, { backupId, paths, plan: request.plan })),
    renewedElsewhere: await step(() => client.commitRenewal(laptop, { ...request, backupId })),
    deletedElsewhere: await step(() => client.deleteBackup(laptop, second.backupId)),
    enrolledElsewhere: await step(() => client.enrol(laptop, { ...request, memorable: memorableOf('new') })),
    takenOver: await step(async () => {
      const { device } = await owner.claim(null);
      skip(8 * 86_400_000);
      await settle();
      await client.recover(device, { memorable: request.memorable, backup: backupId });
    }),
  };
}
