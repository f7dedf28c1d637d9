/** Where this node's visitors go on to: the home that q guardians of its federation have signed. */
import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { CopyText, Hint } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../device/client.js';
import { ownAddress } from '../leaving/departures.js';
import { guardiansCode, homeLink, OWN_COPY_COMMAND } from '../leaving/home-link.js';

interface Destination {
  /** Undefined while it is being found, or if it cannot be. */
  readonly federation: FederationView | undefined;
  /** Null without a home. */
  readonly link: string | null;
  readonly error: Error | null;
}

/** @param stored - the browser's federations. An offline copy falls back on them, because its node may be gone for good */
export function useDestination(stored: readonly FederationView[], fragment: string): Destination {
  const found = useQuery({
    queryKey: ['app-home'],
    queryFn: ({ signal }) => portalClient().findAppHome(ownAddress(), { signal }),
    // She may have left this tab open while she asked her guardians to publish the app.
    refetchOnWindowFocus: true,
  });
  const fallback = stored.length === 1 ? stored.find(({ home }) => home !== undefined) : undefined;
  const federation = found.data ?? (found.errorUpdateCount > 0 ? fallback : undefined);
  // A home at this very address would send her round in a circle.
  const link =
    federation === undefined || federation.home?.url === ownAddress() ? null : homeLink(federation, fragment);
  return { federation, link, error: found.error };
}

/** @param props - `code` is the one that she came with, or '' */
export function OwnCopy(props: { readonly federation: FederationView; readonly code: string }): React.JSX.Element {
  const { t } = useTranslation('guardianPage');
  const code = props.code.replace(/^\/letter\/|\?.*/g, '');
  return (
    <Stack gap="sm">
      <Text>{t('guardianPage.ownCopy')}</Text>
      <Text className="ward-mono">{OWN_COPY_COMMAND}</Text>
      <Hint>{t('guardianPage.code')}</Hint>
      <CopyText text={code === '' ? guardiansCode(props.federation) : code} label={t('guardianPage.copyCode')} />
    </Stack>
  );
}
