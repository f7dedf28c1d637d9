/** The device state and its serialisation. */
import {
  envelopeTextField,
  epochField,
  federationIdField,
  membershipRecord,
  timestampField,
} from '@wardkeep/protocol/internal';
import { EARLY_FORMAT_GUIDE, isEarlyDeviceState } from '@wardkeep/protocol/internal/early-format';
import * as z from 'zod';
import { InputError } from '../errors.js';
import { claimState, joinState } from './claim-state.js';
import { backupState, enrolmentState, ownerState } from './enrolment-state.js';
import { secretField } from './secret-field.js';

/** Version of the stored format. Version 2 only adds optional members, so version 1 needs no conversion. */
const STATE_VERSION = 2;
/** `DeviceState.version`, which released programs compile against. It does not follow the stored format. */
const IN_MEMORY = 1;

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
  /** Enrolment token of the invite, if it had one. */
  token: secretField(16).nullable(),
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

/** Everything that a device stores. Secrets are `SecretBytes` in memory. */
const deviceState = z.strictObject({
  version: z.literal(IN_MEMORY),
  federations: z.array(federationState),
  owners: z.array(ownerState),
  backups: z.array(backupState),
  enrolments: z.array(enrolmentState),
  claims: z.array(claimState),
  /** Missing until the device joins a claim. */
  joins: z.array(joinState).optional(),
  /** Missing until the device requests a mail code. */
  mails: z.array(mailState).optional(),
});
export type DeviceState = z.output<typeof deviceState>;

/** The state of a new device. */
export const EMPTY_STATE: DeviceState = Object.freeze({
  version: IN_MEMORY,
  federations: [],
  owners: [],
  backups: [],
  enrolments: [],
  claims: [],
});

/**
 * Parses the output of `encodeDeviceState`.
 *
 * @throws InputError STATE_MALFORMED, STATE_EARLY_FORMAT; STATE_UNSUPPORTED if a later release wrote it
 */
export function parseDeviceState(text: string): DeviceState {
  let raw: unknown;
  try {
    raw = JSON.parse(text);
  } catch {
    // No cause: a SyntaxError quotes the text, which contains keys.
    throw new InputError('STATE_MALFORMED', 'device state is not json');
  }
  const version = z.looseObject({ version: z.int() }).safeParse(raw);
  if (version.success && version.data.version > STATE_VERSION) {
    throw new InputError('STATE_UNSUPPORTED', `device state must be of version ${String(STATE_VERSION)} at most`);
  }
  if (isEarlyDeviceState(raw)) {
    const todo = `ask the guardians for exports and open the backups by emergency recovery (${EARLY_FORMAT_GUIDE})`;
    throw new InputError('STATE_EARLY_FORMAT', `device state is in the early format: ${todo}`);
  }
  const parsed = deviceState.safeParse(
    version.data?.version === STATE_VERSION ? { ...version.data, version: IN_MEMORY } : raw,
  );
  if (!parsed.success) {
    const where = parsed.error.issues[0]?.path.map(String).join('.') ?? '';
    throw new InputError('STATE_MALFORMED', `device state is malformed at "${where}"`);
  }
  return parsed.data;
}

/** Serialises a state. The text contains private keys and belongs only in a `DeviceStore`. */
export function encodeDeviceState(state: DeviceState): string {
  return JSON.stringify({ ...deviceState.encode(state), version: lowestVersionOf(state) });
}

/** A state stays readable by earlier releases, as after a guardian's rollback, until it has a member that they reject. */
function lowestVersionOf({ backups, enrolments, claims }: DeviceState): number {
  const added = [
    ...backups.flatMap((each) => [each.contents, each.identity, each.newIdentity, each.formerContentKey]),
    ...enrolments.flatMap((each) => [each.contents, each.identity, each.isWaiting]),
    ...claims.flatMap(({ wills, takeOvers }) => [wills, ...takeOvers.map(({ contents }) => contents)]),
  ];
  return added.some((member) => member !== undefined) ? STATE_VERSION : 1;
}
