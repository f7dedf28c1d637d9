/** Judges one item from the guardians' reports and the device's own records. */
import { findOwnerMail, identityInputOf, parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import { findPart } from '../check-up/assess-backups.js';
import type { DeviceState, StoredBackup } from '../core/index.js';
import { findActs } from '../owner/acts/pending-acts.js';
import { findObstacle } from '../owner/enrolment/stored-enrolment.js';
import { standingOf } from '../owner/health/standing.js';
import { beneficiariesOf } from '../owner/life-events/beneficiary-effects.js';
import type { ItemNames } from '../owner/life-events/same-person.js';
import { openPolicy, readPendingBeneficiaries } from '../owner/read-policy.js';
import {
  findAgreedVersion,
  isAgreed,
  namesOf,
  saysReported,
  shareName,
  type KeyReport,
  type KeyReports,
  type ReportedVersion,
} from './key-reports.js';
import type { OwnItem, OwnItemStatus } from './own-item.js';

export interface AssessedItem {
  readonly item: OwnItem;
  /** The record to store if the owner confirms the item; present only if it is `offered`. */
  readonly offer?: StoredBackup;
}

type Known = Pick<StoredBackup, 'backupId' | 'manifest' | 'label' | 'identity' | 'bundlePlanKey' | 'formerContentKey'>;

const standingIn = ({ reports, federation }: KeyReports, backupId: BackupId) =>
  standingOf({ backupId, backupVersion: 1 }, reports, federation.config.size).status;

/** For an item or unfinished enrolment on this device. Null if the item is deleted or lost. */
export async function assessStored(key: KeyReports, state: DeviceState, stored: Known): Promise<AssessedItem | null> {
  const { backupId } = stored;
  const standing = standingIn(key, backupId);
  const isGone = standing === 'deleted' || standing === 'lost';
  const version = findAgreedVersion(key, backupId);
  const item = { ...(await describe(key, stored, version)), isOnDevice: true };
  if (standing === 'taken-over') return { item: { ...item, status: 'other-key' } };
  const pending = state.enrolments.find((each) => each.backupId === backupId);
  if (pending !== undefined && findObstacle(state, pending) !== 'outdated') {
    const present = isGone ? [] : item.beneficiaries;
    const planned = pending.policy === version?.policy && !isGone ? [] : await readPendingBeneficiaries(state, pending);
    return { item: { ...item, status: 'unfinished', beneficiaries: present && [...present, ...(planned ?? [])] } };
  }
  if (isGone) return null;
  if (isAgreed(key, (report) => saysReported(report, backupId))) return { item: { ...item, status: 'reported' } };
  // A pending change may yet name someone whom the guardians' policy does not.
  const policy = findActs(state, { type: 'policy', backupId }).at(-1)?.statement;
  const added = policy === undefined ? [] : beneficiariesOf(await openPolicy({ ...stored, policy }, key.owner));
  const { beneficiaries: named } = item;
  const beneficiaries = named && [
    ...new Map([...named, ...added].map((each) => [JSON.stringify(each), each])).values(),
  ];
  return { item: { ...item, beneficiaries, status: version === null ? 'unconfirmed' : 'held' } };
}

/** For an item that only guardians list. Null if it is deleted or lost, or if fewer than t may have invented it. */
export async function assessLacking(
  key: KeyReports,
  { backups }: DeviceState,
  backupId: BackupId,
): Promise<AssessedItem | null> {
  const standing = standingIn(key, backupId);
  if (standing !== 'kept' && standing !== 'unknown') return null;
  const version = findAgreedVersion(key, backupId);
  const shown =
    version ??
    [...key.reports.values()]
      .flatMap(({ versions }) => versions.get(backupId) ?? [])
      .find((each) => standing === 'kept' || isMadeByKey(key, each));
  if (shown === undefined) return null;
  const namesakes = backups.filter((stored) => shareName(key, stored.backupId, backupId) === true);
  const known = { backupId, label: '', manifest: shown.manifest.text, ...namesFrom(key, namesakes, backupId) };
  // The heirs of a spouse are not hers to see.
  const item = { ...(await describe(key, known, namesakes.length > 0 ? version : null)), isOnDevice: false };
  const status = version === null ? 'unconfirmed' : statusOfLacking(key, version, namesakes);
  if (status !== 'offered') return { item: { ...item, status } };
  const epochPart = findEpochPart(key, shown);
  if (epochPart === null) return { item: { ...item, status: 'unconfirmed' } };
  const { backupVersion, ownerKey } = shown.manifest.body.header;
  const signed = { federationId: item.federationId, backupVersion, ownerKey, epochPart, policy: shown.policy };
  return { item: { ...item, status }, offer: { ...known, ...signed, receipts: [], committedAt: item.madeAt } };
}

const isMadeByKey = ({ owner }: KeyReports, { manifest }: ReportedVersion): boolean =>
  manifest.body.header.ownerKey === owner.stored.key;

function statusOfLacking(key: KeyReports, version: ReportedVersion, namesakes: readonly StoredBackup[]): OwnItemStatus {
  const { backupId } = version.manifest.body.header;
  if (isAgreed(key, (report) => saysReported(report, backupId))) return 'reported';
  if (!isAgreed(key, (report) => namesOf(report, backupId).length > 0 && !saysReported(report, backupId)))
    return 'unconfirmed';
  if (namesakes.length === 0) return 'other-name';
  if (!isMadeByKey(key, version)) return 'other-key';
  return version.isCommitted ? 'offered' : 'unfinished';
}

/** A stored name is that of the stored version, so it says nothing if another device may have renamed that item since. */
function namesFrom(key: KeyReports, namesakes: readonly StoredBackup[], id: BackupId): ItemNames {
  const hasSameName = (report: KeyReport, { backupId, manifest }: StoredBackup): boolean =>
    namesOf(report, id).some(({ backupIds }) => backupIds.includes(id) && backupIds.includes(backupId)) &&
    (report.versions.get(backupId)?.manifest.text === manifest || namesOf(report, backupId).length === 1);
  return {
    identity: namesakes.find(
      (each) => each.identity !== undefined && isAgreed(key, (report) => hasSameName(report, each)),
    )?.identity,
    newIdentity: namesakes.find((each) => each.newIdentity !== undefined)?.newIdentity,
  };
}

/** An epoch part proves itself, so any guardian may supply it. */
function findEpochPart({ reports, federation }: KeyReports, { manifest }: ReportedVersion): string | null {
  const { membership } = federation;
  const texts = [...reports.values()].flatMap(({ response }) => response.statements);
  return (
    texts.find(
      (text) => text.includes(manifest.id) && findPart(text, manifest, membership)?.configId === membership.current.id,
    ) ?? null
  );
}

/** The conditions come only from guardians, because the stored ones may be out of date. */
async function describe(
  { federation, owner }: KeyReports,
  known: Known,
  version: ReportedVersion | null,
): Promise<Omit<OwnItem, 'status' | 'isOnDevice'>> {
  const { header, issuedAt } = (version?.manifest ?? parseEnvelopeOf(known.manifest, 'manifest')).body;
  const policy = version && (await openPolicy({ ...known, policy: version.policy }, owner));
  const people = policy && beneficiariesOf(policy);
  return {
    federationId: federation.federationId,
    backupId: known.backupId,
    label: known.label,
    identity: known.identity ? identityInputOf(known.identity) : null,
    madeAt: issuedAt,
    isWill: header.paths.recovery === undefined,
    hasHeirs: header.paths.inheritance !== undefined,
    beneficiaries: people?.length === (policy?.paths.inheritance?.executors.length ?? 0) ? people : null,
    mail: policy?.plan ? findOwnerMail(policy.plan) : null,
  };
}
