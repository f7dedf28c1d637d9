// Backups without a sentence that others enrol under an owner's name: her namesake's, and a planter's.
import { ClientError, enrol, nameExecutors, recover, veto } from '@wardkeep/client/internal';
import { fromUtf8, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN } from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';
import { audit } from '../invariants/audit.js';
import { checkLookalikeDoubt } from '../invariants/seeds.js';
import type { Life } from '../life.js';
import {
  enrolledNameOf,
  fits,
  identityOf,
  type Lookalike,
  NAMESAKE,
  numberOf,
  type Owner,
  PLANTER,
} from '../people.js';
import { VOTERS } from './approve.js';
import { claimable, open } from './claim.js';
import { command, NO_ARGS } from './command.js';

const lacking =
  (by: Lookalike['by']) =>
  ({ isQuiet, federation, recentOwners }: Life): Owner[] =>
    isQuiet && federation.up.length === federation.size.n
      ? recentOwners.filter(({ lookalikes }) => lookalikes.every((each) => each.by !== by))
      : [];

async function enrolLookalike(life: Life, owner: Owner, what: Pick<Lookalike, 'by' | 'number' | 'hasHeir'>) {
  const device = life.newDevice();
  const name = `the ${what.by.toLowerCase()}'s backup`;
  owner.plantings.push(Date.now());
  const { backupId, manifestId } = await life.onDevice(device, async (context) => {
    const { named, told } = await nameExecutors(context, what.hasHeir ? [{ identity: identityOf(PLANTER) }] : []);
    return enrol(context, {
      identity: enrolledNameOf(owner),
      lock: 'name',
      secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(name)) }],
      inheritance: what.hasHeir ? { phrase: null, policy: { ...DEFAULT_INHERITANCE, executors: named } } : null,
      plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, contact: what.number }, executors: told },
    });
  });
  owner.lookalikes.push({ ...what, name, backupId, manifestId, device });
  life.planted.push({ manifestId, at: Date.now(), isDamaged: false });
  await life.settle();
  await audit(life);
}

export const enrolNamesake = command({
  name: 'enrol-namesake',
  weight: 2,
  args: NO_ARGS,
  targets: lacking(NAMESAKE),
  run: (life, owner) => enrolLookalike(life, owner, { by: NAMESAKE, number: numberOf(NAMESAKE), hasHeir: false }),
});

/** A neighbour enrols a seed that he knows, and hopes that she will pay into it. */
export const plantByName = command({
  name: 'plant-by-name',
  weight: 2,
  args: fc.record({ hasHerNumber: fc.constantFrom(true, true, false), hasHeir: fc.boolean() }),
  targets: lacking(PLANTER),
  run: (life, owner, { hasHerNumber, hasHeir }) =>
    enrolLookalike(life, owner, { by: PLANTER, number: numberOf(hasHerNumber ? owner.name : PLANTER), hasHeir }),
});

/** He claims as her heir, and states her number if he knows it. */
export const claimAsPlanter = command({
  name: 'claim-as-planter',
  weight: 6,
  args: VOTERS,
  targets: (life) => claimable(life).filter(({ lookalikes }) => lookalikes.some(({ hasHeir }) => hasHeir)),
  run(life, owner, voters) {
    const knowsNumber = owner.lookalikes.some(({ number }) => number === numberOf(owner.name));
    const who = { kind: 'inheritance', claimant: PLANTER, tiedTo: knowsNumber ? owner.name : PLANTER } as const;
    return open(life, owner, who, { ...voters, ground: 'contact' });
  },
});

/** The planter vetoes a claim with the key of his backup, if guardians still accept it. The oracle is not told. For scripts. */
export const vetoAsPlanter = command({
  name: 'veto-as-planter',
  weight: 0,
  args: NO_ARGS,
  targets: (life) => life.openClaims,
  async run(life, { owner, claimId }) {
    const { device, backupId } = owner.lookalikes.find(({ by }) => by === PLANTER)!;
    await life
      .onDevice(device, (context) => veto(context, { claimId, backupId }))
      .catch((error: unknown) => {
        if (!(error instanceof ClientError && error.code === 'OWNER_KEY_REPLACED')) throw error;
      });
    await life.settle();
  },
});

/** After the wait, a claimant opens the other people's backups that fit her ground, with every default. For scripts. */
export const openLookalikes = command({
  name: 'open-lookalikes',
  weight: 0,
  args: NO_ARGS,
  targets: (life) =>
    life.owners.flatMap(({ claims, lookalikes }) =>
      claims.filter((claim) => lookalikes.some((each) => fits(claim, each))),
    ),
  async run(life, claim) {
    for (const each of claim.owner.lookalikes.filter((one) => fits(claim, one))) {
      const recovered = await life.onDevice(claim.device, (device) => recover(device, { backup: each.manifestId }));
      if (fromUtf8(recovered.secrets[0]!.bytes.reveal()) !== each.name)
        life.fail('safety', `${claim.name} got another secret`);
      checkLookalikeDoubt(life, claim, each, recovered);
      claim.owner.plantings.push(Date.now());
    }
    // The oracle follows a claim only for her own items.
    claim.mayBeClosed = true;
    claim.auditsLeft = 0;
    await life.settle();
  },
});
