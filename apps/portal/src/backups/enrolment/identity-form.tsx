import { Stack, TextInput } from '@mantine/core';
import { ErrorNotice, Form, Hint, useNow } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BackAndNext } from '../../shell/back-and-next.js';
import type { Person } from './person.js';
import { IdentityFields, type Whose } from './identity-fields.js';
import { readIdentity } from './read-identity.js';
import { StoredName } from './stored-name.js';

interface IdentityFormProps {
  readonly initial: Person;
  /** Whose name the labels ask for. Defaults to `own`, or to `owner` in a form without a contact field. */
  readonly whose?: Whose;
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

/** Asks for name, date of birth and contact, and shows them as they will be stored. */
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
  const now = useNow();
  const { normalized, error } = readIdentity(identity, now);
  const isTyped = identity.dateOfBirth !== '' && `${identity.surname}${identity.givenNames}`.trim() !== '';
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
        <IdentityFields {...{ whose, identity }} onChange={(typed) => change({ identity: typed })} />
        <div aria-live="polite">
          {normalized === null ? null : (
            <section className="ward-card">
              <Hint>{t('identity.compare')}</Hint>
              <StoredName identity={identity} normalized={normalized} />
            </section>
          )}
        </div>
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
