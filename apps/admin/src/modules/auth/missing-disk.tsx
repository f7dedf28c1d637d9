import { Button, List } from '@mantine/core';
import { SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** What to try before a restore, on an empty node at an address where a guardian has run. */
export function MissingDisk(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('setup.disk.first')} text={t('setup.disk.why')}>
      <List type="ordered" spacing="xs">
        <List.Item>{t('setup.disk.connect')}</List.Item>
        <List.Item>{t('setup.disk.restart')}</List.Item>
        <List.Item>{t('setup.disk.dead')}</List.Item>
      </List>
      <Button onClick={() => window.location.reload()}>{t('setup.disk.again')}</Button>
    </SectionCard>
  );
}
