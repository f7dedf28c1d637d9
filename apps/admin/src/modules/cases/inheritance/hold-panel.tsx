import { Stack, Text, TextInput } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { REASON_CHARACTERS } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';

function HoldForm({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { t } = useTranslation();
  const [typed, setTyped] = useState('');
  const hold = useAction('hold', { refetch: ['case', 'cases'], done: t('hold.done') });
  const reason = typed.trim().normalize('NFC');
  return (
    <Stack gap="sm">
      <TextInput
        label={t('hold.reason')}
        description={t('hold.reasonText')}
        maxLength={REASON_CHARACTERS}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      <ErrorNotice error={hold.error} />
      <ConfirmByHold
        label={t('hold.submit')}
        disabled={reason === ''}
        loading={hold.isPending}
        onConfirm={() => hold.mutate({ params: { claimId }, body: { reason } })}
      />
    </Stack>
  );
}

/** Each guardian can block the release once, for two weeks. */
export function HoldPanel(props: {
  readonly caseView: CaseView;
  readonly mayDecide: boolean;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const self = useFederation().data?.self;
  const { claimId, heirs } = props.caseView;
  if (heirs?.mayMatch !== true) return null;
  const mayHold = props.mayDecide && !heirs.holds.some(({ guardian }) => guardian === self);
  if (!mayHold && heirs.holds.length === 0) return null;
  return (
    <SectionCard title={t('hold.title')} text={t('hold.text')}>
      {heirs.holds.map(({ id, name, reason, until }) => (
        <Text key={id}>{t('hold.said', { name, time: format.time(until), reason })}</Text>
      ))}
      {mayHold ? <HoldForm claimId={claimId} /> : null}
    </SectionCard>
  );
}
