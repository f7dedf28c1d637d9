import { Box, Button, Stack, Text } from '@mantine/core';
import type { OwnerCall } from '@wardkeep/operator';
import { ErrorNotice, Hint, QrCode, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAction } from '../../api/use-action.js';
import { ReachLinks, smsLink } from '../../shell/reach-links.js';
import { referenceOf } from './appointment.js';
import { Fold } from './fold.js';
import { useOwnerCalls } from './use-owner-calls.js';

/** The number stays folded away: a claimant who sees it could state it to the next guardian as her own. */
function Message({ number, text }: OwnerCall['messages'][number]): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      <ReachLinks number={number} text={text} />
      <Fold label={t('calls.show')}>
        <Hint>{t('calls.keep')}</Hint>
        <Text fw={650} translate="no">
          {number}
        </Text>
        <Text size="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
          {text}
        </Text>
        <Box maw="20rem">
          <QrCode text={smsLink(number, text)} label={t('calls.code')} />
        </Box>
      </Fold>
    </>
  );
}

function Call({ call, namesCase }: { readonly call: OwnerCall; readonly namesCase: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const finish = useAction('finishOwnerCall', { refetch: ['ownerCalls'] });
  const { id, claimId, reasons, messages } = call;
  const text = claimId === null ? t('calls.change', { date: format.date(call.at) }) : t('calls.claim');
  return (
    <SectionCard title={t('calls.title')} text={text}>
      {claimId === null ? (
        <ul>
          {reasons.map((reason) => (
            <li key={reason}>{t(`calls.reasons.${reason}`)}</li>
          ))}
        </ul>
      ) : null}
      {claimId !== null && namesCase ? (
        <Link to={`/cases/${claimId}`}>{t('calls.case', { reference: referenceOf(claimId) })}</Link>
      ) : null}
      {messages.map((message, at) => (
        <Stack key={message.number} gap="xs">
          {messages.length > 1 ? <Text size="sm">{t('calls.number', { at: at + 1, of: messages.length })}</Text> : null}
          <Message {...message} />
        </Stack>
      ))}
      <ErrorNotice error={finish.error} />
      <div>
        <Button size="sm" loading={finish.isPending} onClick={() => finish.mutate({ params: { id } })}>
          {t('calls.done')}
        </Button>
      </div>
    </SectionCard>
  );
}

/** The task “Tell the owner”, for one claim or for all that waits. */
export function OwnerCalls({ claimId }: { readonly claimId?: string }): React.JSX.Element {
  const { data, error } = useOwnerCalls();
  const calls = (data?.calls ?? []).filter((call) => claimId === undefined || call.claimId === claimId);
  return (
    <>
      <ErrorNotice error={error} />
      {calls.map((call) => (
        <Call key={call.id} call={call} namesCase={claimId === undefined} />
      ))}
    </>
  );
}
