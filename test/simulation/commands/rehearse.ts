import { rehearse as sendRehearsal } from '@wardkeep/client/internal';
import fc from 'fast-check';
import { newestOf, type RealVersion } from '../people.js';
import { command } from './command.js';
import { activeItems } from './owner-key.js';

const wrongRehearsals = new WeakMap<RealVersion, number>();

/** The owner, or a thief, tests the memorable information. Promise 9: a version allows three wrong guesses, whatever happens between them. */
export const rehearse = command({
  name: 'rehearse',
  weight: 3,
  args: fc.record({ isRight: fc.boolean() }),
  targets: (life) => activeItems(life).filter(({ form }) => form !== 'will'),
  async run(life, item, { isRight }) {
    const version = newestOf(item);
    const before = wrongRehearsals.get(version) ?? 0;
    const after = before + Number(!isRight);
    const memorable = isRight ? version.phrases.recovery : 'a wrong guess';
    const { outcome, guessesLeft } = await life.onDevice(item.device, (device) =>
      sendRehearsal(device, { backupId: item.backupId!, memorable }),
    );
    const expected = before >= 3 ? 'used-up 0' : `${isRight ? 'right' : 'wrong'} ${3 - after}`;
    if (`${outcome} ${guessesLeft}` !== expected)
      life.fail('guesses', `rehearsing ${version.name} gave ${outcome} ${guessesLeft}, expected ${expected}`);
    wrongRehearsals.set(version, after);
    await life.settle();
  },
});
