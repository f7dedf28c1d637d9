/** The callers that a route can allow. The node's access guard enforces these rules. */

/** Roles of operators, weakest first. */
export const OPERATOR_ROLES = ['viewer', 'case-officer', 'admin'] as const;
export type OperatorRole = (typeof OPERATOR_ROLES)[number];

/**
 * The intended caller of a public route. All except `anyone` authenticate: with a signed statement in the body, which
 * the handler verifies, or through an authenticator that runs first (`by: 'header'`).
 */
type PublicCaller = 'anyone' | 'owner' | 'claimant' | 'invited' | 'peer';

/**
 * The listener that serves a route, and the callers that it allows. A role is the lowest one that is allowed. The
 * console can call every admin route, as an admin named `console`.
 */
export type AccessRule =
  | { readonly listener: 'every'; readonly who: 'anyone' }
  | { readonly listener: 'public'; readonly who: PublicCaller; readonly by?: 'header' }
  | { readonly listener: 'admin'; readonly role: OperatorRole | 'anyone' }
  | { readonly listener: 'console' };

/** Bearer tokens that are not logins: the setup code, and the token of a share file upload. */
export type TokenKind = 'setupCode' | 'upload';

export const EVERY_LISTENER: AccessRule = { listener: 'every', who: 'anyone' };

export const ANYONE: AccessRule = { listener: 'public', who: 'anyone' };
export const INVITED: AccessRule = { listener: 'public', who: 'invited' };
export const OWNER: AccessRule = { listener: 'public', who: 'owner' };
export const CLAIMANT: AccessRule = { listener: 'public', who: 'claimant' };
export const PEER: AccessRule = { listener: 'public', who: 'peer', by: 'header' };

export const NO_LOGIN: AccessRule = { listener: 'admin', role: 'anyone' };
export const VIEWER: AccessRule = { listener: 'admin', role: 'viewer' };
export const CASE_OFFICER: AccessRule = { listener: 'admin', role: 'case-officer' };
export const ADMIN: AccessRule = { listener: 'admin', role: 'admin' };
export const CONSOLE: AccessRule = { listener: 'console' };
