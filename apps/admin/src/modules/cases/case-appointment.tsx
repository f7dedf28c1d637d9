import { Alert, Button, Stack, Text, Textarea, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { CaseView } from '@wardkeep/operator';
import { findNumbersToDial, formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { Form, Icon, SectionCard, useFormat, useSaving } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCard } from '../../api/queries.js';
import { ReachLinks } from '../../shell/reach-links.js';
import { findVideoLink, referenceOf } from './appointment.js';

const NOTE_CHARACTERS = 1000;

/** The numbers that the claimant, and the heirs who have joined her, gave with the claim. */
function numbersIn({ identity, heirs }: CaseView): { number: string; name: string }[] {
  const people = heirs === null ? [identity] : [heirs.claimant, ...heirs.joins.map((join) => join.identity)];
  return people.flatMap((person) =>
    findNumbersToDial(person?.contact ?? '').map((number) => ({ number, name: person?.givenNames ?? '' })),
  );
}

/** Tells the claimant where and when to come: from the operator's own phone, or as a calendar file. */
export function CaseAppointment({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const [when, setWhen] = useState('');
  const [typed, setTyped] = useState('');
  const [note, setNote] = useState('');
  const format = useFormat();
  const guardian = useCard().data?.name ?? '';
  const { claimId } = caseView;
  const link = findVideoLink(typed);
  const isLinkWrong = typed.trim() !== '' && link === null;
  // A `datetime-local` value is in the browser's time zone.
  const startsAt = new Date(when).getTime();
  const isWhole = !Number.isNaN(startsAt) && !isLinkWrong;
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
    if (isWhole) save.mutate();
  };
  const invitation = isWhole
    ? t('appointment.message', { guardian, time: format.time(startsAt), reference: referenceOf(claimId) })
    : t('appointment.messageUndated', { guardian, reference: referenceOf(claimId) });
  const message = [invitation, note.trim(), link].filter(Boolean).join(' ');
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
          {numbersIn(caseView).map(({ number, name }) => (
            <Stack key={number + name} gap={4}>
              <Text size="sm" translate="no">
                {name} · {formatPhoneNumber(number)}
              </Text>
              <ReachLinks number={number} text={message} />
            </Stack>
          ))}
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
