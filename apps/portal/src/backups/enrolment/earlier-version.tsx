import { Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { EnrolmentOverview } from '@wardkeep/client/browser';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../../device/client.js';
import { useOverview } from '../../device/use-overview.js';
import { beneficiaryNames } from '../../inheritance/plan/use-plan-name.js';

/** Says that an unfinished renewal has changed nothing yet, and so has removed no heir. */
export function EarlierVersion({ enrolment }: { readonly enrolment: EnrolmentOverview }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { backupId, federationId } = enrolment;
  const backup = useOverview().data?.backups.find((each) => each.backupId === backupId);
  const isInherited = backup !== undefined && backup.heirs !== null;
  const { data: policy } = useQuery({
    queryKey: ['stored-policy', backupId, backup?.signedAt],
    queryFn: () => portalClient().readPolicy(backupId, federationId),
    enabled: isInherited,
    gcTime: 0,
  });
  if (backup?.endsAt !== null) return null;
  const names = policy === undefined ? [] : beneficiaryNames(policy, (count) => t('plan.unread', { count }));
  return (
    <Text fw={600}>
      {t('enrolment.earlier')} {names.length === 0 ? null : t('enrolment.earlierHeirs', { names: format.list(names) })}
    </Text>
  );
}
