import type { ConfigView, FederationStatus, MembersResponse } from '@wardkeep/operator';

export const SWITCHES = 'This reshare switches the federation to suite 2 (post-quantum). The switch cannot be undone.';

/** For a reshare whose cards do not exist yet. */
export const maySwitchLines = (config: ConfigView | null): string[] =>
  config?.suite === 'wardkeep-1'
    ? ['Any reshare or repair switches the federation to suite 2. The switch cannot be undone.']
    : [];

export function suiteLines({ suite, guardians }: ConfigView): string[] {
  if (suite === 'wardkeep-2') return ['  Suite 2: new backups get post-quantum protection.'];
  const names = guardians.filter(({ offersSuite2 }) => !offersSuite2).map(({ name }) => name);
  return [`  Suite 1: no post-quantum protection, because these cards do not offer suite 2: ${names.join(', ')}.`];
}

/** The number of backups in each suite. */
export const backupsBySuite = ({ backups, suite2Backups }: Pick<MembersResponse, 'backups' | 'suite2Backups'>) => ({
  'wardkeep-1': backups - suite2Backups,
  'wardkeep-2': suite2Backups,
});

/** The federation's suite, its backups, and the next step towards a switch. */
export function suiteStatusLines(
  { config }: Pick<FederationStatus, 'config'>,
  counts: ReturnType<typeof backupsBySuite> | null,
): string[] {
  if (config === null || counts === null) return [];
  const backups = `Backups on this node: ${String(counts['wardkeep-1'])} with suite 1, ${String(counts['wardkeep-2'])} with suite 2.`;
  if (config.suite === 'wardkeep-2') return [`Suite 2 (post-quantum). ${backups}`];
  return [
    `Suite 1 (not post-quantum). ${backups}`,
    'To switch: wardkeep reshare propose --reason routine --require-suite-2 --dir DIR',
    ...maySwitchLines(config),
  ];
}
