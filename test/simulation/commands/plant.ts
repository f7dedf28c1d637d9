// A stranger with a modified client enrols under an owner's name. Nothing may change for her items (promises 1 and 7).
import {
  type ClientContext,
  enrol,
  nameExecutors,
  readState,
  TooFewGuardiansError,
  veto,
} from '@wardkeep/client/internal';
import { SecretBytes, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, parseEnvelopeOf, signStatement } from '@wardkeep/protocol/internal';
import * as fc from 'fast-check';
import { audit } from '../invariants/audit.js';
import type { Life } from '../life.js';
import { HOUR } from '../oracle/history.js';
import { claimedItems, identityOf, enrolledNameOf, type Owner } from '../people.js';
import type { Guardian } from '../world/guardian.js';
import { command } from './command.js';
import { onlineGuardiansFrom } from './decision.js';
import { beginReshare } from './reshare.js';

const targets = ({ isQuiet, federation, recentOwners }: Life): Owner[] =>
  isQuiet && federation.up.length === federation.size.n
    ? recentOwners.filter(({ plantings }) => plantings.length === 0)
    : [];

async function enrolAs(device: ClientContext, owner: Owner, delayDays: number) {
  const { named, told } = await nameExecutors(device, [{ identity: identityOf('Planter') }]);
  owner.plantings.push(Date.now());
  return enrol(device, {
    identity: enrolledNameOf(owner),
    memorable: 'the green door of a stranger',
    secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8('planted')) }],
    policy: { delaySeconds: delayDays * 86_400 },
    inheritance: {
      phrase: 'a grey cloud over a stranger',
      policy: { ...DEFAULT_INHERITANCE, executors: named, standIn: false },
    },
    plan: { ...EMPTY_PLAN, executors: told },
    minReceipts: 'fewest',
  });
}

/** The planted backup has a shorter or longer delay than hers, and its key vetoes the claims on her. */
export const plant = command({
  name: 'plant',
  weight: 2,
  args: fc.record({ delayDays: fc.constantFrom<number>(0, 25) }),
  targets,
  async run(life, owner, { delayDays }) {
    const device = await life.federation.connect(life.newDevice().context);
    const { backupId, manifestId } = await enrolAs(device, owner, delayDays);
    life.planted.push({ manifestId, at: Date.now(), isDamaged: false });
    for (const claim of life.openClaims)
      if (claim.owner === owner && claimedItems(claim).length > 0)
        await veto(device, { claimId: claim.claimId, backupId });
    await life.settle();
    await audit(life);
  },
});

/** Stages another, validly signed epoch part on one guardian, in which only that guardian's own digest is right. */
function withOddPart(device: ClientContext, { url }: Guardian, odd: number): ClientContext {
  const send: ClientContext['transport']['send'] = async (request) => {
    if (request.url !== `${url}/v1/enrolments/stage`) return device.transport.send(request);
    const staged = request.body as { epochPart: string };
    const { body } = parseEnvelopeOf(staged.epochPart, 'epoch-part');
    const recovery = body.paths.recovery!;
    const { digest } = recovery.shardDigests.find(({ index }) => index === odd)!;
    const shardDigests = recovery.shardDigests.map(({ index }) => ({ index, digest }));
    const key = signingKeyPairFromSeed((await readState(device)).owners[0]!.seed.reveal());
    const { text } = signStatement<'epoch-part'>(
      { ...body, paths: { ...body.paths, recovery: { ...recovery, shardDigests } } },
      key,
    );
    // In place, because the client checks the response's signature against this object.
    staged.epochPart = text;
    return device.transport.send(request);
  };
  return { ...device, transport: { send } };
}

/** Two backups, each with an odd epoch part on another guardian. They commit only where a receipt can be spared, and must not block a reshare. */
export const plantOddParts = command({
  name: 'plant-odd-parts',
  weight: 1,
  args: fc.record({ first: fc.nat(4) }),
  targets,
  async run(life, owner, { first }) {
    const { federation } = life;
    const indexes = await federation.readIndexes();
    for (const guardian of onlineGuardiansFrom(life, first).slice(0, 2)) {
      const device = withOddPart(life.newDevice().context, guardian, indexes.get(guardian.name)!);
      try {
        await enrolAs(await federation.connect(device), owner, 1);
        life.unevenVersions += 1;
      } catch (error) {
        if (!(error instanceof TooFewGuardiansError) || federation.size.n > federation.size.t + 1) throw error;
      }
    }
    await life.passUntil(Date.now() + HOUR);
    await beginReshare(life, 0, 'done');
  },
});
