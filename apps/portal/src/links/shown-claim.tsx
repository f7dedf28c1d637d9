import { Alert, Button } from '@mantine/core';
import { encodeClaimCode, verificationWords } from '@wardkeep/protocol/internal';
import { CopyText, Icon, Page, PublicWords, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Another person's claim, typically seen by a guardian who scanned its code with a phone. */
export default function ShownClaim({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { t } = useTranslation('heirs');
  return (
    <Page title={t('open.claimTitle')} text={t('open.claimText')}>
      <SectionCard title={t('open.words')} text={t('open.wordsText')}>
        <PublicWords kind="verification" words={verificationWords(claimId)} label={t('open.words')} />
      </SectionCard>
      <SectionCard title={t('open.guardian')} text={t('open.guardianText')}>
        <CopyText text={encodeClaimCode(claimId)} label={t('open.copy')} />
      </SectionCard>
      <SectionCard title={t('joining.scannedTitle')} text={t('joining.scannedText')}>
        <Button variant="default" component={Link} to={`/heirs/join/${claimId}`}>
          {t('joining.scannedGo')}
        </Button>
      </SectionCard>
      <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
        {t('open.notGuardian')}
      </Alert>
    </Page>
  );
}
