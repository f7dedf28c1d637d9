import { Text } from '@mantine/core';
import { PublicWords, QrCode, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { KitContent } from './kit-content.js';

/** The guardians' contacts, the fingerprint and the invite, laid out for print. */
export function GuardiansOnPaper(props: {
  readonly kit: Pick<KitContent, 'federation' | 'guardians' | 'fingerprint' | 'invite' | 'scanned'>;
  /** Heading level. */
  readonly order?: 2 | 3;
}): React.JSX.Element {
  const { kit, order = 2 } = props;
  const { t } = useTranslation('later');
  return (
    <>
      <SectionCard order={order} title={t('kit.guardians', { federation: kit.federation })}>
        <ul className="portal-rows">
          {kit.guardians.map(({ name, contact, urls }) => (
            <li key={name}>
              <strong>{name}</strong>
              <span>{contact}</span>
              <span className="ward-mono">{urls.join(' ')}</span>
            </li>
          ))}
        </ul>
      </SectionCard>
      <SectionCard order={order} title={t('federation.fingerprint')} text={t('kit.fingerprintText')}>
        <PublicWords kind="fingerprint" words={kit.fingerprint} label={t('federation.fingerprint')} />
      </SectionCard>
      <SectionCard order={order} title={t('kit.invite')} text={t('kit.inviteText')}>
        <QrCode text={kit.scanned} label={t('kit.invite')} />
        <Text size="xs" className="ward-mono">
          {kit.invite}
        </Text>
      </SectionCard>
    </>
  );
}
