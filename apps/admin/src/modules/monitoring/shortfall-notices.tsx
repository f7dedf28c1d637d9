import { Alert, Anchor, Text } from '@mantine/core';
import type { Shortfall } from '@wardkeep/operator';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useMe } from '../../api/queries.js';

const REMEDIES: Readonly<Record<Shortfall, { readonly to: string; readonly label: string }>> = {
  'no-mail': { to: '/mail', label: 'mail.setUp' },
  'no-first-copies': { to: '/members', label: 'outlook.whoLacks' },
  'nothing-copied': { to: '/share-files', label: 'outlook.ownCopies' },
};

/** What leaves owners unprotected although no node has a fault. */
export function ShortfallNotices({ shortfalls }: { readonly shortfalls: readonly Shortfall[] }): React.JSX.Element {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  return (
    <>
      {shortfalls.map((each) => (
        <Alert key={each} color="yellow" icon={<Icon name="warning" />} title={t(`outlook.shortfalls.${each}.title`)}>
          <Text size="sm">{t(`outlook.shortfalls.${each}.text`)}</Text>
          {isAdmin ? (
            <Anchor component={Link} to={REMEDIES[each].to} size="sm" underline="always" c="inherit">
              {t(REMEDIES[each].label)}
            </Anchor>
          ) : null}
        </Alert>
      ))}
    </>
  );
}
