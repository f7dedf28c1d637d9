import { Checkbox, Radio, Stack, TextInput } from '@mantine/core';
import { NO_DOCUMENT, type VoteRequest } from '@wardkeep/operator';
import { VOTE_METHODS } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';
import { Fold } from './fold.js';

interface CheckDraft {
  readonly method: NonNullable<VoteRequest['method']> | '';
  readonly documents: readonly string[];
  readonly other: string;
}
export const EMPTY_CHECK: CheckDraft = { method: '', documents: [], other: '' };

/** Signed in English whatever the UI language, because all guardians read them. */
const DOCUMENTS = ['passport', 'identity card', 'driving licence', 'residence permit'] as const;

/** Maximum length of a document name in a vote. */
const DOCUMENT_CHARACTERS = 80;

export function documentsOf({ method, documents, other }: CheckDraft): string[] {
  if (method === 'known-personally') return [NO_DOCUMENT];
  const typed = other.trim().normalize('NFC');
  return typed === '' ? [...documents] : [...documents, typed];
}

interface Props {
  readonly value: CheckDraft;
  readonly onChange: (value: CheckDraft) => void;
}

export function MethodField({ value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Radio.Group
      label={t('vote.method')}
      value={value.method}
      onChange={(method) => onChange({ ...value, method: VOTE_METHODS.find((each) => each === method) ?? '' })}
    >
      <Stack gap="xs" mt="xs">
        {VOTE_METHODS.map((method) => (
          <Radio key={method} value={method} label={t(`method.${method}`)} />
        ))}
      </Stack>
    </Radio.Group>
  );
}

export function DocumentFields({ value, onChange }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Stack gap={0}>
      <Checkbox.Group
        label={t('vote.documents')}
        value={[...value.documents]}
        onChange={(documents) => onChange({ ...value, documents })}
      >
        <Stack gap="xs" mt="xs">
          {DOCUMENTS.map((document) => (
            <Checkbox key={document} value={document} label={t(`documents.${document}`)} />
          ))}
        </Stack>
      </Checkbox.Group>
      <Fold label={t('vote.other')} isOpen={value.other !== ''}>
        <TextInput
          label={t('vote.otherDocument')}
          description={t('vote.otherDocumentHint')}
          maxLength={DOCUMENT_CHARACTERS}
          value={value.other}
          onChange={(event) => onChange({ ...value, other: event.currentTarget.value })}
        />
      </Fold>
    </Stack>
  );
}
