/** Admin API schemas for operator accounts and authentication. */
import * as z from 'zod';
import {
  OPERATOR_ROLES,
  base64urlUpTo,
  mailAddressField,
  newPassphraseField,
  type ReadonlyView,
  timestampField,
} from '@wardkeep/protocol/internal';

const role = z.enum(OPERATOR_ROLES);

/** An operator's name, converted to lower case. `console` is reserved for the local console. */
export const operatorName = z
  .string()
  .trim()
  .toLowerCase()
  .regex(/^[a-z][a-z0-9._-]{0,31}$/, 'must be 1 to 32 of a-z, 0-9, dot, dash and underscore, beginning with a letter')
  .refine((name) => name !== 'console', 'must not be console');

/** The minimum length resists the guesses that the lockout allows. Composition rules would not help. */
const operatorPassword = newPassphraseField(12, 1024);

const typedName = z.string().max(64).trim().toLowerCase();
const typedPassword = z.string().max(1024);
const typedCode = z.string().max(256);

/** POST /admin/v1/login. With `cookie` the token is set as a cookie that scripts of the page cannot read. */
export const loginRequest = z.strictObject({
  name: typedName,
  password: typedPassword,
  cookie: z.boolean().default(false),
});
export type LoginRequest = z.infer<typeof loginRequest>;
export const loginResponse = z.object({
  /** Bearer token; absent where a cookie carries it. */
  token: z.string().optional(),
  loginId: z.uuid(),
  name: operatorName,
  role,
  expiresAt: timestampField,
});
export type LoginResponse = ReadonlyView<z.infer<typeof loginResponse>>;

/** GET /admin/v1/me */
export const meResponse = z.object({
  name: z.string(),
  role,
  via: z.enum(['admin', 'console']),
  /** This login; absent at the console. */
  loginId: z.uuid().optional(),
  /** Time until which votes, unlocks and overrides need no step-up; 0 before the first, absent for bearer tokens. */
  steppedUpUntil: timestampField.optional(),
  /** Address that is notified when a case needs this guardian's vote. */
  mail: z.string().nullable(),
  passkeys: z.int().min(0),
  /** Present if no password is accepted: the account has none, or this is the internet listener. */
  passkeyOnly: z.boolean().optional(),
});
export type MeResponse = ReadonlyView<z.infer<typeof meResponse>>;

/** PUT /admin/v1/me/mail */
export const ownMailRequest = z.strictObject({ address: mailAddressField.nullable() });
export type OwnMailRequest = z.infer<typeof ownMailRequest>;

/** PUT /admin/v1/me/password. The current password reauthenticates the operator, as in a step-up. */
export const ownPasswordRequest = z.strictObject({ current: typedPassword, password: operatorPassword });
export type OwnPasswordRequest = z.infer<typeof ownPasswordRequest>;

/** GET /admin/v1/logins: the operator's own logins, or all of them for an admin. */
export const loginsResponse = z.object({
  logins: z.array(
    z.object({
      loginId: z.uuid(),
      operator: z.string(),
      createdAt: timestampField,
      lastUsedAt: timestampField,
      expiresAt: timestampField,
    }),
  ),
});
export type LoginsResponse = ReadonlyView<z.infer<typeof loginsResponse>>;
export const loginIdParam = z.uuid();

/** POST /admin/v1/operators, at the console only. */
export const newOperator = z.strictObject({ name: operatorName, role, password: operatorPassword });
export type NewOperator = z.infer<typeof newOperator>;
/** POST /admin/v1/operators/:name/reset, at the console only. */
export const operatorReset = z.strictObject({ password: operatorPassword, role: role.optional() });
export type OperatorReset = z.infer<typeof operatorReset>;

/** POST /admin/v1/operators/:name/role */
export const operatorRoleRequest = z.strictObject({ role });
export type OperatorRoleRequest = z.infer<typeof operatorRoleRequest>;

/** An account as other operators see it. */
const operatorView = z.object({
  name: z.string(),
  role,
  createdAt: timestampField,
  disabledAt: timestampField.nullable(),
  lockedUntil: timestampField.nullable(),
  passkeys: z.int().min(0),
  hasMail: z.boolean(),
});
export type OperatorView = ReadonlyView<z.infer<typeof operatorView>>;
/** GET /admin/v1/operators */
export const operatorsResponse = z.object({ operators: z.array(operatorView) });

/** GET /admin/v1/officers: names of the operators who may decide cases. */
export const officersResponse = z.object({ officers: z.array(z.string()) });
/** PUT /admin/v1/cases/:claimId/assignee: assigns a case; null unassigns it. */
export const assigneeRequest = z.strictObject({ operator: operatorName.nullable() });
export type AssigneeRequest = z.infer<typeof assigneeRequest>;

/** GET /admin/v1/audit */
export const auditQuery = z.strictObject({
  after: z.coerce.number().int().nonnegative().default(0),
  limit: z.coerce.number().int().min(1).max(500).default(100),
  /** Selects the last entries instead of the first. The order stays oldest first. */
  newest: z.literal('true').optional(),
});
export type AuditQuery = z.infer<typeof auditQuery>;
export const auditResponse = z.object({
  entries: z.array(
    z.object({
      id: z.int(),
      at: timestampField,
      who: z.string(),
      via: z.enum(['admin', 'console']),
      action: z.string(),
      subject: z.string(),
    }),
  ),
});

