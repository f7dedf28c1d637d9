import { Alert, Button, Stack, Textarea, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { CaseView } from '@wardkeep/operator';
import { Form, Icon, SectionCard, useSaving } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCard } from '../../api/queries.js';
import { findVideoLink, referenceOf } from './appointment.js';

const NOTE_CHARACTERS = 1000;

/** Saves an appointment as a calendar file, which the operator sends to the claimant. */
export function CaseAppointment({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const [when, setWhen] = useState('');
  const [typed, setTyped] = useState('');
  const [note, setNote] = useState('');
  const guardian = useCard().data?.name ?? '';
  const { claimId } = caseView;
  const link = findVideoLink(typed);
  const isLinkWrong = typed.trim() !== '' && link === null;
  // A `datetime-local` value is in the browser's time zone.
  const startsAt = new Date(when).getTime();
  const [isTried, setTried] = useState(false);
  const save = useMutation({
    mutationFn: async () => {
      const { appointmentFile } = await import('./appointment-file.js');
      const title = t('appointment.fileTitle', { guardian });
      const text = appointmentFile({ claimId, title, startsAt, link, note });
      saving.download({ name: `appointment-${referenceOf(claimId)}.ics`, type: 'text/calendar', content: text });
    },
  });
  const submit = (): void => {
    setTried(true);
    if (!Number.isNaN(startsAt) && !isLinkWrong) save.mutate();
  };
  return (
    <SectionCard title={t('appointment.title')} text={t('appointment.text')}>
      <Form noValidate onSubmit={submit}>
        <Stack gap="sm">
          <TextInput
            type="datetime-local"
            label={t('appointment.when')}
            max="9999-12-31T23:59"
            error={isTried && Number.isNaN(startsAt) ? t('appointment.whenWrong') : null}
            value={when}
            onChange={(event) => setWhen(event.currentTarget.value)}
          />
          <TextInput
            label={t('appointment.link')}
            description={t('appointment.linkText')}
            error={isLinkWrong ? t('appointment.linkWrong') : null}
            inputMode="url"
            spellCheck={false}
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <Textarea
            label={t('appointment.note')}
            autosize
            maxLength={NOTE_CHARACTERS}
            value={note}
            onChange={(event) => setNote(event.currentTarget.value)}
          />
          {save.isError ? (
            <Alert color="red" role="alert" icon={<Icon name="warning" />}>
              {t('appointment.failed')}
            </Alert>
          ) : null}
          <div>
            <Button
              type="submit"
              size="sm"
              variant="default"
              loading={save.isPending}
              leftSection={<Icon name="download" size={16} />}
            >
              {t('appointment.save')}
            </Button>
          </div>
          {saving.notice}
        </Stack>
      </Form>
    </SectionCard>
  );
}
