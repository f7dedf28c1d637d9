import { Button } from '@mantine/core';
import { findClaimCode } from '@wardkeep/protocol/internal';
import { Icon, Page, QrScanner, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';

/** Opens the case for a claim code. */
export default function FindPage(): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const [isUnknown, setUnknown] = useState(false);
  const open = (text: string): boolean => {
    const claimId = findClaimCode(text);
    setUnknown(claimId === null);
    if (claimId !== null) void navigate(`/cases/${claimId}`);
    return claimId !== null;
  };
  return (
    <Page title={t('find.title')} text={t('find.text')}>
      <SectionCard title={t('find.scan')}>
        <QrScanner
          label={t('find.label')}
          action={t('find.go')}
          error={isUnknown ? t('find.unknown') : null}
          onText={open}
        />
      </SectionCard>
      <div>
        <Button component={Link} to="/cases" variant="subtle" size="sm" leftSection={<Icon name="back" size={16} />}>
          {t('case.back')}
        </Button>
      </div>
    </Page>
  );
}
