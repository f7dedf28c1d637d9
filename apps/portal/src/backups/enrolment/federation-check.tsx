import { Anchor, Checkbox, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { toAsciiDigits } from '@wardkeep/protocol/internal';
import { PublicWords, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PaperWords } from '../../links/paper-words.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { WindingDownNotice } from '../../shell/winding-down-notice.js';

interface FingerprintCheckProps {
  readonly federation: FederationView;
  /** True if only the fingerprint authenticates the federation. */
  readonly mustCompare: boolean;
  /** The kit or letter whose code led here. */
  readonly paper?: PaperWords | undefined;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}

/** The twelve public words, with the box that confirms the comparison. */
export function FingerprintWords(props: FingerprintCheckProps): React.JSX.Element {
  const { federation, mustCompare, paper, checked, onChange } = props;
  const { t } = useTranslation('later');
  const hasEarlierWords = (federation.earlierFingerprints ?? []).length > 0;
  const withoutPaper = hasEarlierWords ? 'federation.paper.unscanned' : 'federation.fingerprintText';
  const compared = hasEarlierWords ? 'federation.comparedOrPrinted' : 'federation.compared';
  const known = hasEarlierWords ? 'federation.comparedKnownOrPrinted' : 'federation.comparedOrKnown';
  return (
    <>
      <Text>{t(paper ? `federation.paper.${paper.kind}` : withoutPaper)}</Text>
      <PublicWords
        kind="fingerprint"
        words={paper?.words ?? federation.fingerprint}
        label={t('federation.fingerprint')}
      />
      {paper === undefined ? <EarlierWords federation={federation} /> : null}
      {paper?.isEarlier === true ? <CurrentWords federation={federation} /> : null}
      <Checkbox
        size="md"
        label={t(paper ? 'federation.matches' : mustCompare ? compared : known)}
        checked={checked}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
    </>
  );
}

/** A federation's name, guardians and fingerprint. */
export function FingerprintCheck(props: FingerprintCheckProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { federation } = props;
  const { guardians, approvalThreshold: approvals } = federation.size;
  return (
    <>
      <WindingDownNotice federation={federation} />
      <SectionCard title={federation.name} text={t('federation.rule', { guardians, approvals })}>
        <GuardianContacts federation={federation} />
        <FingerprintWords {...props} />
      </SectionCard>
    </>
  );
}

interface FederationCheckProps extends Pick<FingerprintCheckProps, 'federation' | 'mustCompare' | 'paper'> {
  readonly onBack: () => void;
  readonly onDone: () => void;
  readonly loading?: boolean;
}

/** {@link FingerprintCheck} as a step of its own. */
export function FederationCheck({
  onBack,
  onDone,
  loading = false,
  ...check
}: FederationCheckProps): React.JSX.Element {
  const [isCompared, setCompared] = useState(false);
  return (
    <Stack gap="lg">
      <FingerprintCheck {...check} checked={isCompared} onChange={setCompared} />
      <BackAndNext onBack={onBack} onNext={onDone} disabled={!isCompared} loading={loading} />
    </Stack>
  );
}

/** A guardian who is asked about an old paper reads out today's words. */
function CurrentWords({ federation }: { readonly federation: FederationView }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <details className="ward-details">
      <summary>{t('federation.current')}</summary>
      <Stack gap="sm">
        <Text size="sm">{t('federation.currentText')}</Text>
        <Text fw={600} translate="no">
          {federation.fingerprint.join(' ')}
        </Text>
      </Stack>
    </details>
  );
}

/** Papers printed before a reshare show an earlier fingerprint. */
function EarlierWords({ federation }: { readonly federation: FederationView }): React.JSX.Element | null {
  const { t } = useTranslation('later');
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
const isPhone = (contact: string): boolean => /^\+?[\d ()-]{6,}$/.test(toAsciiDigits(contact));

/** Renders a mail address or phone number as a link. */
export function Contact({ contact }: { readonly contact: string }): React.JSX.Element {
  if (isMail(contact)) return <Anchor href={`mailto:${contact}`}>{contact}</Anchor>;
  if (isPhone(contact)) return <Anchor href={`tel:${toAsciiDigits(contact).replace(/[^+\d]/g, '')}`}>{contact}</Anchor>;
  return <Text component="span">{contact}</Text>;
}

interface GuardianContactsProps {
  readonly federation: {
    readonly guardians: readonly Pick<FederationView['guardians'][number], 'index' | 'name' | 'contact'>[];
  };
}

export function GuardianContacts({ federation }: GuardianContactsProps): React.JSX.Element {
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
