import { Fieldset, Text } from '@mantine/core';
import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { LIMITS } from '@wardkeep/protocol/internal';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NumberField } from '../../../shell/number-field.js';
import { BackupEvidence } from '../backup-evidence.js';
import { Decisions } from '../case-backups.js';
import { ClaimantCard } from './meeting.js';
import { Signature, Steps, useSigning } from './steps.js';

const MAX = LIMITS.guessLimitMaximum;
const SUGGESTED_EXTRA = 5;

/** Raises one backup's guess limit. It suggests the limit that other guardians have signed, if any. */
export function UnlockFlow({
  caseView,
  backup,
}: {
  readonly caseView: CaseView;
  readonly backup: CaseBackup;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { manifestId, path, guesses } = backup;
  const signed = caseView.unlocks.findLast((each) => each.manifestId === manifestId && each.limit > guesses.limit);
  const [limit, setLimit] = useState(signed?.limit ?? Math.min(guesses.limit + SUGGESTED_EXTRA, MAX));
  const signing = useSigning('unlock', caseView, t('unlock.done'));
  const isValid = limit > guesses.limit && limit <= MAX;
  const content = (
    <>
      <Fieldset legend={t('backup.version', { id: backup.backupId.slice(0, 8), version: backup.backupVersion })}>
        <BackupEvidence backup={backup} />
        <Text mt="sm">
          {t('backup.guesses')}: {t('backup.guessesOf', guesses)}
        </Text>
        <Decisions caseView={caseView} backup={backup} />
      </Fieldset>
      <ClaimantCard caseView={caseView} />
      <Text size="sm">{t('unlock.text')}</Text>
      <NumberField
        label={t('unlock.limit')}
        description={t('unlock.limitHint', { most: MAX })}
        error={isValid ? null : t('unlock.limitWrong', { least: guesses.limit + 1, most: MAX })}
        allowDecimal={false}
        min={guesses.limit + 1}
        max={MAX}
        value={limit}
        onChange={(value) => setLimit(Number(value))}
      />

      <Signature
        signing={signing}
        label={t('unlock.submit')}
        body={{ manifestId, path, limit }}
        parts={{ limit: isValid }}
      />
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t('unlock.open'), content }]} />;
}
