import { defineProblems } from '../../platform/problem/index.js';

export const authProblem = defineProblems({
  /** The change would leave no admin who can log in. Only the console may make it. */
  LAST_ADMIN: 409,
  /** Logins are throttled after wrong passwords, or too many are being checked. */
  LOGIN_LOCKED: 429,
  /** No such session. */
  LOGIN_NOT_FOUND: 404,
  /** The name or password is wrong. */
  LOGIN_REFUSED: 401,
  /** An operator with this name already exists. */
  OPERATOR_EXISTS: 409,
  /** No such operator, or the operator's role cannot handle cases. */
  OPERATOR_NOT_FOUND: 404,
  /** Operators cannot change their own role. */
  OPERATOR_OWN: 409,
  /** A password was enough to register this passkey, so it does not count where a password does not. */
  PASSKEY_BY_PASSWORD: 403,
  /** The passkey is already registered. */
  PASSKEY_EXISTS: 409,
  /** No such passkey. */
  PASSKEY_NOT_FOUND: 404,
  /** The passkey could not be verified. */
  PASSKEY_REFUSED: 403,
  /** The operator already has the maximum number of passkeys. */
  PASSKEYS_FULL: 409,
  /** The node already has an operator. */
  SETUP_DONE: 409,
  /** The setup code is valid, but the name is missing or is not that of an account for which it is valid. */
  SETUP_NAME_REFUSED: 422,
  /** The setup code is wrong, used or expired. */
  SETUP_REFUSED: 403,
  /** The password given for re-authentication is wrong. */
  STEP_UP_REFUSED: 403,
  /** The session is missing, unknown, expired or revoked. */
  UNAUTHENTICATED: 401,
});
