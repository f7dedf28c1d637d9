import { Button, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { findPaper } from '../links/scanned-paper.js';
import { homeLink } from './home-link.js';

interface HomeHasMovedProps {
  readonly federation: FederationView;
  /** Of the link that she opened; '' if she typed or scanned her invite. */
  readonly code: string;
}

/** Sends a newcomer on from a former home. No warning's link would find the keys that she made here. */
export default function HomeHasMoved({ federation, code }: HomeHasMovedProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { name, home } = federation;
  const link = homeLink(federation, findPaper(code)?.invite ?? '/protect');
  return (
    <Page title={t('leave.movedTitle')}>
      <Text style={{ overflowWrap: 'anywhere' }}>
        {t('leave.task', { name, home: home?.url })} {t('leave.movedText')}
      </Text>
      <Text>{t('leave.holder', { holder: home?.holder })}</Text>
      <Button size="lg" component="a" href={link ?? undefined}>
        {t('leave.open')}
      </Button>
    </Page>
  );
}
