import { Alert } from '@mantine/core';
import type { CaseBackup } from '@wardkeep/operator';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Says when a backup or will left the claimed name, since an override must be dated before that. */
export function RenamedNotice({ renamedAt }: Pick<CaseBackup, 'renamedAt'>): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (renamedAt === null) return null;
  return (
    <Alert color="red" icon={<Icon name="warning" />} title={t('changes.renamed', { time: format.time(renamedAt) })}>
      {t('changes.renamedText')}
    </Alert>
  );
}
