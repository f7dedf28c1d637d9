import { Checkbox, Stack, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { isSamePerson, itemsOfPerson } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { ErrorNotice, ErrorText, Page, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { NOBODY } from './enrolment/person.js';
import { ownerNameOf, withOwnerName } from './enrolment/enrolled-identity.js';
import { IdentityForm } from './enrolment/identity-form.js';
import { Folded } from './enrolment/folded.js';
import { NewSlip } from './enrolment/new-slip.js';
import { presentNameOf } from './enrolment/same-owner.js';
import { UnrestoredNotice } from './unrestored-notice.js';
import { fullName } from '../shell/full-name.js';
import { UnfinishedNotice } from './missing-items-notices.js';

function NameForm({ backups }: { readonly backups: readonly BackupOverview[] }): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const navigate = useNavigate();
  const { backupId = '' } = useParams();
  const task = useTask();
  const now = useNow(60_000);
  const former = presentNameOf(backups.filter((each) => each.backupId === backupId));
  const items = backups.map((each) => ({ id: each.backupId, label: each.label, under: ownerNameOf(each) }));
  const [chosen, setChosen] = useState(() => [
    ...new Set([backupId, ...itemsOfPerson(backups.map(withOwnerName), former, now).map((each) => each.backupId)]),
  ]);
  // A new item would finish under the former name, and the change would not list it.
  const unfinished = (useOverview().data?.enrolments ?? []).filter(
    ({ federationId, backupVersion }) =>
      backupVersion === 1 &&
      backups.some((each) => each.federationId === federationId && chosen.includes(each.backupId)),
  );
  const [isUnchanged, setUnchanged] = useState(false);
  const [ofSlip, setOfSlip] = useState<IdentityInput | null>(null);
  return (
    <Page title={t('backups.rename')} text={t('newName.text')}>
      <UnrestoredNotice />
      <UnfinishedNotice items={unfinished} />
      <Text>{t('slip.forName')}</Text>
      <Folded title={t('slip.have')}>
        <NewSlip federationIds={backups.map(({ federationId }) => federationId)} onTaken={setOfSlip} />
      </Folded>
      <IdentityForm
        key={JSON.stringify(ofSlip)}
        whose="own"
        initial={{ ...NOBODY, identity: ofSlip ?? former ?? NOBODY.identity }}
        disabled={chosen.length === 0 || unfinished.length > 0 || task.isRunning}
        onBack={() => void navigate('/backups')}
        onDone={({ identity }) => {
          const chosenItems = items.filter(({ id }) => chosen.includes(id));
          const isSame = chosenItems.every(({ under }) => isSamePerson(under, identity, now));
          setUnchanged(isSame);
          if (isSame) return;
          void task.run(async (client, options) => {
            await client.startNameChange({ identity, backupIds: chosenItems.map(({ id }) => id) }, options);
            // The draft of an abandoned renewal has the former name.
            for (const { id } of chosenItems) sessionStorage.removeItem(`wardkeep-owner${id}`);
            await navigate('/backups');
          });
        }}
      >
        <Checkbox.Group label={t('newName.items')} value={chosen} onChange={setChosen}>
          <Stack gap="xs" mt="xs">
            {items.map(({ id, label, under }) => (
              <Checkbox
                key={id}
                value={id}
                label={label}
                description={under === null ? t('newName.unknown') : fullName(under)}
              />
            ))}
          </Stack>
        </Checkbox.Group>
        {isUnchanged ? <ErrorText>{t('newName.unchanged')}</ErrorText> : null}
        <ErrorNotice error={task.error} />
      </IdentityForm>
    </Page>
  );
}

/** Asks for the owner's new name once, and marks each of her items until she has renewed it. */
export default function NamePage(): React.JSX.Element {
  const { data, error } = useOverview();
  if (data === undefined) return error === null ? <Waiting /> : <Problem error={error} />;
  return <NameForm backups={data.backups.filter(({ endsAt, doubt }) => endsAt === null && doubt === undefined)} />;
}
