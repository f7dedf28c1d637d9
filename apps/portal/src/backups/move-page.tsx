import { Button, FileButton, Group, Textarea } from '@mantine/core';
import type { ImportPreview } from '@wardkeep/client/browser';
import { AS_TYPED, Icon, Page, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'react-router';
import { skimText } from '@wardkeep/protocol/internal';
import { SecretInput } from '../shell/secret-input.js';
import { useDetour } from '../transfer/bring-key.js';
import { ImportForm } from '../transfer/import-form.js';
import KeyFileForm from '../transfer/key-file-form.js';
import { MoveResult } from '../transfer/move-result.js';

/** A file that is not text still fills the field, so that submitting it explains what is wrong. */
const decode = (bytes: ArrayBuffer): string => skimText(new Uint8Array(bytes));

/** A key file that holds unsent documents has megabytes, which a phone cannot lay out. The field then shows only its start. */
const MAX_SHOWN_CHARACTERS = 1_000_000;
const START_CHARACTERS = 200;

/** Only she fills these fields. Keys in a link or a message could be any page's. */
function Import({ onDone }: { readonly onDone: (imported: ImportPreview) => void }): React.JSX.Element {
  const { t } = useTranslation('later');
  const [text, setText] = useState('');
  const [passphrase, setPassphrase] = useState('');
  const isLong = text.length > MAX_SHOWN_CHARACTERS;
  const lock = passphrase === '' ? {} : { passphrase };
  return (
    <ImportForm
      title={t('move.inTitle')}
      text={t('move.inText')}
      onPreview={(client, options) => client.previewImport(text, lock, options)}
      onImport={(client, options) => client.importState(text, lock, options)}
      isDisabled={text.trim() === ''}
      onDone={onDone}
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
        value={isLong ? `${text.slice(0, START_CHARACTERS)}…` : text}
        readOnly={isLong}
        onChange={(event) => setText(event.currentTarget.value)}
      />
      <SecretInput
        label={t('move.passphrase')}
        description={t('move.passphraseHint')}
        value={passphrase}
        onChange={(event) => setPassphrase(event.currentTarget.value)}
      />
    </ImportForm>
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
  // She comes from another address, where she has just saved a file, copied its text, or left the codes open.
  const isImport = useSearchParams()[0].has('import');
  const detour = useDetour();
  const { wayBack } = detour;
  const [imported, setImported] = useState<ImportPreview | null>(null);
  const title = t(wayBack ? 'move.bring.title' : 'move.title');
  if (imported !== null) {
    return (
      <Page title={title}>
        <MoveResult imported={imported} />
      </Page>
    );
  }
  return (
    <Page title={title} text={t(wayBack ? 'move.bring.text' : 'move.text')}>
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
      <Import onDone={setImported} />
      {isImport && !wayBack ? (
        <Button size="lg" variant="light" component={Link} to="/move/scan" leftSection={<Icon name="camera" />}>
          {t('transfer.scan')}
        </Button>
      ) : null}
      <Button size="lg" variant="default" leftSection={<Icon name="back" />} component={Link} to="/" {...wayBack}>
        {t('shell.back')}
      </Button>
    </Page>
  );
}
