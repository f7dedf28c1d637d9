import { NativeSelect, Text, TextInput } from '@mantine/core';
import { CYRILLIC_LANGUAGES, type CyrillicLanguage, type IdentityInput, plainDate } from '@wardkeep/protocol/internal';
import { AS_TYPED, BirthDateInput } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export type Whose = 'own' | 'owner' | 'beneficiary' | 'deceased';

interface IdentityFieldsProps {
  readonly whose: Whose;
  readonly identity: IdentityInput;
  readonly onChange: (identity: IdentityInput) => void;
}

const CYRILLIC = /\p{Script=Cyrillic}/u;

/** The fields of a name and a date of birth. They are in the first load, which the rules for names are too large for. */
export function IdentityFields({ whose, identity, onChange }: IdentityFieldsProps): React.JSX.Element {
  const { t } = useTranslation();
  const isOwn = whose === 'own';
  const isCyrillic = CYRILLIC.test(`${identity.surname}${identity.givenNames}`);
  const field = (name: 'surname' | 'givenNames') => ({
    label: t(`identity.${whose}.${name}`),
    value: identity[name],
    onChange: (event: React.ChangeEvent<HTMLInputElement>) => {
      onChange({ ...identity, [name]: event.currentTarget.value });
    },
  });
  return (
    <>
      <TextInput
        {...field('givenNames')}
        {...AS_TYPED}
        description={t('identity.givenNamesHint')}
        autoComplete={isOwn ? 'given-name' : 'off'}
      />
      <TextInput {...field('surname')} {...AS_TYPED} autoComplete={isOwn ? 'family-name' : 'off'} />
      <BirthDateInput
        read={plainDate}
        label={t(`identity.${whose}.dateOfBirth`)}
        value={identity.dateOfBirth}
        autoComplete={isOwn ? 'bday' : 'off'}
        onChange={(dateOfBirth) => onChange({ ...identity, dateOfBirth })}
      />
      {isCyrillic ? (
        <NativeSelect
          label={t('identity.cyrillicLanguage')}
          description={t('identity.cyrillicHint')}
          value={identity.cyrillicLanguage ?? ''}
          data={[{ value: '', label: t('identity.cyrillicUnknown') }, ...CYRILLIC_LANGUAGES]}
          onChange={(event) => {
            const language = event.currentTarget.value;
            const cyrillicLanguage = language === '' ? undefined : (language as CyrillicLanguage);
            onChange({ ...identity, cyrillicLanguage });
          }}
        />
      ) : null}
      <details className="ward-details">
        <summary>{t('identity.help')}</summary>
        <Text size="sm">{t('identity.surnameHint')}</Text>
      </details>
    </>
  );
}
