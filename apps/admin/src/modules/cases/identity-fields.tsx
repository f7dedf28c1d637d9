import { Alert, NativeSelect, SimpleGrid, Text, TextInput } from '@mantine/core';
import type { VoteRequest } from '@wardkeep/operator';
import {
  CYRILLIC_LANGUAGES,
  type IdentityInput,
  isProtocolError,
  type NormalizedIdentity,
  normalizeIdentity,
  plainDate,
  plainText,
} from '@wardkeep/protocol/internal';
import { AS_TYPED, BirthDateInput, Hint, Icon, useNow, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export interface IdentityDraft {
  readonly surname: string;
  readonly givenNames: string;
  readonly dateOfBirth: string;
  /** Empty unless the name is in Cyrillic and in one of `CYRILLIC_LANGUAGES`. */
  readonly cyrillicLanguage: string;
}
type Identity = Extract<VoteRequest, { decision: 'approve' }>['identity'];

export const EMPTY_IDENTITY: IdentityDraft = { surname: '', givenNames: '', dateOfBirth: '', cyrillicLanguage: '' };

function readIdentity(identity: IdentityInput, now: number): NormalizedIdentity | Error {
  try {
    return normalizeIdentity(identity, now);
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return error;
  }
}

/** The normalized name that is compared with the claim, in both transliterations if there are two, with warnings. */
function IdentityRead({ identity }: { readonly identity: IdentityInput }): React.JSX.Element {
  const { t } = useTranslation();
  const normalized = readIdentity(identity, useNow());
  if (normalized instanceof Error)
    return (
      <div style={{ gridColumn: '1 / -1' }}>
        <ErrorNotice error={normalized} />
      </div>
    );
  return (
    <div aria-live="polite" style={{ gridColumn: '1 / -1' }}>
      <Hint>{t('identity.compare')}</Hint>
      <Text className="ward-mono" translate="no" style={{ overflowWrap: 'anywhere' }}>
        {normalized.display}
      </Text>
      {normalized.warnings.map((warning) => (
        <Alert key={warning} color="yellow" variant="light" mt="sm" icon={<Icon name="info" />}>
          {t(`identity.warnings.${warning}`)}
        </Alert>
      ))}
    </div>
  );
}

export function identityOf(draft: IdentityDraft): Identity {
  const language = CYRILLIC_LANGUAGES.find((each) => each === draft.cyrillicLanguage);
  return {
    surname: plainText(draft.surname),
    givenNames: plainText(draft.givenNames),
    dateOfBirth: draft.dateOfBirth,
    ...(language === undefined ? {} : { cyrillicLanguage: language }),
  };
}

export const isDateTyped = (date: string): boolean => /^[1-9]\d{3}-(\d{2}|XX)-(\d{2}|XX)$/i.test(date);

export const isIdentityTyped = (draft: IdentityDraft): boolean =>
  draft.surname.trim() + draft.givenNames.trim() !== '' && isDateTyped(draft.dateOfBirth);

interface Props {
  readonly value: IdentityDraft;
  readonly onChange: (value: IdentityDraft) => void;
}

export function IdentityFields({ value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const isCyrillic = /\p{Script=Cyrillic}/u.test(value.surname + value.givenNames);
  return (
    <SimpleGrid type="container" cols={{ base: 1, '30rem': 2 }}>
      <TextInput
        label={t('identity.surname')}
        description={t('identity.surnameHint')}
        {...AS_TYPED}
        autoComplete="off"
        maxLength={200}
        value={value.surname}
        onChange={(event) => onChange({ ...value, surname: event.currentTarget.value })}
      />
      <TextInput
        label={t('identity.givenNames')}
        {...AS_TYPED}
        autoComplete="off"
        maxLength={200}
        value={value.givenNames}
        onChange={(event) => onChange({ ...value, givenNames: event.currentTarget.value })}
      />
      <BirthDateInput
        read={plainDate}
        label={t('identity.dateOfBirth')}
        value={value.dateOfBirth}
        onChange={(dateOfBirth) => onChange({ ...value, dateOfBirth })}
      />
      {isCyrillic ? (
        <NativeSelect
          size="md"
          label={t('identity.cyrillic')}
          value={value.cyrillicLanguage}
          data={[
            { value: '', label: t('identity.cyrillicOther') },
            ...CYRILLIC_LANGUAGES.map((code) => ({ value: code, label: t(`identity.languages.${code}`) })),
          ]}
          onChange={(event) => onChange({ ...value, cyrillicLanguage: event.currentTarget.value })}
        />
      ) : null}
      {isIdentityTyped(value) ? <IdentityRead identity={identityOf(value)} /> : null}
    </SimpleGrid>
  );
}
