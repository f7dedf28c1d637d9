/** The device state and its serialisation. */
import {
  envelopeTextField,
  epochField,
  federationIdField,
  membershipRecord,
  signingKeyField,
  statementIdField,
  timestampField,
  typedIdentity,
} from '@wardkeep/protocol/internal';
import { EARLY_FORMAT_GUIDE, isEarlyDeviceState } from '@wardkeep/protocol/internal/early-format';
import * as z from 'zod';
import { InputError } from '../errors.js';
import { actState } from './act-state.js';
import { exposureState } from './answers-state.js';
import { claimState, joinState } from './claim-state.js';
import { backupState, enrolmentState, ownerState } from './enrolment-state.js';
import { migrateToVersion3 } from './migrate-to-version-3.js';
import { migrateToVersion4 } from './migrate-to-version-4.js';
import { migrateToVersion5 } from './migrate-to-version-5.js';
import { parseStored } from './parse-stored.js';
import { secretField } from './secret-field.js';

/** Version of the stored format. A reader refuses a higher one, so it never overwrites what it does not understand. */
const STATE_VERSION = 8;

const federationState = z.strictObject({
  federationId: federationIdField,
  /** Configs, certificates, instances and terms. Verified when stored and again when read. */
  membership: membershipRecord,
  /** A second valid membership that conflicts with the first. Its presence blocks all use of the federation. */
  split: membershipRecord.optional(),
  /** The newest URL announcement of each guardian, including those that left in the last epoch transition. */
  announcements: z.array(envelopeTextField),
  /** Never accept a config below this epoch. */
  highestEpoch: epochField,
  joinedAt: timestampField,
  /** The last time that q guardians confirmed the config as current. */
  checkedAt: timestampField,
  /** Known wind-down declarations. */
  windingDown: z.array(envelopeTextField).optional(),
  /** The votes that show the app's home. */
  home: z.array(envelopeTextField).optional(),
  /** The addresses of earlier homes that q guardians had signed, under which a browser may keep its keys. */
  formerHomes: z.array(z.string()).optional(),
  /** The home that her kit and her letters named when this device last printed them. */
  printedHomes: z.strictObject({ kit: z.string().optional(), letters: z.string().optional() }).optional(),
  /** The change of guardians that a check-up has found, until the owner has seen it. */
  moved: z
    .strictObject({ from: epochField, to: epochField, left: z.array(z.int()), joined: z.array(z.int()) })
    .optional(),
  /** Enrolment token of the invite, if it had one. */
  token: secretField(16).nullable(),
  /** The member whom that invite names, if it was a slip. */
  slipOwner: typedIdentity.optional(),
});
export type FederationState = z.output<typeof federationState>;

/** A warning address and its confirmation. */
const mailState = z.strictObject({
  address: z.string().max(254),
  /** The last code sent, until it is confirmed. */
  code: z.string().nullable(),
  /** Null until the owner confirms a code. */
  confirmedAt: timestampField.nullable(),
});

const lastCheckUpState = z.strictObject({
  ownerKey: signingKeyField,
  parts: z.array(z.strictObject({ part: z.unknown(), from: z.array(z.int()) })),
});

/** Everything that a device stores. Secrets are `SecretBytes` in memory. */
const deviceState = z.strictObject({
  federations: z.array(federationState),
  owners: z.array(ownerState),
  backups: z.array(backupState),
  enrolments: z.array(enrolmentState),
  claims: z.array(claimState),
  joins: z.array(joinState),
  mails: z.array(mailState),
  /** The signed acts that are neither done nor proven not done, oldest first. */
  pendingActs: z.array(actState).optional(),
  /** Recoveries that are hers although `claims` lacks them: another device's, or dropped from this one. */
  ownClaims: z.array(statementIdField).optional(),
  exposures: z.array(exposureState).optional(),
  /** The owner keys that an import has put beside this device's own. New items take neither them nor their items' settings. */
  sideKeys: z.array(signingKeyField).optional(),
  /** The ids of dropped claims, and of the manifests of dropped enrolments, so that an older key file does not bring them back. */
  dropped: z.array(statementIdField).optional(),
  /** For each owner key, the parts of guardians' last responses, with the indexes of their senders. They only save bytes. */
  lastCheckUps: z.array(lastCheckUpState).optional(),
});
export type DeviceState = z.output<typeof deviceState>;

/** The state of a new device. */
export const EMPTY_STATE: DeviceState = Object.freeze({
  federations: [],
  owners: [],
  backups: [],
  enrolments: [],
  claims: [],
  joins: [],
  mails: [],
});

const versionedState = z.looseObject({ version: z.int().min(1) });

/**
 * Parses a stored state of any version. An older one is migrated in memory, and stays as it is in the store until the next change.
 *
 * @throws InputError STATE_MALFORMED, STATE_EARLY_FORMAT; STATE_UNSUPPORTED if its version is too high
 */
export async function parseDeviceState(text: string): Promise<DeviceState> {
  let raw: unknown;
  try {
    raw = JSON.parse(text);
  } catch {
    // No cause: a SyntaxError quotes the text, which contains keys.
    throw new InputError('STATE_MALFORMED', 'device state is not json');
  }
  const { version, ...members } = parseStored(versionedState, raw);
  if (version > STATE_VERSION) {
    throw new InputError('STATE_UNSUPPORTED', `device state must be of version ${String(STATE_VERSION)} at most`);
  }
  if (isEarlyDeviceState(raw)) {
    const todo = `ask the guardians for exports and open the backups by emergency recovery (${EARLY_FORMAT_GUIDE})`;
    throw new InputError('STATE_EARLY_FORMAT', `device state is in the early format: ${todo}`);
  }
  // Versions 6 to 8 only added optional members.
  if (version >= 5) return parseStored(deviceState, members);
  const fourth =
    version === 4 ? members : migrateToVersion4(version === 3 ? members : await migrateToVersion3(members));
  return parseStored(deviceState, migrateToVersion5(fourth));
}

/** Serialises a state for its own `DeviceStore`. The last check-up of a key goes with that key. */
export function encodeStoredState(state: DeviceState): string {
  const kept = state.lastCheckUps?.filter(
    ({ ownerKey, parts }) => parts.length > 0 && state.owners.some(({ key }) => key === ownerKey),
  );
  const lastCheckUps = kept?.length === 0 ? undefined : kept;
  return JSON.stringify({ version: STATE_VERSION, ...deviceState.encode({ ...state, lastCheckUps }) });
}

/** Serialises a state without its last check-ups, as an export has it. The text contains private keys. */
export const encodeDeviceState = (state: DeviceState): string => encodeStoredState({ ...state, lastCheckUps: [] });
