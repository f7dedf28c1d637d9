import { Button, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { ClaimantCard } from './meeting.js';
import { Steps, useSigning } from './steps.js';

export function AdmitFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const { sign, error, isPending } = useSigning('admit', caseView);
  const content = (
    <>
      <ClaimantCard caseView={caseView} />
      <Text>{t('heirs.admit.askText')}</Text>
      <ErrorNotice error={error} />
      <Button size="lg" loading={isPending} onClick={() => sign(undefined)}>
        {t('heirs.admit.ask')}
      </Button>
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t('heirs.admit.askTitle'), content }]} />;
}
