import { type BackupId, kitIdOf } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';

/** The ids that a guardian types if the kit's code cannot be scanned. */
export function KitIds({ backupIds }: { readonly backupIds: readonly BackupId[] }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  if (backupIds.length === 0) return null;
  return (
    <div>
      {t('kit.ids', { count: backupIds.length })}
      {backupIds.map((backupId) => (
        <div key={backupId}>
          <code translate="no" data-kit-id>
            {kitIdOf(backupId)}
          </code>
        </div>
      ))}
    </div>
  );
}
