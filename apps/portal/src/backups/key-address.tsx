/** A browser keeps keys per origin, and each guardian's mail links to its own. Keys never move unless the owner moves them. */
import { Alert, Button, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { otherAddresses } from '../links/other-addresses.js';
import { ActionLink } from '../start/action-link.js';

interface AddressesProps {
  readonly federations: readonly FederationView[];
}

function AddressLinks({ federations, path }: AddressesProps & { readonly path: string }): React.JSX.Element {
  const names = new Map(otherAddresses(federations).map(({ name, url }) => [url, name]));
  return (
    <ul className="portal-doors" style={{ overflowWrap: 'anywhere' }}>
      {[...names].map(([url, name]) => (
        <ActionLink key={url} to={`${url}/#${path}`} icon="key" title={name} text={new URL(url).host} />
      ))}
    </ul>
  );
}

/** Links to “My backups” at the other guardians' addresses, one of which may have the key that can veto. */
export function AddressChoice({ federations }: AddressesProps): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('elsewhere.title')} text={t('elsewhere.text', { host: window.location.host })}>
      <AddressLinks federations={federations} path="/backups" />
      <Text size="sm">{t('elsewhere.unlisted')}</Text>
    </SectionCard>
  );
}

/** Leads the owner through moving her keys once the guardians have changed and none has this page's address. */
export function MoveKeysNotice({ federation }: { readonly federation: FederationView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { host, origin } = window.location;
  const { guardians, earlierFingerprints = [] } = federation;
  const isAtGuardian = guardians.some(({ urls }) => urls.some((url) => new URL(url).origin === origin));
  if (isAtGuardian || earlierFingerprints.length === 0) return null;
  return (
    <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />} title={t('elsewhere.leftTitle')}>
      <Stack gap="sm">
        <Text size="sm">{t('elsewhere.leftText', { host })}</Text>
        <Button component={Link} to="/move">
          {t('elsewhere.leftSave')}
        </Button>
        <Text size="sm">{t('elsewhere.leftOpen')}</Text>
        <AddressLinks federations={[federation]} path="/move" />
      </Stack>
    </Alert>
  );
}
