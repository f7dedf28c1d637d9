import { Button, List } from '@mantine/core';
import { CopyText, Hint, Page, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { Flow } from './install-flow.js';
import { useCarriedCode, withGuardians } from './use-carried-code.js';

/**
 * Asks an iOS user to install the portal before a flow stores its first key. WebKit exempts only Home Screen apps from
 * erasing unvisited sites' data, and such an app does not share the browser's storage.
 */
export function InstallFirst({
  flow,
  onSkip,
}: {
  readonly flow: Flow;
  readonly onSkip: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const code = useCarriedCode();
  return (
    <Page title={t('install.title')} text={t('install.text')}>
      {code === '' ? null : (
        <SectionCard title={t('install.codeTitle')} text={t('install.codeText')}>
          <div>
            <CopyText text={withGuardians(code)} label={t('install.copy')} />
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
      <Button variant="default" onClick={onSkip}>
        {t('install.skip')}
      </Button>
    </Page>
  );
}
