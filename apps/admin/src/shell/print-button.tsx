import { Button } from '@mantine/core';
import { Icon, useSaving } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export function PrintButton(): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  return (
    <>
      <Button variant="default" size="sm" leftSection={<Icon name="print" size={16} />} onClick={() => saving.print()}>
        {t('common.print')}
      </Button>
      {saving.notice}
    </>
  );
}