/** GET /admin/v1/setup; needs no login. */
export const setupResponse = z.object({
  /** Whether the node has no operator yet, or a restore has disabled its admins. */
  needsOperator: z.boolean(),
  /** Present if a restore with a rescue sheet is the reason for `needsOperator`. */
  isRestored: z.boolean().optional(),
  /** Whether the node accepts an uploaded share file: it has no operator and no federation. */
  canRestore: z.boolean(),
  /** Present if such a node is being called as a guardian, so that its disk may be missing. Anyone can cause this. */
  isCalledAsGuardian: z.boolean().optional(),
  /** Present on the internet listener, which accepts no passwords. */
  passkeyOnly: z.boolean().optional(),
  nodeName: z.string(),
  softwareVersion: z.string(),
});
export type SetupResponse = ReadonlyView<z.infer<typeof setupResponse>>;
/** POST /admin/v1/setup: creates the first admin, authorised by the code from the node's console. */
export const setupRequest = z.strictObject({
  code: typedCode,
  name: operatorName,
  password: operatorPassword,
});
export type SetupRequest = z.infer<typeof setupRequest>;
export const setupCompletedResponse = z.object({ name: operatorName, role: z.literal('admin') });
/** POST /admin/v1/setup/code, at the console only: creates a code, and revokes the previous one for that `operator`. */
export const setupCodeQuery = z
  .strictObject({
    /** The only account for which the code registers a passkey. Without it, the code's holder chooses. */
    operator: operatorName.optional(),
    /** Creates that account, without a password. */
    role: role.optional(),
  })
  .refine((query) => query.role === undefined || query.operator !== undefined, {
    path: ['operator'],
    error: 'is required with a role',
  });
export type SetupCodeQuery = z.infer<typeof setupCodeQuery>;
export const setupCodeResponse = z.object({
  code: z.string(),
  expiresAt: timestampField.optional(),
  /** The admin app's external URL, if it has one. */
  url: z.string().optional(),
});

/** An authenticator's response (WebAuthn Level 3 JSON), which the node verifies. */
const webauthnResponse = z.looseObject({ id: z.string().max(1400), type: z.literal('public-key') });
/** Options to pass unchanged to the browser's authenticator (WebAuthn Level 3 JSON). */
export const webauthnOptions = z.object({
  challengeId: base64urlUpTo(32),
  options: z.looseObject({ challenge: z.string() }),
});
export type WebauthnOptions = ReadonlyView<z.infer<typeof webauthnOptions>>;
/** POST /admin/v1/passkeys: completes the registration started by POST /admin/v1/passkeys/options. */
export const passkeyRegistration = z.strictObject({
  challengeId: base64urlUpTo(32),
  label: z.string().trim().min(1).max(60),
  response: webauthnResponse,
});
export type PasskeyRegistration = z.infer<typeof passkeyRegistration>;
/** POST /admin/v1/setup/passkey/options. `name` defaults to the code's operator, or else to the only admin. */
export const passkeySetupOptions = z.strictObject({ code: typedCode, name: operatorName.optional() });
export type PasskeySetupOptions = z.infer<typeof passkeySetupOptions>;
/** POST /admin/v1/setup/passkey: uses up the code. The response is that of a cookie login. */
export const passkeySetup = passkeyRegistration.extend(passkeySetupOptions.shape);
export type PasskeySetup = z.infer<typeof passkeySetup>;
export const passkeyView = z.object({
  passkeyId: z.string(),
  label: z.string(),
  createdAt: timestampField,
  lastUsedAt: timestampField.nullable(),
});
export type PasskeyView = ReadonlyView<z.infer<typeof passkeyView>>;
/** GET /admin/v1/passkeys: the operator's own passkeys. */
export const passkeysResponse = z.object({ passkeys: z.array(passkeyView) });
export const passkeyIdParam = base64urlUpTo(1024);
/** POST /admin/v1/login/passkey/options. Without a name, the authenticator offers its discoverable credentials. */
export const passkeyLoginOptions = z.strictObject({ name: typedName.optional() });
export type PasskeyLoginOptions = z.infer<typeof passkeyLoginOptions>;
/** POST /admin/v1/login/passkey. The response is that of a login. */
export const passkeyLogin = z.strictObject({
  challengeId: base64urlUpTo(32),
  response: webauthnResponse,
  cookie: z.boolean().default(false),
});
export type PasskeyLogin = z.infer<typeof passkeyLogin>;

/** A passkey's response to a challenge. */
export const passkeyProof = z.strictObject({ challengeId: base64urlUpTo(32), response: webauthnResponse });
export type PasskeyProof = z.infer<typeof passkeyProof>;

/** POST /admin/v1/step-up: reauthenticates by password, or by a passkey response to POST /admin/v1/step-up/options. */
export const stepUpRequest = z.union([z.strictObject({ password: typedPassword }), passkeyProof]);
export type StepUpRequest = z.infer<typeof stepUpRequest>;
export const stepUpResponse = z.object({ until: timestampField });
export type StepUpResponse = ReadonlyView<z.infer<typeof stepUpResponse>>;

/** GET /admin/v1/restore-review. `review` is null unless a restore with a rescue sheet waits for an admin. */
export const restoreReviewResponse = z.object({
  review: z
    .object({
      /** The accounts that the restore disabled. */
      accounts: z.array(z.object({ name: z.string(), role: z.enum(OPERATOR_ROLES) })),
      /** Whether the restore dropped a schedule for share files. */
      hadSchedule: z.boolean(),
    })
    .nullable(),
});
export type RestoreReviewResponse = z.infer<typeof restoreReviewResponse>;
/** POST /admin/v1/restore-review: enables these accounts with their former passwords and passkeys. The others stay disabled. */
export const restoreReviewRequest = z.strictObject({ enable: z.array(operatorName).max(1000) });
export type RestoreReviewRequest = z.infer<typeof restoreReviewRequest>;
