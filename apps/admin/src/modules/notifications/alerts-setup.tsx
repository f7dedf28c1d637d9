import { Button, Stack, TextInput } from '@mantine/core';
import { ownMailRequest } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice, Form, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { hasSucceeded, useSaveOnLeave } from '../../shell/step-forms.js';
import { MailSetup } from './mail-setup.js';
import { NtfyForm } from './ntfy-form.js';

function OwnAddress(): React.JSX.Element {
  const { t } = useTranslation();
  const stored = useMe().data?.mail ?? '';
  const [address, setAddress] = useState(stored);
  const [isWrong, setWrong] = useState(false);
  const save = useAction('setOwnMail', { refetch: ['me', 'operators'], done: t('mail.saved') });
  const submit = async (): Promise<boolean> => {
    const parsed = ownMailRequest.safeParse({ address: address.trim() });
    setWrong(!parsed.success);
    return parsed.success && hasSucceeded(save.mutateAsync({ body: parsed.data }));
  };
  useSaveOnLeave(async () => address.trim() === stored || submit());
  return (
    <SectionCard title={t('ownMail.title')}>
      <Form noValidate onSubmit={() => void submit()}>
        <Stack>
          <TextInput
            {...AS_TYPED}
            inputMode="email"
            autoComplete="email"
            label={t('mail.ownAddress')}
            error={isWrong ? t('fields.address') : null}
            value={address}
            onChange={(event) => setAddress(event.currentTarget.value)}
          />
          <ErrorNotice error={save.error} />
          <div>
            <Button type="submit" variant="light" loading={save.isPending}>
              {t('mail.useAddress')}
            </Button>
          </div>
        </Stack>
      </Form>
    </SectionCard>
  );
}

/** The notification settings of a new node: ntfy, and optional mail. */
export function AlertsSetup(): React.JSX.Element {
  const { t } = useTranslation();
  const hasServer = (useAdminQuery('mail').data?.settings ?? null) !== null;
  const [isOpen, setOpen] = useState(false);
  return (
    <Stack>
      <NtfyForm />
      {hasServer || isOpen ? (
        <MailSetup />
      ) : (
        <SectionCard title={t('mail.optional')} text={t('mail.consequence')}>
          <div>
            <Button variant="light" onClick={() => setOpen(true)}>
              {t('mail.setUp')}
            </Button>
          </div>
        </SectionCard>
      )}
      {hasServer || isOpen ? <OwnAddress /> : null}
    </Stack>
  );
}
