import { Alert, Anchor, Checkbox, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Icon, PublicWords, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';
import { WindingDownNotice } from '../../shell/winding-down-notice.js';

interface FederationCheckProps {
  readonly federation: FederationView;
  /** True if only the fingerprint authenticates the federation. */
  readonly mustCompare: boolean;
  readonly onBack: () => void;
  readonly onDone: () => void;
  readonly loading?: boolean;
}

/** A federation's name, guardians and fingerprint, to compare by phone. */
export function FederationCheck(props: FederationCheckProps): React.JSX.Element {
  const { t } = useTranslation();
  const { federation, mustCompare, onBack, onDone, loading = false } = props;
  const [isCompared, setCompared] = useState(false);
  const hasEarlierWords = (federation.earlierFingerprints ?? []).length > 0;
  const compared = hasEarlierWords ? 'federation.comparedOrPrinted' : 'federation.compared';
  const known = hasEarlierWords ? 'federation.comparedKnownOrPrinted' : 'federation.comparedOrKnown';
  return (
    <Stack gap="lg">
      <WindingDownNotice federation={federation} />
      <SectionCard
        title={federation.name}
        text={t('federation.rule', {
          guardians: federation.size.guardians,
          approvals: federation.size.approvalThreshold,
        })}
      >
        <GuardianContacts federation={federation} />
      </SectionCard>
      <SectionCard title={t('federation.fingerprint')} text={t('federation.fingerprintText')}>
        <PublicWords kind="fingerprint" words={federation.fingerprint} label={t('federation.fingerprint')} />
        <EarlierWords federation={federation} />
        <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
          {t('federation.otherWords')}
        </Alert>
        <Checkbox
          size="md"
          label={t(mustCompare ? compared : known)}
          checked={isCompared}
          onChange={(event) => setCompared(event.currentTarget.checked)}
        />
      </SectionCard>
      <BackAndNext onBack={onBack} onNext={onDone} disabled={!isCompared} loading={loading} />
    </Stack>
  );
}

/** Papers printed before a reshare show an earlier fingerprint. */
function EarlierWords({ federation }: { readonly federation: FederationView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { earlierFingerprints = [] } = federation;
  if (earlierFingerprints.length === 0) return null;
  return (
    <details className="ward-details">
      <summary>{t('federation.earlier')}</summary>
      <Stack gap="sm">
        <Text size="sm">{t('federation.earlierText')}</Text>
        {earlierFingerprints.map(({ epoch, words }) => (
          <Text key={epoch} fw={600} translate="no">
            {words.join(' ')}
          </Text>
        ))}
      </Stack>
    </details>
  );
}

const isMail = (contact: string): boolean => /^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(contact);
const isPhone = (contact: string): boolean => /^\+?[\d ()-]{6,}$/.test(contact);

/** Renders a mail address or phone number as a link. */
export function Contact({ contact }: { readonly contact: string }): React.JSX.Element {
  if (isMail(contact)) return <Anchor href={`mailto:${contact}`}>{contact}</Anchor>;
  if (isPhone(contact)) return <Anchor href={`tel:${contact.replace(/[^+\d]/g, '')}`}>{contact}</Anchor>;
  return <Text component="span">{contact}</Text>;
}

export function GuardianContacts({ federation }: { readonly federation: FederationView }): React.JSX.Element {
  return (
    <ul className="portal-rows">
      {federation.guardians.map(({ index, name, contact }) => (
        <li key={index}>
          <Text component="span" fw={600}>
            {name}
          </Text>
          <Contact contact={contact} />
        </li>
      ))}
    </ul>
  );
}
