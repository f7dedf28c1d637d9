/** A browser keeps keys per origin, and each guardian's mail links to its own. This leads the owner to the right one. */
import { Alert, Button, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'react-router';
import { portalClient } from '../../device/client.js';
import { otherAddresses } from '../../links/other-addresses.js';
import { AddressLinks } from './address-links.js';
import { nextLink } from './search.js';

const PROBE_MS = 8000;

const findNextLink = (tried: readonly string[], federations: readonly FederationView[]): Promise<string> =>
  nextLink({
    tried,
    here: window.location.origin,
    urls: otherAddresses(federations).map(({ url }) => url),
    probe: (url) => portalClient().findFederation(url, { signal: AbortSignal.timeout(PROBE_MS) }),
  });

interface FindKeysProps {
  readonly federations: readonly FederationView[];
  readonly hasKeys: boolean;
  /** Whether this page reports a take-over. A search that finds no newer key ends here, because it may have been a thief's. */
  readonly isReplaced: boolean;
}

/** Offers the search and a choice of addresses. Continues a running search if this address has no keys. */
export function FindKeys({ federations, hasKeys, isReplaced }: FindKeysProps): React.JSX.Element {
  const { t } = useTranslation();
  const [query] = useSearchParams();
  const [isAsked, setAsked] = useState(false);
  const isSearching = isAsked || (query.has('tried') && !hasKeys && federations.length > 0);
  useEffect(() => {
    let isWanted = isSearching;
    const leave = (link: string): void => {
      if (!isWanted) return;
      setAsked(false);
      // “Back” returns to the page where she asked, past those in between.
      if (isAsked) window.location.assign(link);
      else window.location.replace(link);
    };
    const tried = [...(isReplaced ? [window.location.origin] : []), ...query.getAll('tried')];
    if (isSearching) void findNextLink(tried, federations).then(leave);
    return () => {
      isWanted = false;
    };
  }, [isSearching, isAsked, isReplaced, query, federations]);
  const current = otherAddresses(federations);
  const former = otherAddresses(federations.map(({ formerGuardians = [] }) => ({ guardians: formerGuardians }))).filter(
    ({ url }) => current.every((each) => each.url !== url),
  );
  const isNotFound = query.has('not-found');
  return (
    <SectionCard title={t('elsewhere.title')} text={t('elsewhere.text', { host: window.location.host })}>
      {isNotFound && !isSearching ? (
        <Alert color="yellow" variant="light" icon={<Icon name="warning" />} title={t('elsewhere.notFound')}>
          {t('elsewhere.notFoundText')}
        </Alert>
      ) : null}
      {current.length === 0 ? null : (
        <Button size="lg" variant={hasKeys ? 'light' : 'filled'} disabled={isSearching} onClick={() => setAsked(true)}>
          {t(isSearching ? 'elsewhere.searching' : 'elsewhere.find')}
        </Button>
      )}
      <Text size="sm">{t('elsewhere.installed')}</Text>
      {hasKeys && !isNotFound ? null : (
        <>
          {former.length === 0 ? null : (
            <>
              <Text size="sm">{t('elsewhere.former')}</Text>
              <AddressLinks addresses={former} path="/backups" />
            </>
          )}
          {current.length === 0 ? null : (
            <>
              <Text size="sm">{t('elsewhere.choose')}</Text>
              <AddressLinks addresses={current} path="/backups" />
            </>
          )}
        </>
      )}
    </SectionCard>
  );
}
