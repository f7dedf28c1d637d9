import type { Difference } from '@wardkeep/client/internal';
import { Page, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Differences } from '../../backups/enrolment/differences.js';
import { BackAndNext } from '../../shell/back-and-next.js';

interface ConsentStepProps {
  /** The labels of the items that change. */
  readonly labels: readonly string[];
  readonly differences: readonly Difference[];
  readonly onBack: () => void;
  readonly onAgree: () => void;
}

/** Asks for consent to changed conditions. A difference that several items share is shown once. */
export function ConsentStep({ labels, differences, onBack, onAgree }: ConsentStepProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const distinct = new Map(differences.map((each) => [JSON.stringify(each), each]));
  return (
    <Page title={t('differences.title')} text={t('differences.appliesTo', { labels: format.list(labels) })}>
      <Differences differences={[...distinct.values()]} />
      <BackAndNext onBack={onBack} onNext={onAgree} next={t('differences.go')} />
    </Page>
  );
}
