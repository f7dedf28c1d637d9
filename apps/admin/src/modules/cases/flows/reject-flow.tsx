import { Alert, Radio, Stack, Text, TextInput } from '@mantine/core';
import { type CaseView, hasUnusedOverride } from '@wardkeep/operator';
import { REASON_CHARACTERS, VOTE_REASONS, type VoteReason } from '@wardkeep/protocol/internal';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Signature, Steps, useSigning } from './steps.js';

/** Rejects a claim or revokes an approval. The reason is signed with the vote. */
export function RejectFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const [kind, setKind] = useState<VoteReason['kind'] | 'given-up' | ''>('');
  const [note, setNote] = useState('');
  const signing = useSigning('vote', caseView, t('vote.sent'));
  const isTakenBack = caseView.ownDecision === 'approve';
  const reasons = [
    ...(hasUnusedOverride(caseView) ? (['given-up'] as const) : []),
    ...VOTE_REASONS.filter((each) => isTakenBack || each !== 'mistake'),
  ];
  const isGivenUp = kind === 'given-up';
  const text = note.trim().normalize('NFC');
  const reason = isGivenUp ? { kind } : { kind, text: text === '' ? null : text };
  const content = (
    <>
      <Radio.Group
        label={t('vote.reason')}
        value={kind}
        onChange={(chosen) => setKind(reasons.find((each) => each === chosen) ?? '')}
        description={t('vote.reasonText')}
      >
        <Stack gap="xs" mt="xs">
          {reasons.map((each) => (
            <Radio key={each} value={each} label={t(`reasons.${each}`)} />
          ))}
        </Stack>
      </Radio.Group>
      {isGivenUp ? null : (
        <TextInput
          label={t('vote.reasonNote')}
          maxLength={REASON_CHARACTERS}
          value={note}
          onChange={(event) => setNote(event.currentTarget.value)}
        />
      )}
      <Text size="sm">{t('vote.rejectFinal')}</Text>
      {hasUnusedOverride(caseView) ? <Alert color="yellow">{t('vote.keepsOverride')}</Alert> : null}
      <Signature
        signing={signing}
        label={t(isTakenBack ? 'vote.takeBackNow' : 'vote.rejectNow')}
        body={{ decision: 'reject', reason }}
        parts={{ reason: kind !== '' }}
        isGrave
      />
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t(isTakenBack ? 'vote.takeBack' : 'steps.reject'), content }]} />;
}
