import { Checkbox, Stack } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { ErrorText, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { fullName } from '../inheritance/plan/family-draft.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { NOBODY } from './enrolment/draft.js';
import { findEnrolledIdentity, keepNewName } from './enrolment/enrolled-identity.js';
import { IdentityForm } from './enrolment/identity-form.js';
import { isSamePerson } from './enrolment/same-owner.js';

function NameForm({ backups }: { readonly backups: readonly BackupOverview[] }): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const navigate = useNavigate();
  const { backupId = '' } = useParams();
  const former = findEnrolledIdentity(backupId);
  const items = backups.map(({ backupId: id, label }) => ({ id, label, under: findEnrolledIdentity(id) }));
  const [chosen, setChosen] = useState<string[]>(() =>
    items.filter(({ id, under }) => id === backupId || isSamePerson(under, former)).map(({ id }) => id),
  );
  const [isUnchanged, setUnchanged] = useState(false);
  return (
    <Page title={t('backups.rename')} text={t('newName.text')}>
      <IdentityForm
        whose="own"
        initial={{ ...NOBODY, identity: former ?? NOBODY.identity }}
        disabled={chosen.length === 0}
        onBack={() => void navigate('/backups')}
        onDone={({ identity }) => {
          const due = items.filter(({ id, under }) => chosen.includes(id) && !isSamePerson(under, identity));
          for (const { id } of due) keepNewName(id, identity);
          if (due.length === 0) setUnchanged(true);
          else void navigate('/backups');
        }}
      >
        <Checkbox.Group label={t('newName.items')} value={chosen} onChange={setChosen}>
          <Stack gap="xs" mt="xs">
            {items.map(({ id, label, under }) => (
              <Checkbox
                key={id}
                value={id}
                label={label || t('backups.unnamed')}
                description={under === null ? t('newName.unknown') : fullName(under)}
              />
            ))}
          </Stack>
        </Checkbox.Group>
        {isUnchanged ? <ErrorText>{t('newName.unchanged')}</ErrorText> : null}
      </IdentityForm>
    </Page>
  );
}

/** Asks for the owner's new name once, and marks each of her items until she has renewed it. */
export default function NamePage(): React.JSX.Element {
  const { data, error } = useOverview();
  if (data === undefined) return error === null ? <Waiting /> : <Problem error={error} />;
  return <NameForm backups={data.backups.filter(({ endsAt }) => endsAt === null)} />;
}
