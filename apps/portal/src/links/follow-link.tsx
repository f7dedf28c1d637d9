import { Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { useLinkedAddresses } from './use-linked-guardians.js';

/** Follows a link to the guardians' new addresses, whichever page it opened. */
export default function FollowLink(): React.JSX.Element | null {
  const { t } = useTranslation('later');
  return useLinkedAddresses() ? (
    <Text size="sm" c="dimmed" role="status" mb="sm">
      {t('reach.following')}
    </Text>
  ) : null;
}
