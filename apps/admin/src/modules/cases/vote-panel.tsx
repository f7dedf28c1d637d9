import { Alert, Radio, SegmentedControl, Stack, Text, TextInput } from '@mantine/core';
import { type CaseView, REASON_CHARACTERS, VOTE_REASONS, type VoteReason } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, Icon, SectionCard, UnsavedInputGuard } from '@wardkeep/ui';
import { Activity, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { nothing } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { ApproveForm } from './approve-form.js';

/** Rejects a claim or revokes an approval. The reason is signed with the vote. */
function RejectForm({ one: { claimId, ownDecision } }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const [kind, setKind] = useState<VoteReason['kind'] | ''>('');
  const [note, setNote] = useState('');
  const vote = useAction('vote', nothing, { refetch: ['case', 'cases'], done: t('vote.sent') });
  const isTakenBack = ownDecision === 'approve';
  const reasons = VOTE_REASONS.filter((one) => isTakenBack || one !== 'mistake');
  const text = note.trim().normalize('NFC');
  const reason = { kind, text: text === '' ? null : text };
  return (
    <Stack>
      <Radio.Group
        label={t('vote.reason')}
        value={kind}
        onChange={(chosen) => setKind(reasons.find((one) => one === chosen) ?? '')}
        description={t('vote.reasonText')}
      >
        <Stack gap="xs" mt="xs">
          {reasons.map((one) => (
            <Radio key={one} value={one} label={t(`reasons.${one}`)} />
          ))}
        </Stack>
      </Radio.Group>
      <TextInput
        label={t('vote.reasonNote')}
        maxLength={REASON_CHARACTERS}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
      />
      <Text size="sm">{t('vote.rejectFinal')}</Text>
      <ErrorNotice error={vote.error} />
      {kind === '' ? (
        <Text size="sm" c="dimmed" role="status">
          {t('vote.rejectMissing')}
        </Text>
      ) : null}
      <ConfirmByHold
        label={t(isTakenBack ? 'vote.takeBackNow' : 'vote.rejectNow')}
        color="red.9"
        disabled={kind === ''}
        loading={vote.isPending}
        onConfirm={() => vote.mutate({ params: { claimId }, body: { decision: 'reject', reason } })}
      />
    </Stack>
  );
}

export function VotePanel({ one }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const [decision, setDecision] = useState<string>('');
  const isDone = one.ownDecision !== null;
  const mayReject = one.ownDecision === 'approve';
  return (
    <SectionCard title={t('vote.title')} text={t('vote.text')}>
      {isDone ? (
        <Alert color={one.ownDecision === 'approve' ? 'green' : 'red'} icon={<Icon name="check" />} role="status">
          {t(`vote.done.${one.ownDecision}`)}
        </Alert>
      ) : null}
      {isDone && !mayReject ? null : (
        <Stack>
          <SegmentedControl
            fullWidth
            size="md"
            aria-label={t('vote.title')}
            value={decision}
            onChange={setDecision}
            data={[
              ...(isDone ? [{ value: '', label: t('vote.keep') }] : [{ value: '', label: t('vote.undecided') }]),
              ...(isDone ? [] : [{ value: 'approve', label: t('vote.approve') }]),
              { value: 'reject', label: t(isDone ? 'vote.takeBack' : 'vote.reject') },
            ]}
          />
          {decision === '' && !isDone ? <Text c="dimmed">{t('vote.undecidedText')}</Text> : null}
          <UnsavedInputGuard isStored={false}>
            {isDone ? null : (
              <Activity mode={decision === 'approve' ? 'visible' : 'hidden'}>
                <ApproveForm one={one} />
              </Activity>
            )}
            <Activity mode={decision === 'reject' ? 'visible' : 'hidden'}>
              <RejectForm one={one} />
            </Activity>
          </UnsavedInputGuard>
        </Stack>
      )}
    </SectionCard>
  );
}
