import { audit } from '../invariants/audit.js';
import { readHoldings } from '../invariants/holdings.js';
import { command, NO_ARGS } from './command.js';

/** An operator saves a share file. It is good until the next reshare. */
export const saveShareFile = command({
  name: 'save-share-file',
  weight: 5,
  args: NO_ARGS,
  targets: ({ federation }) => federation.up.filter(({ shareFile }) => shareFile === null),
  run: (_, guardian) => guardian.saveShareFile(),
});

/** A machine dies, and its operator restores an old share file on a new one. */
export const restore = command({
  name: 'restore',
  weight: 4,
  args: NO_ARGS,
  targets(life) {
    const { guardians, up, size } = life.federation;
    const isAcknowledged = (others: number): boolean => others >= Math.min(size.q, size.n - 1);
    return guardians.filter(
      (each) =>
        (life.reshare === null || life.reshare.canBeCalledOff) &&
        each.shareFile !== null &&
        isAcknowledged(up.filter((other) => other !== each).length) &&
        life.tolerates(each),
    );
  },
  async run(life, guardian) {
    const { federation } = life;
    // The file has no keys of the next epoch, so a reshare that is under way has to be proposed anew.
    await life.reshare?.callOff();
    guardian.downSince = null;
    await guardian.restore();
    for (const each of life.planted) each.isDamaged ||= each.at >= guardian.shareFile!.at;
    // Tolerance: a bounce is local, so it is lost unless the share file has it (docs/protocol/inheritance.md).
    for (const claim of life.owners.flatMap(({ claims }) => claims))
      claim.bounces = claim.bounces.filter(
        (each) => each.guardian !== guardian.name || each.at < guardian.shareFile!.at,
      );
    const holdingOf = await readHoldings(life, guardian);
    for (const version of life.versions)
      if (holdingOf(version) !== 'intact' && !version.isErased) version.damagedOn.set(guardian, Date.now());
    await federation.untilReady(guardian);
    await life.finishReshare();
    await federation.untilCaughtUp(guardian);
    await audit(life);
  },
});
