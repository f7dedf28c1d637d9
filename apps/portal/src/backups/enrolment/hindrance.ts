import type { EnrolmentOverview } from '@wardkeep/client/browser';

/** Why an unfinished backup cannot simply be finished, as a key of the `enrolment` messages. */
export function hindranceOf({ obstacle, isReshared, isCommitted }: EnrolmentOverview) {
  if (isReshared !== true) return obstacle;
  return isCommitted ? 'resharedSigned' : 'reshared';
}
