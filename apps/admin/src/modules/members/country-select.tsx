import { NativeSelect } from '@mantine/core';
import { findPhoneCountry, PHONE_COUNTRIES } from '@wardkeep/protocol/internal/phone-number';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../api/queries.js';

/** The country of this guardian's own number, or else the one that the other guardians' numbers share. */
export function useGuardiansCountry(): string | undefined {
  const guardians = useFederation().data?.config?.guardians;
  return useMemo(() => {
    const all = guardians ?? [];
    const groups = [all.filter(({ self }) => self), all].map((group) => group.map(({ contact }) => contact));
    return findPhoneCountry(...groups) ?? undefined;
  }, [guardians]);
}

export function CountrySelect(props: {
  /** A number that lacks its country code. */
  readonly number: string;
  readonly value: string | undefined;
  readonly onChange: (country: string) => void;
}): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const { language } = i18n;
  const countries = useMemo(() => {
    const names = new Intl.DisplayNames(language, { type: 'region' });
    const all = PHONE_COUNTRIES.map((value) => ({ value, label: names.of(value) ?? value }));
    return all.toSorted((a, b) => a.label.localeCompare(b.label, language));
  }, [language]);
  return (
    <NativeSelect
      size="md"
      label={t('memberList.ask.country')}
      description={t('memberList.ask.countryHint', { number: props.number })}
      value={props.value ?? ''}
      data={[{ value: '', label: t('memberList.ask.choose'), disabled: true }, ...countries]}
      onChange={(event) => props.onChange(event.currentTarget.value)}
    />
  );
}
