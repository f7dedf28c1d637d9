import { Alert, Button, Fieldset, Stack, TextInput } from '@mantine/core';
import { isMailAddress } from '@wardkeep/protocol/internal';
import { AS_TYPED, ErrorNotice, Icon, useNow, Hint } from '@wardkeep/ui';
import { type ReactNode, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { IdentityForm } from '../../backups/enrolment/identity-form.js';
import {
  checkOtherNames,
  type Claimant,
  MAX_OTHER_NAMES,
  type HeirsDraft,
  type OtherName,
  addedSpellings,
} from './draft.js';
import { fullName } from '../../shell/full-name.js';

function OtherNames(props: {
  readonly names: readonly OtherName[];
  /** Used for a name whose given names are left empty. */
  readonly givenNames: string;
  readonly onChange: (names: readonly OtherName[]) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { names, onChange } = props;
  const change = (at: number, next: Partial<OtherName>): void =>
    onChange(names.map((name, place) => (place === at ? { ...name, ...next } : name)));
  return (
    <Stack gap="sm">
      {names.map((name, at) => (
        <Fieldset key={at} legend={t('heirs.otherName', { number: at + 1 })}>
          <Stack gap="sm">
            {(['givenNames', 'surname'] as const).map((part) => (
              <TextInput
                key={part}
                {...AS_TYPED}
                autoComplete="off"
                label={t(`identity.deceased.${part}`)}
                placeholder={part === 'givenNames' ? props.givenNames : undefined}
                value={name[part]}
                onChange={(event) => change(at, { [part]: event.currentTarget.value })}
              />
            ))}
          </Stack>
        </Fieldset>
      ))}
      {names.length < MAX_OTHER_NAMES ? (
        <div>
          <Button
            variant="default"
            leftSection={<Icon name="plus" />}
            onClick={() => onChange([...names, { surname: '', givenNames: '' }])}
          >
            {t('heirs.addName')}
          </Button>
        </div>
      ) : null}
    </Stack>
  );
}

/** Asks for the deceased's identity, including other names. */
export function DeadForm(props: {
  readonly draft: HeirsDraft;
  readonly onTyped: (draft: HeirsDraft) => void;
  readonly onBack: () => void;
  readonly onDone: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { draft, onTyped, onBack, onDone } = props;
  const now = useNow();
  const spellings = addedSpellings(draft).map(fullName);
  const [error, setError] = useState<unknown>(null);
  const done = (): void => {
    try {
      checkOtherNames(draft, now);
    } catch (thrown) {
      setError(thrown);
      return;
    }
    onDone();
  };
  return (
    <>
      <Alert color="yellow" variant="light" role="note" icon={<Icon name="warning" />}>
        {t(draft.isFromPaper ? 'heirs.nameFromPaper' : 'heirs.nameMustMatch')}
      </Alert>
      <IdentityForm
        whose="deceased"
        initial={{ identity: draft.dead, contact: '' }}
        onTyped={({ identity }) => onTyped({ ...draft, dead: identity })}
        onBack={onBack}
        onDone={done}
      >
        <OtherNames
          givenNames={draft.dead.givenNames}
          names={draft.otherNames}
          onChange={(otherNames) => onTyped({ ...draft, otherNames })}
        />
        {spellings.length === 0 ? null : <Hint>{t('spellings.heirs', { names: spellings.join(', ') })}</Hint>}
        <ErrorNotice error={error} />
      </IdentityForm>
    </>
  );
}

/** Together with the language tag, these fit the 200 characters of a claim's contact text. */
const MAX_EMAIL_LENGTH = 140;
const MAX_PHONE_LENGTH = 50;

/** Asks for the claimant's identity, email address and phone number. */
export function SelfForm(props: {
  readonly self: Claimant;
  readonly onTyped: (self: Claimant) => void;
  readonly onBack: () => void;
  readonly onDone: () => void;
  readonly next: string;
  readonly emailHint: string;
  readonly children?: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { self, onTyped, onBack, onDone, next, emailHint, children } = props;
  const emailField = useRef<HTMLInputElement>(null);
  const [isSent, setSent] = useState(false);
  // An empty field is accepted, because not everyone has email.
  const isEmailWrong = self.email.trim() !== '' && !isMailAddress(self.email);
  const done = (): void => {
    setSent(true);
    if (isEmailWrong) emailField.current?.focus();
    else onDone();
  };
  return (
    <IdentityForm
      whose="own"
      initial={{ identity: self.identity, contact: '' }}
      next={next}
      onTyped={({ identity }) => onTyped({ ...self, identity })}
      onBack={onBack}
      onDone={done}
    >
      <TextInput
        {...AS_TYPED}
        ref={emailField}
        label={t('heirs.email')}
        description={emailHint}
        error={isSent && isEmailWrong ? t('heirs.emailWrong') : null}
        inputMode="email"
        autoComplete="email"
        maxLength={MAX_EMAIL_LENGTH}
        value={self.email}
        onChange={(event) => onTyped({ ...self, email: event.currentTarget.value })}
      />
      <TextInput
        type="tel"
        label={t('heirs.phone')}
        autoComplete="tel"
        maxLength={MAX_PHONE_LENGTH}
        value={self.phone}
        onChange={(event) => onTyped({ ...self, phone: event.currentTarget.value })}
      />
      {children}
    </IdentityForm>
  );
}
