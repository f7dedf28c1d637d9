/** Keeps a renewed backup from bearing the name of a secret that it no longer holds. */
import type { DeviceState, StoredBackup } from '../../core/index.js';
import { distinctLabel } from '../secret-label.js';

type Labelled = readonly { readonly label: string }[];

/** The number that `distinctLabel` puts before the extension. */
const NUMBER = / \d+(?=(?:\.[\w-]+)*$)/;

/**
 * @param before - the old version's secrets
 * @returns the old label, unless it is empty or that of a dropped secret
 */
export function renewedLabel(
  { backups }: DeviceState,
  { backupId, federationId, label, contents }: StoredBackup,
  after: Labelled,
  before: Labelled = contents?.secrets ?? [],
): string {
  const isNamedAfter = (secrets: Labelled): boolean =>
    secrets.some((secret) => [label, label.replace(NUMBER, '')].includes(secret.label));
  if (label !== '' && (isNamedAfter(after) || !isNamedAfter(before))) return label;
  const others = backups.filter((each) => each.federationId === federationId && each.backupId !== backupId);
  return distinctLabel(
    after[0]?.label ?? label,
    others.map((each) => each.label),
  );
}
