import { Alert, Button, Checkbox, List, Stack } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { shareFileRequest } from '@wardkeep/operator';
import { ErrorNotice, Form, Icon, SectionCard, useSaving } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStepUp } from '../auth/step-up.js';
import { useKeyProof } from '../seal/key-proof.js';
import { CheckDownload } from './check-download.js';
import { downloadShareFile } from './download-share-file.js';
import { PassphraseField } from './passphrase-field.js';

const RULES = ['apart', 'reach', 'passphrase', 'old'] as const;

function DownloadForm(): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const queries = useQueryClient();
  const withProof = useStepUp();
  const keyProof = useKeyProof();
  const [passphrase, setPassphrase] = useState('');
  const [isOpen, setOpen] = useState(false);
  const [isWrong, setWrong] = useState(false);
  const make = useMutation({
    mutationFn: async (wanted: string | null) => {
      const body = { passphrase: wanted, ...(await keyProof.prove()) };
      const { name, content } = await withProof(() => downloadShareFile(body));
      saving.download({ name, type: 'application/octet-stream', content, isSecret: wanted === null });
      keyProof.clear();
      await queries.invalidateQueries({ queryKey: ['shareFiles'] });
    },
  });
  const submit = (): void => {
    const parsed = shareFileRequest.safeParse({ passphrase: isOpen ? null : passphrase });
    setWrong(!parsed.success);
    if (parsed.success) make.mutate(parsed.data.passphrase);
  };
  return (
    <SectionCard title={t('shareFiles.make')} text={t('shareFiles.makeText')}>
      <Form noValidate onSubmit={submit}>
        <Stack>
          <List size="sm">
            {RULES.map((rule) => (
              <List.Item key={rule}>{t(`shareFiles.rules.${rule}`)}</List.Item>
            ))}
          </List>
          {isOpen ? null : (
            <PassphraseField
              value={passphrase}
              onChange={setPassphrase}
              error={isWrong ? t('shareFiles.tooShort') : null}
            />
          )}
          <Checkbox
            label={t('shareFiles.open')}
            checked={isOpen}
            onChange={(event) => setOpen(event.currentTarget.checked)}
          />
          {isOpen ? (
            <Alert color="red" icon={<Icon name="warning" />} title={t('shareFiles.openTitle')}>
              {t('shareFiles.openText')}
            </Alert>
          ) : null}
          {keyProof.fields}
          <ErrorNotice error={make.error} />
          <div>
            <Button type="submit" loading={make.isPending}>
              {t('shareFiles.save')}
            </Button>
          </div>
          {saving.notice}
        </Stack>
      </Form>
    </SectionCard>
  );
}

/** Downloads a share file, and has the guardian show it again so that it counts. */
export function MakeShareFile(): React.JSX.Element {
  return (
    <>
      <DownloadForm />
      <CheckDownload />
    </>
  );
}
