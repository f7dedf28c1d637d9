import { Anchor, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { BackAndNext } from '../../shell/back-and-next.js';
import { BeneficiaryForm } from './beneficiary-form.js';
import { choiceOf, type HeirsChoice } from './heirs-choice.js';
import { WhoGetsThis } from './who-gets-this.js';

interface FirstPeopleProps {
  readonly backups: readonly BackupOverview[];
  readonly choice: HeirsChoice;
  readonly onChange: (choice: HeirsChoice) => void;
  readonly onBack: () => void;
  readonly onDone: () => void;
}

/** The first step of a new plan: one person's form, which becomes a list once there are more. */
export function FirstPeople({ backups, choice, onChange, onBack, onDone }: FirstPeopleProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const now = useNow(60_000);
  const people = choice.to === 'people' ? choice.people : [];
  const [view, setView] = useState<'one' | 'another' | 'list'>(people.length > 1 ? 'list' : 'one');
  if (view !== 'one') {
    return (
      <WhoGetsThis
        known={{ plans: [], backupId: undefined, now }}
        guardians={[]}
        startsWithForm={view === 'another'}
        {...{ choice, onChange }}
      >
        <BackAndNext onBack={onBack} onNext={onDone} disabled={choice.to === 'nobody'} />
      </WhoGetsThis>
    );
  }
  return (
    <>
      {backups.length === 0 ? null : (
        <Text size="sm">
          {t('who.existing')}{' '}
          <Anchor inherit underline="always" component={Link} to="/backups">
            {t('kit.toBackups')}
          </Anchor>
        </Text>
      )}
      <BeneficiaryForm
        guardians={[]}
        initial={people[0]}
        onBack={onBack}
        onDone={(person) => {
          onChange(choiceOf([person], 1, now));
          onDone();
        }}
        onAnother={(person) => {
          onChange(choiceOf([person], 1, now));
          setView('another');
        }}
      />
    </>
  );
}
