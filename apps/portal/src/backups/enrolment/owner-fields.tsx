/** What the last step of an enrolment asks the owner. */
import { Checkbox, Radio, Stack } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { SecretInput } from '../../shell/secret-input.js';
import { isSameMemorable } from './draft.js';
import { StrengthMeter } from './strength-meter.js';
import { strengthOf } from './strength.js';

const LOCKS = ['name', 'memorable'] as const;

/** How the owner recovers the backup. A will cannot be recovered. */
export interface RecoveryDraft {
  readonly isWill: boolean;
  /** Null until she has chosen. */
  readonly lock: (typeof LOCKS)[number] | null;
  readonly memorable: string;
  readonly again: string;
}

export const isByName = ({ isWill, lock }: RecoveryDraft): boolean => !isWill && lock === 'name';

/** Why the backup cannot be locked yet. */
export function recoveryFault(recovery: RecoveryDraft): 'unchosen' | 'missing' | 'wrong' | null {
  const { isWill, lock, memorable, again } = recovery;
  if (isWill || lock === 'name') return null;
  if (lock === null) return 'unchosen';
  // Text that cannot be normalised does not even equal itself.
  if (!isSameMemorable(memorable, memorable)) return 'missing';
  return isSameMemorable(memorable, again) ? null : 'wrong';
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

/** The one question that decides the lock. The app cannot know what a seed holds, so only she can answer it. */
export function LockQuestion(props: Omit<MemorableFieldsProps, 'identity'>): React.JSX.Element {
  const { federation, fault, recovery, onRecovery } = props;
  const { t } = useTranslation('later');
  return (
    <Radio.Group
      size="md"
      label={t('lock.question')}
      error={fault === 'unchosen' ? t('lock.unchosen') : null}
      value={recovery.lock}
      onChange={(lock) => onRecovery({ ...recovery, lock })}
    >
      <Stack gap="xs" mt="xs">
        {LOCKS.map((lock) => (
          <Radio
            key={lock}
            size="md"
            value={lock}
            data-invalid={fault === 'unchosen' || undefined}
            label={t(`lock.${lock}.label`)}
            description={t(`lock.${lock}.text`, { needed: federation.size.recoverThreshold })}
          />
        ))}
      </Stack>
    </Radio.Group>
  );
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

export function WillOption({ recovery, onRecovery }: RecoveryProps): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Checkbox
      size="md"
      label={t('family.way.will')}
      description={t('family.way.willText')}
      checked={recovery.isWill}
      onChange={(event) => onRecovery({ ...recovery, isWill: event.currentTarget.checked })}
    />
  );
}
