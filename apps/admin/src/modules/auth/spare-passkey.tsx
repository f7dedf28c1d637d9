import { Button, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { ErrorNotice, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { addPasskey, hasPasskeys } from './prove.js';
import { useStepUp } from './step-up.js';

/** Offers a passkey on another device to an operator who has only one. */
export function SparePasskey(): React.JSX.Element | null {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const count = useAdminQuery('passkeys').data?.passkeys.length;
  const add = useMutation({
    mutationFn: () => withStepUp(() => addPasskey(t('passkeys.spare.label'), { isElsewhere: true })),
    onSuccess: () => queries.invalidateQueries({ queryKey: ['passkeys'] }),
  });
  if (add.isSuccess) return <Text role="status">{t('passkeys.spare.done')}</Text>;
  if (count !== 1 || !hasPasskeys()) return null;
  return (
    <SectionCard title={t('passkeys.spare.title')} text={t('passkeys.spare.text')}>
      <ErrorNotice error={add.error} />
      <Button variant="default" loading={add.isPending} onClick={() => add.mutate()}>
        {t('passkeys.spare.add')}
      </Button>
    </SectionCard>
  );
}
