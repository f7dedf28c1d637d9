/** Takes one federation's part of the device state to another address, and erases it here (docs/adr/devices.md). */
import type { FederationId, IdentityInput } from '@wardkeep/protocol/internal';
import { changeState, getFederationState, readState, type ClientContext, type DeviceState } from '../core/index.js';
import { EMPTY_STATE } from '../core/state/device-state.js';
import { describeAct } from '../owner/acts/pending-acts.js';
import { storedVetoesOf } from '../owner/veto.js';
import { exportPart } from './export-state.js';
import { exportMoveOf } from './move.js';

/** Input to `exportFederation`. */
export interface LeaveInput {
  readonly federationId: FederationId;
  readonly passphrase: string;
  /** `file` is the text of `exportState`, and `move` that of `exportMove`. */
  readonly form: 'file' | 'move';
  /** Names that the caller keeps for items stored without one: a backup's by its id, an enrolment's by `ID/VERSION`. */
  readonly names?: Readonly<Record<string, IdentityInput>>;
}

/** Result of `exportFederation`. */
export interface FederationExport {
  readonly text: string;
  /** Public ids of what the text holds and guardians cannot give back, for `eraseExported`. */
  readonly holdings: readonly string[];
}

/**
 * Exports the keys, claims and pending acts that this device has with one federation. Other federations may have another home.
 *
 * @throws InputError NOT_JOINED; PASSPHRASE_MISSING if the passphrase is too short
 * @throws ProtocolError as `exportMove`
 */
export async function exportFederation(context: ClientContext, input: LeaveInput): Promise<FederationExport> {
  const { federationId, passphrase, form, names = {} } = input;
  const state = await readState(context);
  getFederationState(state, federationId);
  const part = withNames(
    selectFederations(state, (id) => id === federationId),
    names,
  );
  const text = await (form === 'file' ? exportPart : exportMoveOf)(context, part, passphrase);
  return { text, holdings: holdingsOf(part, federationId) };
}

/**
 * Erases one federation from this device, unless the device has gained a key or an act there since the export.
 *
 * @param exported - the `holdings` of the export that has arrived elsewhere
 * @returns false if nothing was erased, because that export lacks something
 */
export async function eraseExported(
  context: Pick<ClientContext, 'store'>,
  federationId: FederationId,
  exported: readonly string[],
): Promise<boolean> {
  const { federations } = await changeState(context, (state) => {
    const part = selectFederations(state, (id) => id === federationId);
    if (holdingsOf(part, federationId).some((id) => !exported.includes(id))) return state;
    const rest = selectFederations(state, (id) => id !== federationId);
    return rest.federations.length === 0 ? EMPTY_STATE : rest;
  });
  return federations.every((each) => each.federationId !== federationId);
}

/** Fields that belong to no federation, such as confirmed mail addresses, are kept. */
function selectFederations(state: DeviceState, isSelected: (id: FederationId) => boolean): DeviceState {
  const select = <Entry extends { readonly federationId: FederationId }>(entries: readonly Entry[]): Entry[] =>
    entries.filter(({ federationId }) => isSelected(federationId));
  const { pendingActs, exposures } = state;
  return {
    ...state,
    federations: select(state.federations),
    owners: select(state.owners),
    backups: select(state.backups),
    enrolments: select(state.enrolments),
    claims: select(state.claims),
    joins: select(state.joins),
    ...(pendingActs && { pendingActs: pendingActs.filter((act) => isSelected(describeAct(act).federationId)) }),
    ...(exposures && { exposures: select(exposures) }),
  };
}

const versionId = ({ backupId, backupVersion }: { backupId: string; backupVersion: number }): string =>
  `${backupId}/${String(backupVersion)}`;

function withNames(state: DeviceState, names: NonNullable<LeaveInput['names']>): DeviceState {
  const named = <Item extends { readonly identity?: unknown }>(item: Item, identity?: IdentityInput): Item =>
    item.identity === undefined && identity !== undefined ? { ...item, identity } : item;
  return {
    ...state,
    backups: state.backups.map((backup) => named(backup, names[backup.backupId])),
    enrolments: state.enrolments.map((enrolment) => named(enrolment, names[versionId(enrolment)])),
  };
}

/** What a check-up learns is not listed: the other address learns it too, and the old one goes on checking up meanwhile. */
function holdingsOf(part: DeviceState, federationId: FederationId): string[] {
  return [
    ...part.owners.map(({ key }) => key),
    ...[...part.backups, ...part.enrolments].map(versionId),
    ...part.claims.flatMap(({ claimId, attempts, takeOvers, evidenceLists, wills }) => [
      claimId,
      ...attempts.map(({ manifestId, attempt }) => `${claimId}/guess/${manifestId}/${String(attempt)}`),
      ...takeOvers.map(({ backupId }) => `${claimId}/take-over/${backupId}`),
      ...evidenceLists.map((_, at) => `${claimId}/evidence/${String(at)}`),
      ...(wills === undefined ? [] : [`${claimId}/wills`]),
    ]),
    ...part.joins.map(({ claimId }) => `${claimId}/join`),
    ...(part.pendingActs ?? []).map((act) => describeAct(act).actId),
    // Only a device can send a veto again after a fire.
    ...storedVetoesOf(part, federationId).map(({ id }) => id),
  ];
}
