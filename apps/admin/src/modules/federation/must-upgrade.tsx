import { Text } from '@mantine/core';
import type { PeerView } from '@wardkeep/operator';
import { isBelowFloor, VERSION_FLOOR } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';

/** Names a guardian who is behind, and shows nothing for any other. */
export function MustUpgrade({ peer }: { readonly peer: PeerView }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (!isBelowFloor(peer.softwareVersion)) return null;
  return <Text size="sm">{t('peer.behind', { name: peer.name, version: VERSION_FLOOR })}</Text>;
}
