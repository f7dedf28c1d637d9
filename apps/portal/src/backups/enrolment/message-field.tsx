import { Textarea } from '@mantine/core';
import { useTranslation } from 'react-i18next';

/** Maximum, in characters. */
const MESSAGE_LENGTH = 2000;
/** Upper bounds in bytes for a message's overhead and for each character. */
const [AROUND_MESSAGE, CHARACTER] = [200, 3];

interface MessageFieldProps {
  /** The bytes that the secret leaves free in the backup. */
  readonly room: number;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** Asks for a message to the beneficiaries, if one fits. */
export function MessageField({ room, value, onChange }: MessageFieldProps): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const longest = Math.min(MESSAGE_LENGTH, Math.floor((room - AROUND_MESSAGE) / CHARACTER));
  return longest < 1 ? null : (
    <Textarea
      label={t('family.way.message')}
      description={t('family.way.messageText')}
      autosize
      minRows={3}
      maxLength={longest}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
