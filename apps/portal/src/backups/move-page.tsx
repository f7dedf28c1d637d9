import { Button, FileButton, Group, Textarea } from '@mantine/core';
import { AS_TYPED, Icon, Page, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'react-router';
import { skimText } from '@wardkeep/protocol/internal';
import { SecretInput } from '../shell/secret-input.js';
import { useDetour } from '../transfer/bring-key.js';
import KeyFileForm from '../transfer/key-file-form.js';
import { TakenOver, TakeOverForm } from '../transfer/take-over.js';

/** A file that is not text still fills the field, so that submitting it explains what is wrong. */
const decode = (bytes: ArrayBuffer): string => skimText(new Uint8Array(bytes));

function Import(): React.JSX.Element {
  const { t } = useTranslation('later');
  const [text, setText] = useState('');
  const [passphrase, setPassphrase] = useState('');
  const [isDone, setDone] = useState(false);
  const finish = (): void => {
    setText('');
    setPassphrase('');
    setDone(true);
  };
  if (isDone) return <TakenOver title={t('move.inDoneTitle')} text={t('move.inDoneText')} />;
  return (
    <SectionCard title={t('move.inTitle')} text={t('move.inText')}>
      <TakeOverForm
        onImport={(client, replace, options) =>
          client.importState(text, { ...(passphrase !== '' && { passphrase }), replace }, options)
        }
        isDisabled={text.trim() === ''}
        onDone={finish}
      >
        <Group>
          <FileButton accept="text/plain" onChange={(file) => void file?.arrayBuffer().then(decode).then(setText)}>
            {(button) => (
              <Button {...button} variant="default" leftSection={<Icon name="file" />}>
                {t('move.chooseFile')}
              </Button>
            )}
          </FileButton>
        </Group>
        <Textarea
          label={t('move.pasted')}
          rows={3}
          {...AS_TYPED}
          autoComplete="off"
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <SecretInput
          label={t('move.passphrase')}
          value={passphrase}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
        />
      </TakeOverForm>
    </SectionCard>
  );
}

function ByCamera(): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <SectionCard title={t('transfer.title')} text={t('transfer.text')}>
      <Group>
        <Button component={Link} to="/move/show" leftSection={<Icon name="phone" />}>
          {t('transfer.show')}
        </Button>
        <Button component={Link} to="/move/scan" variant="light" leftSection={<Icon name="camera" />}>
          {t('transfer.scan')}
        </Button>
      </Group>
    </SectionCard>
  );
}

/** Moves this device's state to another device. */
export default function MovePage(): React.JSX.Element {
  const { t } = useTranslation('later');
  // She comes from another address, with the file that she has just saved there.
  const isImport = useSearchParams()[0].has('import');
  const detour = useDetour();
  const { wayBack } = detour;
  return (
    <Page title={t(wayBack ? 'move.bring.title' : 'move.title')} text={t(wayBack ? 'move.bring.text' : 'move.text')}>
      {wayBack ? (
        <Button size="lg" component={Link} to="/move/scan" state={detour} leftSection={<Icon name="camera" />}>
          {t('move.bring.scan')}
        </Button>
      ) : null}
      {isImport || wayBack ? null : (
        <>
          <ByCamera />
          <SectionCard title={t('move.outTitle')} text={t('move.outText')}>
            <KeyFileForm />
          </SectionCard>
        </>
      )}
      <Import />
      <Button size="lg" variant="default" leftSection={<Icon name="back" />} component={Link} to="/" {...wayBack}>
        {t('shell.back')}
      </Button>
    </Page>
  );
}
