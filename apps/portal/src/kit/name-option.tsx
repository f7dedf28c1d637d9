import { Checkbox, Stack, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NOBODY } from '../backups/enrolment/person.js';
import { keepEnrolledIdentity, ownerNameOf } from '../backups/enrolment/enrolled-identity.js';
import { IdentityForm } from '../backups/enrolment/identity-form.js';

export interface NameChoice {
  readonly isIncluded: boolean;
  readonly setIncluded: (isIncluded: boolean) => void;
  /** What the owner typed on this page, and for which backups. */
  readonly typed: { readonly identity: IdentityInput; readonly backupIds: readonly string[] } | null;
  readonly keep: (identity: IdentityInput, backupIds: readonly string[]) => void;
  readonly findOwner: (backupId: string) => IdentityInput | null;
}

/** Whether papers carry the owner's name and date of birth. They do by default. */
export function useNameChoice(backups: readonly BackupOverview[]): NameChoice {
  const [isIncluded, setIncluded] = useState(true);
  const [typed, setTyped] = useState<NameChoice['typed']>(null);
  const keep: NameChoice['keep'] = (identity, backupIds) => {
    for (const backupId of backupIds) keepEnrolledIdentity(backupId, identity);
    setTyped({ identity, backupIds });
  };
  const findOwner: NameChoice['findOwner'] = (backupId) => {
    const backup = backups.find((each) => each.backupId === backupId);
    return isIncluded && backup !== undefined ? ownerNameOf(backup) : null;
  };
  return { isIncluded, setIncluded, typed, keep, findOwner };
}

/** The opt-out, and a form for the backups in `unnamed`, whose name this device does not know. */
export function NameOption(props: {
  readonly choice: NameChoice;
  readonly unnamed: readonly string[];
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const { isIncluded, setIncluded, typed, keep } = props.choice;
  // The form stays after it was used, so that a typo can be corrected.
  const backupIds = typed?.backupIds ?? props.unnamed;
  return (
    <Stack gap="sm">
      <Checkbox
        size="md"
        label={t('paper.include')}
        description={t('paper.includeText')}
        checked={isIncluded}
        onChange={(event) => setIncluded(event.currentTarget.checked)}
      />
      {isIncluded && backupIds.length > 0 ? (
        <details className="ward-details ward-card" open={typed === null}>
          <summary>{t(typed === null ? 'paper.ask' : 'paper.correct')}</summary>
          <Text size="sm" mb="md">
            {t('paper.askText')}
          </Text>
          <IdentityForm
            whose="own"
            initial={{ ...NOBODY, identity: typed?.identity ?? NOBODY.identity }}
            next={t('paper.askAction')}
            onDone={({ identity }) => keep(identity, backupIds)}
          />
        </details>
      ) : null}
    </Stack>
  );
}
