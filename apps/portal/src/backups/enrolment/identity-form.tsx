import { Alert, NativeSelect, Stack, Text, TextInput } from '@mantine/core';
import {
  CYRILLIC_LANGUAGES,
  type CyrillicLanguage,
  normalizeIdentity,
  ProtocolError,
  plainDate,
} from '@wardkeep/protocol/internal';
import { AS_TYPED, BirthDateInput, ErrorNotice, Form, Hint, Icon, useNow } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';
import type { Person } from './draft.js';

interface IdentityFormProps {
  readonly initial: Person;
  /** Whose name the labels ask for. Defaults to `own`, or to `owner` in a form without a contact field. */
  readonly whose?: 'own' | 'owner' | 'beneficiary' | 'deceased';
  /** Omit to hide the contact field. */
  readonly contactHint?: string;
  /** Called on every keystroke. */
  readonly onTyped?: (person: Person) => void;
  readonly onBack?: () => void;
  readonly onDone: (person: Person) => void;
  /** Accepts a name that the current rules reject. */
  readonly alsoAccepts?: (identity: Person['identity'], now: number) => boolean;
  readonly next?: string | undefined;
  /** Blocks submitting. */
  readonly disabled?: boolean;
  readonly children?: ReactNode;
}

const CYRILLIC = /\p{Script=Cyrillic}/u;

function readIdentity(identity: Person['identity'], now: number) {
  try {
    return { normalized: normalizeIdentity(identity, now), error: null };
  } catch (error) {
    if (error instanceof ProtocolError) return { normalized: null, error };
    throw error;
  }
}

/** Asks for name, date of birth and contact, and shows the normalized identity to compare with the passport. */
export function IdentityForm(props: IdentityFormProps): React.JSX.Element {
  const { t } = useTranslation();
  const [identity, setIdentity] = useState(props.initial.identity);
  const [contact, setContact] = useState(props.initial.contact);
  const change = (next: Partial<Person>): void => {
    const person = { identity, contact, ...next };
    setIdentity(person.identity);
    setContact(person.contact);
    props.onTyped?.(person);
  };
  const [isSent, setSent] = useState(false);
  const isReached = props.contactHint !== undefined;
  const { whose = isReached ? 'own' : 'owner', disabled = false } = props;
  const isOwn = whose === 'own';
  const now = useNow();
  const { normalized, error } = readIdentity(identity, now);
  const isTyped = identity.dateOfBirth !== '' && `${identity.surname}${identity.givenNames}`.trim() !== '';
  const isCyrillic = CYRILLIC.test(`${identity.surname}${identity.givenNames}`);
  const field = (name: 'surname' | 'givenNames') => ({
    label: t(`identity.${whose}.${name}`),
    value: identity[name],
    onChange: (event: React.ChangeEvent<HTMLInputElement>) => {
      change({ identity: { ...identity, [name]: event.currentTarget.value } });
    },
  });
  return (
    <Form
      noValidate
      onSubmit={() => {
        if (disabled) return;
        setSent(true);
        if (normalized !== null || props.alsoAccepts?.(identity, now) === true)
          props.onDone({ identity, contact: contact.trim() });
      }}
    >
      <Stack gap="lg">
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
          onChange={(dateOfBirth) => change({ identity: { ...identity, dateOfBirth } })}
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
              change({ identity: { ...identity, cyrillicLanguage } });
            }}
          />
        ) : null}
        <div aria-live="polite">
          {normalized === null ? null : (
            <section className="ward-card">
              <Hint>{t('identity.compare')}</Hint>
              <Text fw={650} size="lg" translate="no" style={{ overflowWrap: 'anywhere' }}>
                {normalized.display}
              </Text>
              {normalized.warnings.map((warning) => (
                <Alert key={warning} color="yellow" variant="light" mt="sm" icon={<Icon name="info" />}>
                  {t(`identity.warnings.${warning}`)}
                </Alert>
              ))}
            </section>
          )}
        </div>
        <details className="ward-details">
          <summary>{t('identity.help')}</summary>
          <Text size="sm">{t('identity.surnameHint')}</Text>
        </details>
        {(isTyped || isSent) && normalized === null ? <ErrorNotice error={error} /> : null}
        {isReached ? (
          <TextInput
            label={t('identity.contact')}
            description={props.contactHint}
            value={contact}
            maxLength={200}
            onChange={(event) => change({ contact: event.currentTarget.value })}
          />
        ) : null}
        {props.children}
        <BackAndNext onBack={props.onBack} next={props.next} disabled={disabled} />
      </Stack>
    </Form>
  );
}
