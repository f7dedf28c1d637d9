import { Alert } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { findMisspeltName } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { Icon, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { fullName } from '../../shell/full-name.js';
import { withOwnerName } from './enrolled-identity.js';

/** Another spelling would hide the new backup from a claim for her earlier ones. */
export function MisspeltNotice(props: {
  readonly others: readonly BackupOverview[];
  readonly identity: IdentityInput;
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const earlier = findMisspeltName(props.others.map(withOwnerName), props.identity, useNow(60_000));
  return earlier === undefined ? null : (
    <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
      {t('review.otherName', { name: fullName(earlier) })}
    </Alert>
  );
}
