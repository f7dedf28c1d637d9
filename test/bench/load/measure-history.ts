import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { type CheckUpResponse, type ClaimQueryResponse, PUBLIC_API } from '@wardkeep/protocol/internal';
import { median } from '../frame/median.js';
import { signerOf } from '../solo/synthetic-backup.js';
import { databaseOf } from '../throughput/databases.js';
import { openDriver } from '../throughput/floor/driver.js';
import { type Deployment, type DeploymentName, withDeployment } from './deployment.js';
import * as people from './people.js';
import { prepare, type Prepared, type Sender, withSender } from './sender.js';

const MONTH_MS = 31 * 86_400_000;
/** A node rereads its shifted clock at this interval. */
const CLOCK_READ_MS = 25;
/** In years. A backup may have eight live versions. */
const RETIRE_EVERY = 5;
const WARM_UP = 100;
/** Years of history of the two backups that are compared. */
export const YEARS = { short: 1, long: 10 } as const;
type Length = keyof typeof YEARS;

export interface HistoryPlan {
  readonly deployment: DeploymentName;
  readonly samples: number;
}

/** Median milliseconds of one request. */
export type HistoryResult = Readonly<Record<'check-up' | 'claim lookup', Readonly<Record<Length, number>>>>;

/** Compares two backups of one node. It moves this process's clock, so it needs a process of its own. */
export function measureHistory({ deployment: name, samples }: HistoryPlan): Promise<HistoryResult> {
  const measure = (deployment: Deployment) =>
    withSender(deployment.ports, async (sender) => {
      const owners = await liveHistories(deployment, sender);
      const listed = await sender.call<CheckUpResponse>(people.checkUpOf(deployment, owners.long));
      if (listed.claims.length < YEARS.long) throw new Error('check-up does not list the past claims');
      const checkUp = await compare(sender, samples, (length) => people.checkUpOf(deployment, owners[length]));
      const [short, long] = await people.openClaims(deployment, sender, [owners.short, owners.long]);
      const claimants = { short: short!, long: long! };
      const found = await sender.call<ClaimQueryResponse>(people.queryOf(deployment, claimants.short));
      if (found.backups.length !== 1) throw new Error('claim lookup does not find the backup');
      const lookup = await compare(sender, samples, (length) => people.queryOf(deployment, claimants[length]));
      return { 'check-up': checkUp, 'claim lookup': lookup };
    });
  return withDeployment(name, measure, { shiftsClock: true });
}

/**
 * Each year adds a version with its policy, twelve check-ins and one claim, which is in turn recovered or withdrawn.
 * Both backups end with a recovery.
 */
async function liveHistories(deployment: Deployment, sender: Sender): Promise<Record<Length, people.Owner>> {
  const realNow = Date.now.bind(Date);
  let shiftMs = 0;
  Date.now = () => realNow() + shiftMs;
  const owners = new Map<Length, people.Owner>();
  for (let yearsLeft: number = YEARS.long; yearsLeft > 0; yearsLeft--) {
    for (const length of ['short', 'long'] as const) {
      if (yearsLeft > YEARS[length]) continue;
      const owner = await people.makeOwner(deployment, owners.get(length));
      for (const request of await people.enrolmentOf(deployment, owner)) await sender.call(request);
      owners.set(length, owner);
      const [claimant] = await people.openClaims(deployment, sender, [owner]);
      for (const request of endingOf(deployment, claimant!, yearsLeft % 2 === 1)) await sender.call(request);
    }
    for (let month = 0; month < 12; month++) {
      deployment.node.shiftClock((shiftMs += MONTH_MS));
      await sleep(CLOCK_READ_MS);
      for (const owner of owners.values()) {
        const checkIn = people.ownerStatementOf(deployment, owner, 'check-in', { nonce: people.newNonce() });
        people.requireAccepted(await sender.call(checkIn));
      }
    }
    if (yearsLeft % RETIRE_EVERY === 1) await retireReplaced(deployment);
  }
  return { short: owners.get('short')!, long: owners.get('long')! };
}

/** A node retires replaced versions only after a transfer of records, which the simulated peers do not serve. */
async function retireReplaced({ node }: Deployment): Promise<void> {
  await node.stop();
  const driver = await openDriver(databaseOf(node));
  const isReplaced =
    'backup_version < (SELECT MAX(backup_version) FROM backups b WHERE b.backup_id = backups.backup_id)';
  await driver.transact([[`UPDATE backups SET status = 'superseded' WHERE ${isReplaced}`, []]]);
  await driver.close();
  await node.start();
  await node.untilReady();
}

function endingOf(deployment: Deployment, claimant: people.Claimant, isRecovered: boolean): Prepared[] {
  if (isRecovered) return people.recoveryRequests(people.recoveryOf(deployment, claimant));
  const { claim, session } = claimant.claim;
  const withdrawal = signerOf(deployment.config, session.signing, 'claimant')('withdraw', { claimId: claim.id });
  return [prepare(PUBLIC_API.carry.path, { statements: [withdrawal.text] })];
}

async function compare(
  sender: Sender,
  samples: number,
  requestOf: (length: Length) => Prepared,
): Promise<Record<Length, number>> {
  const times = { short: [] as number[], long: [] as number[] };
  for (let round = 0; round < WARM_UP + samples; round++) {
    for (const length of round % 2 === 0 ? (['short', 'long'] as const) : (['long', 'short'] as const)) {
      const request = requestOf(length);
      const start = performance.now();
      await sender.call(request);
      times[length].push(performance.now() - start);
    }
  }
  return { short: median(times.short.slice(WARM_UP)), long: median(times.long.slice(WARM_UP)) };
}
