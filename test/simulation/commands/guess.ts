import { ClientError, recover, WrongMemorableError } from '@wardkeep/client/internal';
import * as fc from 'fast-check';
import { checkReleases } from '../invariants/releases.js';
import type { Life } from '../life.js';
import { guessLimitOf, pathOf } from '../oracle/release.js';
import { type RealClaim, targetsOf, needsWords } from '../people.js';
import { command } from './command.js';

const findGuessable = (life: Life, claim: RealClaim) =>
  targetsOf(claim).find((version) => needsWords(claim, version) && life.expect(claim, version).verdict !== 'never');

/** A claimant tries wrong phrases. */
export const guess = command({
  name: 'guess',
  weight: 10,
  args: fc.record({ times: fc.constantFrom<number>(1, 1, 2, 4, 11) }),
  targets: (life) => life.openClaims.filter((claim) => findGuessable(life, claim) !== undefined),
  async run(life, claim, { times }) {
    const version = findGuessable(life, claim)!;
    const path = pathOf(claim, version.item);
    for (let time = 0; time < times; time++) {
      const input = { memorable: `a wrong guess at ${Date.now()}`, backup: version.manifestId };
      const outcome = await life
        .onDevice(claim.device, (device) => recover(device, input))
        .catch((error: unknown) => error);
      if (!(outcome instanceof Error)) life.fail('safety', `a wrong phrase opened ${version.name}`);
      else if (!(outcome instanceof ClientError)) throw outcome;
      if (!(outcome instanceof WrongMemorableError)) break;
      if (++version.wrongGuesses[path] > guessLimitOf(claim, version.item))
        life.fail('guesses', `guardians evaluated wrong guess ${version.wrongGuesses[path]} at ${version.name}`);
    }
    await life.settle();
    await checkReleases(life, claim);
  },
});
