import { Alert, Button, Group, Text } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

interface Props {
  readonly page: number;
  readonly pages: number;
  readonly onTurn: (page: number) => void;
}

/** Turns the pages of a case whose name has hundreds of versions. */
export function ItemPages({ page, pages, onTurn }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="gray" icon={<Icon name="info" />} mb="md">
      <Text size="sm">{t('case.pages', { page, pages })}</Text>
      <Group gap="sm" mt="xs">
        <Button size="sm" variant="default" disabled={page <= 1} onClick={() => onTurn(page - 1)}>
          {t('case.previousPage')}
        </Button>
        <Button size="sm" variant="default" disabled={page >= pages} onClick={() => onTurn(page + 1)}>
          {t('case.nextPage')}
        </Button>
      </Group>
    </Alert>
  );
}
