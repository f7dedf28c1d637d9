import { Button } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

export function BackToMembers(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Button component={Link} to="/members" variant="default" size="sm" leftSection={<Icon name="back" size={16} />}>
      {t('memberList.back')}
    </Button>
  );
}
