import { Alert, Button } from '@mantine/core';
import { YEARLY_OFF_PATH } from '@wardkeep/protocol/internal';
import { Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useParams } from 'react-router';

type Result = 'off' | 'invalid' | 'failed';

/** Only the guardian that sent the link knows its token, and that is the one that serves this page. */
async function turnOff(token: string): Promise<Result> {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ token }) };
  const { ok, status } = await fetch(YEARLY_OFF_PATH.slice(1), request);
  if (ok) return 'off';
  return status === 400 || status === 422 ? 'invalid' : 'failed';
}

/** Turns off the yearly email, in any browser. It takes a tap, because mail scanners open links. */
export default function YearlyMailPage(): React.JSX.Element {
  const { t } = useTranslation('guardianPage');
  const { token = '' } = useParams();
  const [state, setState] = useState<Result | 'asking' | 'sending'>('asking');
  const send = (): void => {
    setState('sending');
    turnOff(token).then(setState, () => setState('failed'));
  };
  const isOff = state === 'off';
  return (
    <Page title={t('yearlyMail.title')} text={t('yearlyMail.text')}>
      {state === 'asking' || state === 'sending' ? null : (
        <Alert color={isOff ? 'green' : 'yellow'} variant="light" icon={<Icon name={isOff ? 'check' : 'warning'} />}>
          {t(`yearlyMail.${state}`)}
        </Alert>
      )}
      {isOff ? null : (
        <Button loading={state === 'sending'} onClick={send}>
          {t('yearlyMail.turnOff')}
        </Button>
      )}
    </Page>
  );
}
