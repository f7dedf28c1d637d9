import { defineProblems } from '../../../platform/problem/index.js';

export const inviteProblem = defineProblems({
  /** The federation has no home for the app, so an invite would lead nowhere. */
  HOME_MISSING: 409,
  /** The invite is already revoked. */
  INVITE_CLOSED: 409,
  /** No invite has this id. */
  INVITE_NOT_FOUND: 404,
  /** The invite's storage quota is below the minimum. */
  INVITE_QUOTA_SMALL: 422,
});
