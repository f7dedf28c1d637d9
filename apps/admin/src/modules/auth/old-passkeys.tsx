import { Box, Button } from '@mantine/core';
import { SectionCard } from '@wardkeep/ui';
import { useReducer } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'react-router';
import { useAdminQuery } from '../../api/queries.js';
import { PasskeyList } from './passkey-list.js';
import { REPLACEMENT_KEY } from './prove.js';

/** After a sign-in with a setup code, offers to remove the earlier passkeys, until the operator has decided. */
export function OldPasskeys(): React.JSX.Element | null {
  const { t } = useTranslation();
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  const replacementId = localStorage.getItem(REPLACEMENT_KEY);
  const isListed = useLocation().pathname === '/account';
  const passkeys = useAdminQuery('passkeys', { isWanted: replacementId !== null }).data?.passkeys ?? [];
  // The list has the oldest first.
  const position = passkeys.findIndex(({ passkeyId }) => passkeyId === replacementId);
  if (position < 1) return null;
  const keep = (): void => {
    localStorage.removeItem(REPLACEMENT_KEY);
    refresh();
  };
  return (
    <Box mb="md">
      <SectionCard title={t('passkeys.old.title')} text={t('passkeys.old.text')}>
        {isListed ? null : <PasskeyList passkeys={passkeys.slice(0, position)} />}
        <Button variant="subtle" onClick={keep}>
          {t('passkeys.old.keep')}
        </Button>
      </SectionCard>
    </Box>
  );
}
