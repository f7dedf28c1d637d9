import { Button, FileButton, Text } from '@mantine/core';
import { ErrorText, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';

export function fileFault(file: File, limit: number): 'empty' | 'large' | null {
  return file.size === 0 ? 'empty' : file.size > limit ? 'large' : null;
}

interface FileFieldProps {
  readonly file: File | null;
  /** Maximum size in bytes. */
  readonly limit: number;
  readonly onChange: (file: File | null) => void;
}

/** Takes one file, chosen or dropped. */
export function FileField({ file, limit, onChange }: FileFieldProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const [isOver, setOver] = useState(false);
  const [isSeveral, setSeveral] = useState(false);
  const fault = isSeveral ? 'several' : file === null ? null : fileFault(file, limit);
  const take = (files: ArrayLike<File | null>): void => {
    setSeveral(files.length > 1);
    onChange(files.length === 1 ? (files[0] ?? null) : null);
  };
  return (
    <div
      className="portal-drop"
      data-over={isOver}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        take(event.dataTransfer.files);
      }}
    >
      <Icon name="upload" size={28} />
      <FileButton onChange={(chosen) => take([chosen])}>
        {(button) => (
          <Button {...button} variant="light" size="lg">
            {t('secret.chooseFile')}
          </Button>
        )}
      </FileButton>
      <Text role="status" fw={file === null ? 400 : 600} style={{ overflowWrap: 'anywhere' }}>
        {file === null
          ? t('secret.noFile', { limit: format.mostBytes(limit) })
          : t('secret.chosenFile', { name: file.name, size: format.bytes(file.size) })}
      </Text>
      {file === null || fault !== null ? null : <Text size="sm">{t('secret.filePassword')}</Text>}
      {fault === null ? null : <ErrorText>{t(`secret.faults.${fault}`, { limit: format.mostBytes(limit) })}</ErrorText>}
    </div>
  );
}
