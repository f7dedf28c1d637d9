/** Exports of the early format. See docs/reference/deprecated.md. */
import * as errors from './errors.js';
import type { Operations } from './operations.js';
import type { browserSupport } from './support.js';
import type { FederationView } from '../device/federation-view.js';

/** @deprecated Use the type `BrowserErrorCode`. */
export const BROWSER_ERROR_CODES = errors.BROWSER_ERROR_CODES;
/** @deprecated Use `NonNullable<Parameters<Operations['importState']>[1]>`. */
export type ImportOptions = NonNullable<Parameters<Operations['importState']>[1]>;
/** @deprecated Use `Parameters<Operations['joinAndEnrol']>[0]`. */
export type JoinAndEnrolRequest = Parameters<Operations['joinAndEnrol']>[0];
/** @deprecated Use `ReturnType<typeof browserSupport>`. */
export type BrowserSupport = ReturnType<typeof browserSupport>;
/** @deprecated Use `FederationView['guardians'][number]`. */
export type GuardianView = FederationView['guardians'][number];
