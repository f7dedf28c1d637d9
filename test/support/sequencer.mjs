import { statSync } from 'node:fs';

/** Short files that take minutes. Started last, one of them would keep a run waiting with an idle core. */
const SLOW =
  /\/(dev|fire|attempts|git-install|fresh-clone|upgrade|released|packages|demo|models|hostile|\w+-reshare|(heirs-)?restarts|many-epochs|reshare)\.\w+\.spec/;

const SLOWEST = /\/(\w+-lives|every-operation|renew-and-delete|long-histories)\./;

const weightOf = ({ path }) => statSync(path).size + (SLOWEST.test(path) ? 2e6 : SLOW.test(path) ? 1e6 : 0);

/** Orders test files: the known slow ones first, then by size. */
export default class SlowFirst {
  sort(tests) {
    return tests.toSorted((a, b) => weightOf(b) - weightOf(a));
  }

  /** Jest calls this to save timings, which a fresh clone would not have. */
  cacheResults() {}
}
