import { rehearse as sendRehearsal } from '@wardkeep/client/internal';
import * as fc from 'fast-check';
import type { Life } from '../life.js';
import { expectedRehearsal } from '../oracle/rehearsal.js';
import { mailPrefixOf, newestOf, type RealItem } from '../people.js';
import { command } from './command.js';
import { activeItems, actOf } from './owner-key.js';

const canRehearse = (life: Life, item: RealItem): boolean =>
  life.isQuiet &&
  item.form !== 'will' &&
  !newestOf(item).isByName &&
  life.holdersOf(newestOf(item)).length >= life.federation.size.q;

/** The owner, or a thief, tests the memorable information. */
export const rehearse = command({
  name: 'rehearse',
  weight: 4,
  args: fc.record({ isRight: fc.boolean(), times: fc.constantFrom<number>(1, 1, 2, 4) }),
  targets: (life) => activeItems(life).filter((item) => canRehearse(life, item)),
  async run(life, item, { isRight, times }) {
    const { name, phrases, rehearsals } = newestOf(item);
    const request = { backupId: item.backupId!, memorable: isRight ? phrases.recovery : 'a wrong guess' };
    for (let time = 0; time < (isRight ? 1 : times); time++) {
      const act = actOf(item);
      const { outcome, guessesLeft } = await life.onDevice(item.device, (device) => sendRehearsal(device, request));
      const expected = expectedRehearsal(rehearsals, isRight);
      if (`${outcome} ${guessesLeft}` !== expected)
        life.fail('guesses', `rehearsing ${name} gave ${outcome} ${guessesLeft}, expected ${expected}`);
      if (outcome === 'used-up') return;
      rehearsals.push(isRight);
      item.owner.checkIns.push(act);
      await life.settle();
    }
  },
});

/** One mail per rehearsal. For lives in which each item has had one address, once every guardian has had its turn. */
export async function checkRehearsalMail(life: Life): Promise<void> {
  await life.settle();
  const mail = life.federation.site.network.mail.filter(({ subject }) => subject.includes('was tested'));
  for (const item of life.items) {
    const sent = mail.filter(({ to }) => to.startsWith(mailPrefixOf(item))).length;
    const { length } = item.versions.flatMap(({ rehearsals }) => rehearsals);
    if (sent !== length) life.fail('mail', `${length} rehearsals of ${item.name} caused ${sent} mails`);
  }
}
