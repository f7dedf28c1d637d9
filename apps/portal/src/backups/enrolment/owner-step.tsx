import { Checkbox, TextInput } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { AS_TYPED, Hint } from '@wardkeep/ui';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isMailFit } from '../../inheritance/plan/draft-fault.js';
import { SecretInput } from '../../shell/secret-input.js';
import { isSameMemorable, type Person } from './draft.js';
import { Folded } from './folded.js';
import { IdentityForm } from './identity-form.js';
import { StrengthMeter } from './strength-meter.js';
import { strengthOf } from './strength.js';

/** The owner's details, none of them secret. */
export interface OwnerDraft extends Person {
  readonly mail: string;
}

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
function MailInput({ value, onChange }: MailInputProps): React.JSX.Element {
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

interface OwnerStepProps {
  readonly federation: FederationView;
  readonly owner: OwnerDraft;
  readonly recovery: RecoveryDraft;
  /** What a renewal does with the memorable information. */
  readonly note: string | null;
  readonly onOwner: (owner: OwnerDraft) => void;
  readonly onRecovery: (recovery: RecoveryDraft) => void;
  readonly onBack: () => void;
  readonly onDone: () => void;
}

/** Asks for the owner's name, warning address and memorable information. */
export function OwnerStep(props: OwnerStepProps): React.JSX.Element {
  const { federation, owner, recovery, onOwner, onRecovery, onBack, onDone } = props;
  const { t } = useTranslation(['app', 'later']);
  const { isWill, memorable, again } = recovery;
  const [fault, setFault] = useState<ReturnType<typeof recoveryFault>>(null);
  const [isShown, setShown] = useState(false);
  const strength = useMemo(() => strengthOf(memorable, owner.identity), [memorable, owner.identity]);
  const change = (next: Partial<RecoveryDraft>): void => {
    setFault(null);
    onRecovery({ ...recovery, ...next });
  };
  return (
    <IdentityForm
      whose="own"
      initial={owner}
      onTyped={({ identity }) => onOwner({ ...owner, identity })}
      onBack={onBack}
      onDone={() => {
        const found = recoveryFault(recovery);
        setFault(found);
        if (found === null && isMailFit(owner)) onDone();
      }}
    >
      <MailInput value={owner.mail} onChange={(mail) => onOwner({ ...owner, mail })} />
      {isWill ? null : (
        <>
          {props.note === null ? null : <Hint>{props.note}</Hint>}
          <SecretInput
            label={t('memorable.label')}
            description={t('memorable.hint')}
            error={fault === 'missing' ? t('rehearsal.missing') : null}
            visible={isShown}
            onVisibilityChange={setShown}
            value={memorable}
            onChange={(event) => change({ memorable: event.currentTarget.value })}
          />
          <StrengthMeter strength={strength} federation={federation} />
          <SecretInput
            label={t('rehearsal.label')}
            error={fault === 'wrong' ? t('rehearsal.wrong') : null}
            value={again}
            // The second entry must come from memory.
            onFocus={() => setShown(false)}
            onChange={(event) => change({ again: event.currentTarget.value })}
          />
          <Hint>{t('memorable.nobodyKnows')}</Hint>
        </>
      )}
      <Folded title={t('protect.more')} mustShow={isWill}>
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
          checked={isWill}
          onChange={(event) => change({ isWill: event.currentTarget.checked })}
        />
      </Folded>
    </IdentityForm>
  );
}
