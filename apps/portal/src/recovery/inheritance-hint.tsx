import { Anchor, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Redirects a beneficiary, who would otherwise open a recovery in their own name or the owner's. */
export function InheritanceHint(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Text size="sm">
      {t('recover.died')}{' '}
      <Anchor component={Link} to="/heirs" size="sm" underline="always">
        {t('start.heirs')}
      </Anchor>
    </Text>
  );
}
