/** What an owner can do who was warned of a claim, and does not see it in this browser. */
import { Button, List, Stack, Text, TextInput } from '@mantine/core';
import { skipToken, useQuery } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { findWarnedClaim } from '@wardkeep/client/internal';
import { AS_TYPED, CopyText, ErrorNotice, Form, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useNavigate, useSearchParams } from 'react-router';
import { portalClient } from '../device/client.js';
import { takeGuardians } from '../links/opened-link.js';
import { useLinkedGuardians } from '../links/use-linked-guardians.js';
import { isInstalled } from '../shell/installed.js';
import { OtherBrowser } from '../shell/other-browser.js';
import { looksEmbedded } from '../shell/platform.js';
import { withGuardians } from '../shell/use-carried-code.js';
import { GuardianContacts } from './enrolment/federation-check.js';

const WAYS = ['pause', 'device', 'earlier', 'file', 'call'] as const;

/** For a device without a key that can veto. */
export function KeysElsewhere(): React.JSX.Element {
  const { t } = useTranslation('later');
  const { pathname, search } = useLocation();
  const isWarned = useSearchParams()[0].has('claim');
  const isEmbedded = !isInstalled && looksEmbedded(navigator);
  const link = new URL(withGuardians(`#${pathname}${search}`), window.location.href).href;
  return (
    <>
      <SectionCard title={t('elsewhere.title')} text={t('elsewhere.text')}>
        <List spacing="xs">
          {WAYS.map((way) => (
            <List.Item key={way}>{t(`elsewhere.ways.${way}`)}</List.Item>
          ))}
        </List>
        {isWarned && !isEmbedded ? (
          <div>
            <CopyText text={link} label={t('embedded.copy')} />
          </div>
        ) : null}
      </SectionCard>
      {isWarned && isEmbedded ? <OtherBrowser /> : null}
    </>
  );
}

/** Opens a warning's link by hand, because a mail program opens it in a browser, not in an installed app. */
export function PasteWarning(): React.JSX.Element {
  const { t } = useTranslation('later');
  const navigate = useNavigate();
  const [text, setText] = useState('');
  const [isWrong, setWrong] = useState(false);
  const open = (): void => {
    const rest = takeGuardians(text);
    const claimId = findWarnedClaim(rest);
    setWrong(claimId === null && rest === text);
    if (claimId !== null) void navigate(`/backups?claim=${claimId}`);
  };
  return (
    <Form onSubmit={open}>
      <Stack gap="sm" align="stretch">
        <TextInput
          label={t('elsewhere.paste')}
          description={t('elsewhere.pasteText')}
          {...AS_TYPED}
          autoComplete="off"
          value={text}
          error={isWrong ? t('elsewhere.noLink') : null}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <Button type="submit" variant="default" disabled={text.trim() === ''}>
          {t('elsewhere.open')}
        </Button>
      </Stack>
    </Form>
  );
}

/** Guardians' contacts, for an owner who has no backup here. Nothing vouches for those that only the link names. */
export function CallGuardians({ joined }: { readonly joined: readonly FederationView[] }): React.JSX.Element {
  const { t } = useTranslation('later');
  const linked = useLinkedGuardians();
  const code = joined.some(({ federationId }) => federationId === linked?.federationId) ? undefined : linked?.code;
  const { data: found, error } = useQuery({
    queryKey: ['linked-federation', code],
    queryFn: code === undefined ? skipToken : ({ signal }) => portalClient().findLinkedFederation(code, { signal }),
  });
  return (
    <>
      {joined.map((federation) => (
        <SectionCard key={federation.federationId} title={t('kit.guardians', { federation: federation.name })}>
          <GuardianContacts federation={federation} />
        </SectionCard>
      ))}
      {found === undefined ? (
        <ErrorNotice error={error} />
      ) : (
        <SectionCard title={t('kit.guardians', { federation: found.federation.name })}>
          <Text size="sm">{t('elsewhere.unconfirmed')}</Text>
          <GuardianContacts federation={found.federation} />
        </SectionCard>
      )}
    </>
  );
}
