import { claimStatus, finishRecovery, recover, restoreBackups, WrongMemorableError } from '@wardkeep/client/internal';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { command } from './command.js';
import { takeOver, unfinishedClaims, wantedBy } from './recover.js';

/** An owner types the text of her newest backup that is left, as in the apps. For scripts, which say how many it opens. */
export const restoreAll = command({
  name: 'restore-all',
  weight: 0,
  args: fc.record({ opens: fc.nat() }),
  targets: (life) => unfinishedClaims(life).filter(({ kind }) => kind === 'recovery'),
  async run(life, claim, { opens }) {
    const wanted = wantedBy(claim);
    const { phrases, item } = wanted.at(-1)!;
    const versionOf = (id: string | null) => wanted.find((each) => each.item.backupId === id)!;
    const open = async (backup: string) => {
      const [at, version] = [Date.now(), versionOf(backup)];
      const { verdict } = life.expect(claim, version);
      const recovered = await life.onDevice(claim.device, (device) =>
        recover(device, { backup, memorable: phrases.recovery }),
      );
      if (verdict === 'never' || fromUtf8(recovered.secrets[0]!.bytes.reveal()) !== version.secret)
        life.fail('safety', `${claim.name} got ${version.name} wrongly`);
      claim.releases.push({ at, item: version.item, version });
      life.record('recovered', version.name, claim.owner);
      await takeOver(life, claim, version, recovered);
      await life.settle();
      return recovered;
    };
    const status = () => life.onDevice(claim.device, (device) => claimStatus(device));
    const { opened, report, stopped } = await restoreBackups({ backup: item.backupId!, open, status });
    if (stopped?.error instanceof WrongMemorableError) versionOf(stopped.backupId).wrongGuesses.recovery += 1;
    else if (stopped !== null) throw stopped.error;
    if (opened.length !== opens) life.fail('liveness', `${claim.name} opened ${opened.length} backups`);
    const { items } = claim.owner;
    const held = items.filter(({ device }) => device === claim.device).length;
    const { restored, total, isLockedOut } = report!.progress!;
    if (restored !== held || total !== items.length || isLockedOut !== (held === items.length))
      life.fail('status', `${claim.name} holds ${held} items, but is told ${JSON.stringify(report!.progress)}`);
    for (const each of opened) await life.onDevice(claim.device, (device) => finishRecovery(device, each));
    await life.settle();
  },
});
