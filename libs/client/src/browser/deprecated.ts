/** Exports of the early format (commit e0ae1f16). See docs/reference/deprecated.md. */
import * as errors from './errors.js';
import type * as api from './index.js';

/** @deprecated Use the type `BrowserErrorCode`. */
export const BROWSER_ERROR_CODES = errors.BROWSER_ERROR_CODES;
/** @deprecated Use `NonNullable<Parameters<Operations['importState']>[1]>`. */
export type ImportOptions = NonNullable<Parameters<api.Operations['importState']>[1]>;
/** @deprecated Use `Parameters<Operations['joinAndEnrol']>[0]`. */
export type JoinAndEnrolRequest = Parameters<api.Operations['joinAndEnrol']>[0];
/** @deprecated Use `ReturnType<typeof browserSupport>`. */
export type BrowserSupport = ReturnType<typeof api.browserSupport>;
/** @deprecated Use `FederationView['guardians'][number]`. */
export type GuardianView = api.FederationView['guardians'][number];
