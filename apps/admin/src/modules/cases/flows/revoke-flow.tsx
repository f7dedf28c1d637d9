import { Alert, Radio, Stack, Text } from '@mantine/core';
import { type CaseKey, type CaseView, freedActs } from '@wardkeep/operator';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { KeyStatus } from '../overrides/case-overrides.js';
import { useDateQuestion, useKeyHistory } from '../overrides/date-question.js';
import { ActList, HeirsPreview } from '../overrides/key-acts.js';
import { Signature, type Step, Steps, useSigning } from './steps.js';

interface Props {
  readonly caseView: CaseView;
  readonly overridden: CaseKey;
}

/** Revokes an override or moves its date later. The claim may have ended, and its claimant may be an impostor, so there is no meeting. */
export function RevokeFlow({ caseView, overridden }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [aim, setAim] = useState('');
  const signing = useSigning('revokeOverride', caseView, t('revoke.done'));
  const { history, error } = useKeyHistory(caseView.claimId, overridden);
  const present = overridden.standing?.since ?? null;
  const date = useDateQuestion({
    history: history && { ...history, earliestSince: present === null ? null : present + 1 },
    offers: overridden.revocations,
  });
  const since = aim === 'later' ? date.since : null;
  const freed = freedActs(history?.acts ?? [], present, since);
  const choose: Step = {
    title: t('revoke.open'),
    parts: { aim: aim !== '' && history !== undefined, since: aim !== 'later' || since !== null },
    content: (
      <>
        <ErrorNotice error={error} />
        <KeyStatus overridden={overridden} />
        <Text>{t('revoke.text')}</Text>
        <Radio.Group label={t('revoke.aim')} value={aim} onChange={setAim}>
          <Stack gap="xs" mt="xs">
            <Radio value="revoke" label={t('revoke.whole')} />
            {overridden.standing?.isOldRule === true ? null : <Radio value="later" label={t('revoke.later')} />}
          </Stack>
        </Radio.Group>
        {aim === 'later' ? date.fields : null}
      </>
    ),
  };
  const content = (
    <>
      <Text fw={600}>
        {since === null ? t('revoke.wholeText') : t('revoke.laterText', { time: format.time(since) })}
      </Text>
      <ActList title={t('revoke.freed')} acts={freed} />
      {since === null ? null : <HeirsPreview history={history} since={since} />}
      <Alert color="red" icon={<Icon name="warning" />}>
        {t(since === null ? 'revoke.wholeRisk' : 'revoke.laterRisk')}
        {caseView.kind === 'recovery' ? ` ${t(since === null ? 'revoke.wholeHeirs' : 'revoke.laterHeirs')}` : null}
      </Alert>
      <Text>{t('revoke.effect')}</Text>
      <Signature
        signing={signing}
        label={t(since === null ? 'revoke.submit' : 'revoke.submitLater')}
        body={{ ownerKey: overridden.ownerKey, ...(since !== null && { since }) }}
        isGrave
      />
    </>
  );
  return <Steps caseView={caseView} steps={[choose, { title: t('steps.sign'), content }]} />;
}
