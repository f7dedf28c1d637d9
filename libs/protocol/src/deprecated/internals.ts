/** Functions and constants that became internal. They read and write today's format. */
import * as bundle from '../encryption/bundle.js';
import * as header from '../encryption/header.js';
import * as pathEntries from '../statements/fields.js';
import * as canonicalIdentity from '../encryption/identity/canonical-identity.js';
import * as dateOfBirth from '../encryption/identity/date-of-birth.js';
import * as lookupId from '../encryption/identity/lookup-id.js';
import * as mrzName from '../encryption/identity/mrz-name.js';
import * as nameWords from '../encryption/identity/name-words.js';
import * as invite from '../invite/invite-use.js';
import * as stretch from '../encryption/stretch.js';
import * as assessMemorable from '../encryption/memorable/assess-memorable.js';
import * as normalizeMemorable from '../encryption/memorable/normalize-memorable.js';

/** @deprecated Use `normalizeIdentity` and `lookupId`. */
export const CANONICAL_IDENTITY_MAXIMUM = canonicalIdentity.CANONICAL_IDENTITY_MAXIMUM;
/** @deprecated Use `normalizeIdentity` and `lookupId`. */
export const encodeCanonicalIdentity = canonicalIdentity.encodeCanonicalIdentity;
/** @deprecated Use `normalizeIdentity` and `lookupId`. */
export const readCanonicalIdentity = canonicalIdentity.readCanonicalIdentity;
/** @deprecated Use `normalizeIdentity`. */
export const parseCanonicalIdentity = canonicalIdentity.parseCanonicalIdentity;
/** @deprecated Use `normalizeIdentity`. */
export const parseDateOfBirth = dateOfBirth.parseDateOfBirth;
/** @deprecated Use `lookupId`. */
export const LOOKUP_KDF = lookupId.LOOKUP_KDF;
/** @deprecated Use `normalizeIdentity`. */
export const MRZ_NAME_PLACES = mrzName.MRZ_NAME_PLACES;
/** @deprecated Use `normalizeIdentity`, which enforces it. */
export const NAME_FIELD_MAXIMUM = nameWords.NAME_FIELD_MAXIMUM;
/** @deprecated Use the `level` of `assessMemorable`. */
export const MEMORABLE_LEVEL_BITS = assessMemorable.MEMORABLE_LEVEL_BITS;
/** @deprecated Use `normalizeMemorable`, which enforces it. */
export const MEMORABLE_MAXIMUM_BYTES = normalizeMemorable.MEMORABLE_MAXIMUM_BYTES;
/** @deprecated Use `sealBackup`, which calls it. */
export const requireDistinctMemorables = normalizeMemorable.requireDistinctMemorables;
/** @deprecated Use `stageHead.shape.invite`. */
export const inviteUse = invite.inviteUse;
/** @deprecated Use `verifyManifest`, which calls it. */
export const requireSoundKdf = stretch.requireKdfInBounds;
/** @deprecated Use `sealBackup`. */
export const encodeBundle = bundle.encodeBundle;
/** @deprecated Use `openBackup`. */
export const parseBundle = bundle.parseBundle;
/** @deprecated Use `sealBackup` and `openBackup`. */
export const encryptedKeyAad = header.encryptedKeyAad;
/** @deprecated Use `verifyManifestMac`. */
export const manifestMac = header.manifestMac;
/** @deprecated Use `sealBackup` and `openBackup`. */
export const payloadAad = header.payloadAad;
/** @deprecated Compare the paths of `pathEntries`. */
export const samePaths = pathEntries.samePaths;
/** @deprecated Use `normalizeIdentity`, which enforces it. */
export const EARLIEST_BIRTH = '1850-01-01';
/** @deprecated Use `encodeInvite` and `parseInvite`. */
export const INVITE_PREFIX = 'wk';
/** @deprecated Read `normalization` in the header of a path. */
export const MEMORABLE_VERSION = 2;
