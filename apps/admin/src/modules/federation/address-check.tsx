import { Alert, Button, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { ErrorNotice, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../api/queries.js';
import { call } from '../../api/request.js';

const CAUSES: Readonly<Record<string, string>> = { CARD_DIFFERS: 'other', ADDRESS_REFUSED: 'private' };

/** Has this node test the address on a card. For another guardian's card, that is a test from outside. */
export function AddressCheck({
  card,
  whose,
}: {
  readonly card: string;
  readonly whose: 'own' | 'peer';
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const check = useQuery({
    queryKey: ['checkCard', card],
    queryFn: ({ signal }) => call('checkCard', { body: { card }, signal }),
    enabled: isAdmin,
  });
  if (!isAdmin) return null;
  if (check.isLoadingError) return <ErrorNotice error={check.error} />;
  if (check.isPending) return <Text size="sm">{t('addressCheck.running')}</Text>;
  const { problem } = check.data;
  if (problem === null) {
    return (
      <Alert color="green" mt="xs" p="xs" icon={<Icon name="check" />} role="status">
        {t(`addressCheck.${whose}.reached`)}
      </Alert>
    );
  }
  return (
    <Alert color="yellow" mt="xs" p="xs" icon={<Icon name="warning" />} role="status">
      <Text size="sm">{t(`addressCheck.${whose}.${CAUSES[problem] ?? 'silent'}`)}</Text>
      <Button mt="xs" variant="default" loading={check.isFetching} onClick={() => void check.refetch()}>
        {t('addressCheck.again')}
      </Button>
    </Alert>
  );
}
