import { Alert, Button, Stack, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { parseInvite } from '@wardkeep/protocol/internal';
import { AS_TYPED, errorCode, ErrorNotice, Form, Icon, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { homeQuery } from '../../device/home.js';

/** Asks for a guardian's current address, after the addresses in an invite, kit or letter have not responded. */
function CurrentAddress({ onAddress }: { readonly onAddress: (address: string) => void }): React.JSX.Element {
  const { t } = useTranslation();
  const [address, setAddress] = useState('');
  return (
    <SectionCard title={t('join.addressTitle')} text={t('join.addressText')}>
      <Form onSubmit={() => onAddress(address)}>
        <Stack gap="md">
          <TextInput
            label={t('join.addressLabel')}
            {...AS_TYPED}
            inputMode="url"
            autoComplete="off"
            value={address}
            onChange={(event) => setAddress(event.currentTarget.value)}
          />
          <Button type="submit" size="lg" disabled={address.trim() === ''}>
            {t('join.addressAction')}
          </Button>
        </Stack>
      </Form>
    </SectionCard>
  );
}

/** What can help with a code, given the federation of this page's guardian, if it has one. */
function remedyFor(code: string, home: FederationView | undefined): 'address' | 'retry' | 'other-page' {
  if (home === undefined) return 'address';
  const { federationId, epoch } = parseInvite(code);
  // This page's guardian has already told all the addresses that it knows.
  if (home.federationId === encodeBase64url(federationId)) return home.epoch >= epoch ? 'retry' : 'address';
  return 'address';
}

interface KeptCodeProps {
  /** An invite, kit or letter whose guardians were not found. */
  readonly code: string;
  readonly error: unknown;
  /** Tries the code again, at an address if one is given. */
  readonly onRetry: (address?: string) => void;
  readonly onDrop: () => void;
}

/** The ways on with a code that has failed. Each keeps the code and its check of the guardians, or says that it does not. */
export function KeptCode({ code, error, onRetry, onDrop }: KeptCodeProps): React.JSX.Element {
  const { t } = useTranslation();
  const home = useQuery(homeQuery);
  const remedy = home.isFetched ? remedyFor(code, home.data?.federation) : 'retry';
  return (
    <>
      {remedy === 'other-page' && errorCode(error) === 'TOO_FEW_GUARDIANS' ? (
        <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={t('join.otherPageTitle')}>
          {t('join.otherPageText', { host: window.location.host })}
        </Alert>
      ) : (
        <ErrorNotice error={error} />
      )}
      {remedy === 'address' ? <CurrentAddress onAddress={onRetry} /> : null}
      {remedy === 'other-page' ? null : (
        <Button variant="default" onClick={() => onRetry()}>
          {t('join.again')}
        </Button>
      )}
      <Button variant="subtle" onClick={onDrop}>
        {t('join.otherCode')}
      </Button>
    </>
  );
}
