import { Button, List } from '@mantine/core';
import { encodeClaimCode, statementIdField } from '@wardkeep/protocol/internal';
import { CopyText, Hint, Page, SectionCard } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useMatch } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { openedCode } from '../links/opened-link.js';
import { flowToInstallFor } from './install-flow.js';
import { Waiting } from './waiting.js';

const SKIPPED = 'wardkeep-install-skipped';

/** The code that brought the user here. The installed app starts at the start page, without it. */
function useCodeToCarry(): string {
  const claimId = statementIdField.safeParse(useMatch('/heirs/join/:claimId')?.params.claimId);
  return claimId.success ? encodeClaimCode(claimId.data) : openedCode();
}

/**
 * Asks an iOS user to install the portal before a flow stores its first key. WebKit exempts only Home Screen apps from
 * erasing unvisited sites' data, and such an app does not share the browser's storage.
 */
export default function InstallFirst({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const { pathname } = useLocation();
  const overview = useOverview();
  const code = useCodeToCarry();
  const [isSkipped, setSkipped] = useState(() => sessionStorage.getItem(SKIPPED) !== null);
  if (overview.isPending) return <Waiting />;
  // If the state cannot be read, the page itself reports the error.
  const flow = isSkipped || overview.data === undefined ? null : flowToInstallFor(pathname, overview.data);
  if (flow === null) return children;
  const skip = (): void => {
    sessionStorage.setItem(SKIPPED, 'true');
    setSkipped(true);
  };
  return (
    <Page title={t('install.title')} text={t('install.text')}>
      {code === '' ? null : (
        <SectionCard title={t('install.codeTitle')} text={t('install.codeText')}>
          <div>
            <CopyText text={code} label={t('install.copy')} />
          </div>
        </SectionCard>
      )}
      <SectionCard title={t('install.stepsTitle')}>
        <List type="ordered" spacing="xs">
          <List.Item>{t('install.share')}</List.Item>
          <List.Item>{t('install.add')}</List.Item>
          <List.Item>{t('install.open', { action: t(`start.${flow}`) })}</List.Item>
          {code === '' ? null : <List.Item>{t('install.paste')}</List.Item>}
        </List>
        <Hint>{t('install.missing')}</Hint>
      </SectionCard>
      <Button variant="default" onClick={skip}>
        {t('install.skip')}
      </Button>
    </Page>
  );
}
