import { Button, FileButton, List, PasswordInput, Stack, Text } from '@mantine/core';
import {
  isProtocolError,
  SHARE_FILE_START_BYTES,
  shareFileLock,
  type ShareFileLock,
} from '@wardkeep/protocol/internal';
import { Icon, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export interface ChosenShare {
  readonly file: File;
  readonly lock: ShareFileLock;
  readonly passphrase: string;
}

/** An unreadable file needs no key. Its error comes again, and is shown, when the file is read in full. */
async function choose(file: File): Promise<ChosenShare> {
  try {
    const start = new Uint8Array(await file.slice(0, SHARE_FILE_START_BYTES).arrayBuffer());
    return { file, lock: await shareFileLock(start), passphrase: '' };
  } catch (error) {
    if (!isProtocolError(error) && !(error instanceof DOMException)) throw error;
    return { file, lock: 'none', passphrase: '' };
  }
}

export function ShareFiles(props: {
  readonly shares: readonly ChosenShare[];
  readonly onChange: React.Dispatch<React.SetStateAction<readonly ChosenShare[]>>;
}): React.JSX.Element {
  const { t } = useTranslation('emergency');
  const { shares, onChange } = props;
  const change = (at: number, passphrase: string): void =>
    onChange(shares.map((share, place) => (place === at ? { ...share, passphrase } : share)));
  const add = async (files: readonly File[]): Promise<void> => {
    const added = await Promise.all(files.map(choose));
    onChange((known) => [...known, ...added]);
  };
  return (
    <SectionCard title={t('files')} text={t('filesText')}>
      <Stack>
        {shares.length === 0 ? null : (
          <List listStyleType="none" styles={{ itemWrapper: { display: 'block' }, itemLabel: { display: 'block' } }}>
            {shares.map(({ file, lock, passphrase }, at) => (
              <List.Item key={`${file.name} ${String(at)}`} mb="sm">
                <Text fw={600} style={{ overflowWrap: 'anywhere' }}>
                  {file.name}
                </Text>
                {lock === 'passphrase' ? (
                  <PasswordInput
                    label={t('passphrase')}
                    autoComplete="off"
                    value={passphrase}
                    onChange={(event) => change(at, event.currentTarget.value)}
                  />
                ) : null}
                <Button
                  size="xs"
                  mt="xs"
                  variant="subtle"
                  onClick={() => onChange(shares.filter((_, place) => place !== at))}
                >
                  {t('remove')}
                </Button>
              </List.Item>
            ))}
          </List>
        )}
        <div>
          <FileButton multiple onChange={(files) => void add(files)}>
            {(button) => (
              <Button {...button} variant="default" leftSection={<Icon name="plus" />}>
                {t('add')}
              </Button>
            )}
          </FileButton>
        </div>
      </Stack>
    </SectionCard>
  );
}
