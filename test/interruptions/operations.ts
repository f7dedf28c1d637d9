import * as client from '@wardkeep/client/internal';
import type { Owner } from './owner.js';
import { DUE_DAYS, memorableOf, type Wish } from './wish.js';

/** An operation that is ready to run, or to run again. */
export interface Prepared {
  readonly device: client.ClientContext;
  run(): Promise<unknown>;
}

/** Says only what the operation is meant to change; the sweep finds its requests by running it. Null is no backup. */
export interface Operation {
  readonly before: Wish | null;
  readonly after: Wish | null;
  /** Days between preparing and running it, if it needs more than an owner's claim does. */
  readonly waitDays?: number;
  /** @param device - the owner's, on which `before` is enrolled */
  prepare(owner: Owner, device: client.ClientContext): Promise<Prepared>;
}

const OLD: Wish = { secret: 'old', heir: 'Eva' };

const enrolment = (before: Wish | null, after: Wish): Operation => ({
  before,
  after,
  async prepare(owner, device) {
    const request = await owner.requestFor(device, after);
    const { backupId } = owner;
    const run = () =>
      backupId === undefined
        ? client.enrol(device, { ...request })
        : client.commitRenewal(device, { ...request, backupId });
    return { device, run };
  },
});

const change = (after: Wish | null, prepare: Operation['prepare']): Operation => ({ before: OLD, after, prepare });

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  enrol: enrolment(null, { secret: 'new', heir: 'Eva' }),
  renew: enrolment(OLD, { secret: 'new', heir: 'Finn' }),
  'add-heirs': enrolment({ ...OLD, heir: null }, { secret: 'new', heir: 'Finn' }),
  'remove-heirs': enrolment(OLD, { secret: 'new', heir: null }),
  'change-policy': change({ ...OLD, heir: 'Finn' }, async (owner, device) => {
    const { policy, inheritance, plan } = await owner.requestFor(device, { ...OLD, heir: 'Finn' });
    const paths = { recovery: policy, inheritance: inheritance!.policy };
    return { device, run: () => client.changePolicy(device, { backupId: owner.backupId!, paths, plan }) };
  }),
  delete: change(null, async ({ backupId }, device) => ({ device, run: () => client.deleteBackup(device, backupId!) })),
  'check-in': change(OLD, async ({ backupId }, device) => ({ device, run: () => client.checkIn(device, backupId!) })),
  veto: change(OLD, async (owner, device) => {
    const { claimId } = await owner.claim(null);
    return { device, run: () => client.veto(device, { claimId, backupId: owner.backupId! }) };
  }),
  claim: change(OLD, async (owner) => {
    const device = await owner.connection.newDevice();
    return { device, run: () => client.openClaim(device, { identity: owner.identityOf(), contact: '' }) };
  }),
  withdraw: change(OLD, async (owner) => {
    const { device } = await owner.claim(null);
    return { device, run: () => client.withdrawClaim(device) };
  }),
  recover: change(OLD, async (owner) => {
    const { device } = await owner.claim(null);
    return { device, run: () => client.recover(device, { memorable: memorableOf('old') }) };
  }),
  inherit: {
    waitDays: DUE_DAYS.heir,
    ...change(OLD, async (owner) => {
      const { device } = await owner.claim('Eva');
      return { device, run: () => client.recover(device, {}) };
    }),
  },
};
