/** The code on a recovery kit, a letter or a member's slip: an invite with further fields, which `parseInvite` skips. */
import { concatBytes, decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import type { IdentityInput } from '../encryption/identity/normalize-identity.js';
import { identityInputOf, typedIdentity } from '../encryption/identity/typed-identity.js';
import { ProtocolError } from '../errors.js';
import { plainDate } from '../input/digits.js';
import { backupIdField, type BackupId } from '../statements/fields.js';
import { encodeInviteParts, inviteParts, parseInviteParts, readText, type TaggedPart } from './invite-code.js';
import type { Invite } from './invite.js';

/** What a printed code carries. Nothing in it is authenticated: the names only fill in forms. */
export interface PaperCode {
  readonly invite: Invite;
  /** Null for a plain invite, and for a paper whose version or kind this release does not know. */
  readonly kind: PaperKind | null;
  /** The owner's identity, as it was typed at enrolment. */
  readonly owner?: IdentityInput | undefined;
  /** The addressee of a letter. */
  readonly beneficiary?: Pick<IdentityInput, 'surname' | 'givenNames'> | undefined;
  /** On a slip: the member's phone number, as `+254712345678`. */
  readonly phone?: string | undefined;
  /** On a kit: the owner's backups that are locked by her name. Guardians match a claim to them by these ids. */
  readonly backupIds?: readonly BackupId[] | undefined;
}

/** A slip is an invite that admits only its `owner`. It alone has an enrolment token. */
type PaperKind = 'kit' | 'letter' | 'slip';

const VERSION = 1;
/** Holds the version and the kind, one byte each. */
const PAPER_TAG = 8;
const KINDS = Object.freeze({ kit: 1, letter: 2, slip: 3 });
const OWNER_TAGS = Object.freeze({ surname: 9, givenNames: 10, dateOfBirth: 11, cyrillicLanguage: 12 });
const BENEFICIARY_TAGS = Object.freeze({ surname: 13, givenNames: 14 });
const PHONE_TAGS = Object.freeze({ phone: 15 });
/** One field for each id. */
const BACKUP_ID_TAG = 16;
/** A longer text continues in further fields with the same tag. */
const FIELD_BYTES = 255;

const typedName = typedIdentity.pick({ surname: true, givenNames: true });

type Tags = Readonly<Record<string, number>>;
type Texts = Readonly<Record<string, string | undefined>>;

/**
 * Encodes the code of a kit, a letter or a slip. Every reader of invites accepts it, in this release and in earlier ones.
 *
 * @throws ProtocolError INVITE_MALFORMED for an enrolment token on a kit or a letter, or an invalid name or number
 * @throws ProtocolError as `encodeInvite`
 */
export function encodePaperCode(paper: PaperCode & { readonly kind: PaperKind }): string {
  const { invite, kind, owner, beneficiary, phone, backupIds = [] } = paper;
  if (kind !== 'slip') requireNoToken(invite);
  return encodeInviteParts([
    ...inviteParts(invite),
    { tag: PAPER_TAG, value: Uint8Array.of(VERSION, KINDS[kind]) },
    ...(owner === undefined
      ? []
      : textParts(OWNER_TAGS, { ...parseOwner({ ...owner, dateOfBirth: plainDate(owner.dateOfBirth) }) })),
    ...(beneficiary === undefined ? [] : textParts(BENEFICIARY_TAGS, parseBeneficiary(beneficiary))),
    ...(phone === undefined ? [] : textParts(PHONE_TAGS, { phone: parsePhone(phone) })),
    ...backupIds.map((id) => ({ tag: BACKUP_ID_TAG, value: decodeBase64url(id) })),
  ]);
}

/**
 * Parses a scanned or pasted kit, letter, slip or plain invite, alone or in a link.
 *
 * @throws ProtocolError INVITE_MALFORMED for invalid paper fields. The message never quotes a name.
 * @throws ProtocolError as `parseInvite`
 */
export function parsePaperCode(text: string): PaperCode {
  const { invite, parts } = parseInviteParts(text);
  const kind = readKind(parts);
  if (kind === null) return { invite, kind };
  if (kind !== 'slip') requireNoToken(invite);
  const phone = readTexts(PHONE_TAGS, parts)?.phone;
  const backupIds = parts.filter(({ tag }) => tag === BACKUP_ID_TAG).map(({ value }) => parseBackupId(value));
  const owner = readTexts(OWNER_TAGS, parts);
  const beneficiary = readTexts(BENEFICIARY_TAGS, parts);
  return {
    invite,
    kind,
    ...(owner !== null && { owner: parseOwner(owner) }),
    ...(beneficiary !== null && { beneficiary: parseBeneficiary(beneficiary) }),
    ...(phone !== undefined && { phone: parsePhone(phone) }),
    ...(backupIds.length > 0 && { backupIds }),
  };
}

const malformed = (message: string): ProtocolError => new ProtocolError('INVITE_MALFORMED', `paper code ${message}`);

function requireNoToken({ enrolmentToken }: Invite): void {
  if (enrolmentToken !== undefined) throw malformed('must have no enrolment token');
}

function readKind(parts: readonly TaggedPart[]): PaperCode['kind'] {
  const [field, ...more] = parts.filter(({ tag }) => tag === PAPER_TAG);
  if (field === undefined) return null;
  if (more.length > 0 || field.value.length === 0) throw malformed('must have one version');
  if (field.value[0] !== VERSION) return null;
  if (field.value.length !== 2) throw malformed('must have a kind of one byte');
  return (['kit', 'letter', 'slip'] as const).find((kind) => KINDS[kind] === field.value[1]) ?? null;
}

function parseOwner(texts: unknown): IdentityInput {
  const { data } = typedIdentity.safeParse(texts);
  if (data === undefined) throw malformed('has an invalid name or date of birth for the owner');
  return identityInputOf(data);
}

function parseBeneficiary({ surname, givenNames }: Texts): NonNullable<PaperCode['beneficiary']> {
  const { data } = typedName.safeParse({ surname, givenNames });
  if (data === undefined) throw malformed('has an invalid name for the beneficiary');
  return data;
}

function parsePhone(text: string): string {
  if (!/^\+\d{4,17}$/.test(text)) throw malformed('has an invalid phone number');
  return text;
}

function parseBackupId(bytes: Uint8Array): BackupId {
  const { data } = backupIdField.safeParse(encodeBase64url(bytes));
  if (data === undefined) throw malformed('has an invalid backup id');
  return data;
}

function textParts(tags: Tags, texts: Texts): TaggedPart[] {
  return Object.entries(tags).flatMap(([name, tag]) => {
    const text = texts[name];
    if (text === undefined) return [];
    const bytes = utf8(text);
    // An empty text has one empty field, which distinguishes it from a missing one.
    return Array.from({ length: Math.max(1, Math.ceil(bytes.length / FIELD_BYTES)) }, (_, at) => ({
      tag,
      value: bytes.subarray(at * FIELD_BYTES, (at + 1) * FIELD_BYTES),
    }));
  });
}

/** Returns null if the code has none of the tags. */
function readTexts(tags: Tags, parts: readonly TaggedPart[]): Texts | null {
  const found = Object.entries(tags).flatMap(([name, tag]) => {
    const values = parts.filter((part) => part.tag === tag).map(({ value }) => value);
    return values.length === 0 ? [] : [[name, readText(concatBytes(...values))] as const];
  });
  return found.length === 0 ? null : Object.fromEntries(found);
}
