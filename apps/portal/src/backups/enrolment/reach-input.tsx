import { Text, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { AS_TYPED } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Reach } from './person.js';
import { hasDigit, type ReachFault, readReach } from './read-reach.js';

/** An entry under “Phone or email”, and what it says. */
export interface ReachEntry {
  readonly text: string;
  /** Empty while there is a fault. */
  readonly reach: Reach;
  readonly fault: ReachFault | null;
  /** Each number as it was understood. */
  readonly understood: readonly { readonly number: string; readonly country: string | null }[];
}

/**
 * Reads the entry. The world's numbering plans are fetched only once it has a digit.
 *
 * @param kept - her stored contact text, or the number on her slip
 */
export function useReachEntry(text: string, kept: string, { guardians }: FederationView): ReachEntry {
  const { data: numbers } = useQuery({
    queryKey: ['phone-numbers'],
    queryFn: () => import('@wardkeep/protocol/internal/phone-number'),
    enabled: text.split(/[\s,;/]/).some((word) => hasDigit(word) && !word.includes('@')),
    staleTime: Infinity,
    networkMode: 'always',
  });
  const read = readReach(text, { kept, nearby: [[kept], guardians.map(({ contact }) => contact)], numbers });
  if (typeof read === 'string') return { text, reach: { contact: '', mail: '' }, fault: read, understood: [] };
  const understood = numbers?.findPhoneNumbers(read.contact).map((number) => ({
    number: numbers.formatPhoneNumber(number),
    country: numbers.findPhoneCountry([number]),
  }));
  return { text, reach: read, fault: null, understood: understood ?? [] };
}

interface ReachInputProps {
  readonly entry: ReachEntry;
  /** Shown if the entry itself has no fault. */
  readonly error?: string | null;
  readonly onChange: (text: string) => void;
}

/** Asks how guardians warn the owner. A fault appears only after she leaves the field. */
export function ReachInput({ entry, error = null, onChange }: ReachInputProps): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  const { text, fault, understood } = entry;
  const [isTyping, setTyping] = useState(false);
  const countries = new Intl.DisplayNames(i18n.language, { type: 'region' });
  return (
    <div>
      <TextInput
        label={t('warnings.field')}
        description={t('protect.reachHint')}
        error={isTyping || fault === null || fault === 'loading' ? error : t(`warnings.faults.${fault}`)}
        {...AS_TYPED}
        inputMode="email"
        autoComplete="off"
        value={text}
        onChange={(event) => {
          setTyping(true);
          onChange(event.currentTarget.value);
        }}
        onBlur={() => setTyping(false)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') setTyping(false);
        }}
      />
      <div aria-live="polite">
        {understood.map(({ number, country }) => (
          <Text key={number} size="sm" fw={600} mt={4}>
            {t('warnings.understood', { number })} {country === null ? null : `(${countries.of(country) ?? country})`}
          </Text>
        ))}
      </div>
    </div>
  );
}
