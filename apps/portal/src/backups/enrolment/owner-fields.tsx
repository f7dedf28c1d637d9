/** What the last step of an enrolment asks the owner. */
import { Checkbox, TextInput } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { AS_TYPED } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isMailFit } from '../../inheritance/plan/draft-fault.js';
import { SecretInput } from '../../shell/secret-input.js';
import { isSameMemorable } from './draft.js';
import type { OwnerDraft } from './person.js';
import { StrengthMeter } from './strength-meter.js';
import { strengthOf } from './strength.js';

/** How the owner recovers the backup. A will cannot be recovered. */
export interface RecoveryDraft {
  readonly isWill: boolean;
  readonly memorable: string;
  readonly again: string;
}

/** Why the memorable information cannot be used yet. */
export function recoveryFault({ isWill, memorable, again }: RecoveryDraft): 'missing' | 'wrong' | null {
  if (isWill) return null;
  // Text that cannot be normalised does not even equal itself.
  if (!isSameMemorable(memorable, memorable)) return 'missing';
  return isSameMemorable(memorable, again) ? null : 'wrong';
}

interface MailInputProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** Asks for the owner's warning address. Errors appear only after the owner leaves the field. */
export function MailInput({ value, onChange }: MailInputProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const [isTyping, setTyping] = useState(false);
  return (
    <TextInput
      label={t('warnings.field')}
      description={t('protect.mailHint')}
      error={isTyping || isMailFit({ mail: value }) ? null : t('family.reach.mailWrong')}
      {...AS_TYPED}
      inputMode="email"
      autoComplete="email"
      maxLength={254}
      value={value}
      onChange={(event) => {
        setTyping(true);
        onChange(event.currentTarget.value);
      }}
      onBlur={() => setTyping(false)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') setTyping(false);
      }}
    />
  );
}

interface RecoveryProps {
  readonly recovery: RecoveryDraft;
  readonly onRecovery: (recovery: RecoveryDraft) => void;
}

interface MemorableFieldsProps extends RecoveryProps {
  readonly federation: FederationView;
  readonly identity: IdentityInput;
  readonly fault: ReturnType<typeof recoveryFault>;
}

/** Asks for the memorable information twice. */
export function MemorableFields(props: MemorableFieldsProps): React.JSX.Element {
  const { federation, identity, fault, recovery, onRecovery } = props;
  const { t } = useTranslation(['app', 'later']);
  const { memorable, again } = recovery;
  const [isShown, setShown] = useState(false);
  const strength = useMemo(() => strengthOf(memorable, identity), [memorable, identity]);
  return (
    <>
      <SecretInput
        label={t('memorable.label')}
        description={t('memorable.hint')}
        error={fault === 'missing' ? t('rehearsal.missing') : null}
        visible={isShown}
        onVisibilityChange={setShown}
        value={memorable}
        onChange={(event) => onRecovery({ ...recovery, memorable: event.currentTarget.value })}
      />
      <StrengthMeter strength={strength} federation={federation} />
      <SecretInput
        label={t('rehearsal.label')}
        error={fault === 'wrong' ? t('rehearsal.wrong') : null}
        value={again}
        // The second entry must come from memory.
        onFocus={() => setShown(false)}
        onChange={(event) => onRecovery({ ...recovery, again: event.currentTarget.value })}
      />
    </>
  );
}

interface OwnerOptionsProps extends RecoveryProps {
  readonly owner: OwnerDraft;
  readonly onOwner: (owner: OwnerDraft) => void;
}

/** Her phone number, and whether the backup is a will. */
export function OwnerOptions({ owner, onOwner, recovery, onRecovery }: OwnerOptionsProps): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <>
      <TextInput
        label={t('protect.contact')}
        description={t('protect.contactHint')}
        maxLength={200}
        value={owner.contact}
        onChange={(event) => onOwner({ ...owner, contact: event.currentTarget.value })}
      />
      <Checkbox
        size="md"
        label={t('family.way.will')}
        description={t('family.way.willText')}
        checked={recovery.isWill}
        onChange={(event) => onRecovery({ ...recovery, isWill: event.currentTarget.checked })}
      />
    </>
  );
}
