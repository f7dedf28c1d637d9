import { Alert, Button, FileButton, NativeSelect, Stack } from '@mantine/core';
import type { ReadDocument } from '@wardkeep/client/internal';
import { type EvidenceInput, MAX_EVIDENCE_BYTES } from '@wardkeep/protocol/internal';
import { ErrorText, Hint, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type EvidenceFault, readEvidenceFile } from './evidence.js';

/** `name` never leaves this device. */
export interface ChosenDocument extends Pick<ReadDocument, 'doubts'> {
  /** A browser can keep a Blob on disk, and the worker gets it without a copy. */
  readonly input: Omit<EvidenceInput, 'bytes'> & { readonly bytes: Blob };
  readonly name: string;
}

export type DocumentKind = NonNullable<EvidenceInput['kind']>;

/** Says which documents the guardians may be unable to open, and why. */
export function DocumentWarnings(props: {
  readonly documents: readonly Pick<ChosenDocument, 'name' | 'doubts'>[];
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const warnings = props.documents.flatMap(({ name, doubts }) =>
    doubts.map((doubt) => t(`documentDoubts.${doubt}`, { name })),
  );
  return warnings.length === 0 ? null : (
    <Alert color="yellow" variant="light" icon={<Icon name="warning" />} style={{ overflowWrap: 'anywhere' }}>
      <Stack gap="xs">
        {[...new Set(warnings)].map((warning) => (
          <div key={warning}>{warning}</div>
        ))}
      </Stack>
    </Alert>
  );
}

/** Selects documents for the guardians: PDF, PNG or JPEG. */
export function EvidenceField(props: {
  readonly documents: readonly ChosenDocument[];
  /** Number of documents that the claim already has. */
  readonly already?: number;
  /** Document kinds and their labels. Omit to skip the question. */
  readonly kinds?: ReadonlyMap<DocumentKind, string> | undefined;
  readonly onChange: (documents: readonly ChosenDocument[]) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { documents, already = 0, kinds = new Map<DocumentKind, string>(), onChange } = props;
  const [kind, setKind] = useState([...kinds.keys()][0]);
  const limit = format.mostBytes(MAX_EVIDENCE_BYTES);
  const [fault, setFault] = useState<EvidenceFault | null>(null);
  const add = async (files: readonly File[]): Promise<void> => {
    setFault(null);
    const taken = [...documents];
    for (const file of files) {
      const read = await readEvidenceFile(file, already + taken.length);
      if (typeof read === 'string') setFault(read);
      else taken.push({ ...read, name: file.name, input: kind === undefined ? read.input : { ...read.input, kind } });
    }
    onChange(taken);
  };
  return (
    <Stack gap="xs">
      <Hint>{t('evidence.text', { limit })}</Hint>
      <ul className="portal-rows">
        {documents.map(({ name, input }, at) => (
          <li key={`${String(at)}-${name}`}>
            <span>
              {input.kind === undefined ? null : <strong>{kinds.get(input.kind)}: </strong>}
              {name} ({format.bytes(input.bytes.size)})
            </span>
            <Button
              variant="subtle"
              color="red"
              onClick={() => onChange(documents.filter((_, other) => other !== at))}
              aria-label={t('evidence.removeNamed', { name })}
            >
              {t('evidence.remove')}
            </Button>
          </li>
        ))}
      </ul>
      <DocumentWarnings documents={documents} />
      {fault === null ? null : <ErrorText>{t(`evidence.faults.${fault}`, { limit })}</ErrorText>}
      {kind === undefined ? null : (
        <NativeSelect
          size="md"
          label={t('evidence.kind')}
          value={kind}
          data={[...kinds].map(([value, label]) => ({ value, label }))}
          onChange={(event) => setKind(event.currentTarget.value as DocumentKind)}
        />
      )}
      <div>
        <FileButton multiple accept="application/pdf,image/png,image/jpeg" onChange={(files) => void add(files)}>
          {(button) => (
            <Button {...button} variant="default" leftSection={<Icon name="file" />}>
              {t('evidence.add')}
            </Button>
          )}
        </FileButton>
      </div>
    </Stack>
  );
}
