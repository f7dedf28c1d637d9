import { Box, Button, Stack, Text } from '@mantine/core';
import type { EvidenceReport } from '@wardkeep/client/internal';
import type { FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, LeaveQuestion } from '@wardkeep/ui';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianProgress } from '../device/guardian-progress.js';
import { useTask } from '../device/use-task.js';
import { documentsStatus } from './document-status.js';
import { DocumentWarnings, EvidenceField, type ChosenDocument, type DocumentKind } from './evidence-field.js';

/** Delay before retrying an upload that a guardian did not accept. */
const AGAIN_MS = 60_000;

/** A claim's documents, folded under their status. They are uploaded once a guardian has admitted the claim. */
export function ClaimDocuments(props: {
  readonly claimId: string;
  readonly federation: FederationView;
  /** Null until the guardians have responded. */
  readonly report: EvidenceReport | null;
  /** Selected, but not yet added to the claim. */
  readonly chosen: readonly ChosenDocument[];
  readonly onChoose: (documents: readonly ChosenDocument[]) => void;
  readonly onChanged: () => void;
  /** See {@link EvidenceField}. */
  readonly kinds?: ReadonlyMap<DocumentKind, string>;
  /** Whether the section starts unfolded. */
  readonly isOpen?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { claimId, federation, report, chosen, onChoose, onChanged, kinds } = props;
  const [isShown, setShown] = useState(props.isOpen === true || chosen.length > 0);
  // “Delivered” must not be the last word on a document that may not open.
  const [added, setAdded] = useState<readonly Pick<ChosenDocument, 'name' | 'doubts'>[]>([]);
  const task = useTask();
  const triedAt = useRef(-AGAIN_MS);
  const { run } = task;
  useEffect(() => {
    if (report?.canSend !== true || performance.now() - triedAt.current < AGAIN_MS) return;
    triedAt.current = performance.now();
    void run(async (client, options) => {
      await client.sendEvidence(claimId, options);
      onChanged();
    });
  }, [report, claimId, run, onChanged]);
  const add = (): void => {
    void run(async (client, options) => {
      const evidence = chosen.map(({ name, input }) => ({ ...input, name }));
      await client.addEvidence({ claimId, evidence }, options);
      setAdded((before) => [...before, ...chosen.map(({ name, doubts }) => ({ name, doubts }))]);
      onChoose([]);
      onChanged();
    });
  };
  const documents = report?.documents ?? [];
  const status = report === null ? null : documentsStatus(report);
  return (
    <div>
      <details className="ward-details" open={isShown} onToggle={({ currentTarget }) => setShown(currentTarget.open)}>
        <summary>{status === null ? t('evidence.title') : t(`evidence.claim.status.${status}`)}</summary>
        <Stack gap="md">
          {report === null ? null : (
            <Text size="sm">{t(report.admittedBy.length > 0 ? 'evidence.claim.admitted' : 'evidence.claim.wait')}</Text>
          )}
          {documents.length === 0 ? null : (
            <ul className="portal-rows">
              {documents.map(({ digest, name, kind, heldBy }) => (
                <li key={digest}>
                  <span>
                    {kinds === undefined ? null : <strong>{kinds.get(kind)}: </strong>}
                    {name}
                  </span>
                  <span className="portal-mark" data-mark={heldBy.length === 0 ? 'open' : 'ok'}>
                    {heldBy.length === 0
                      ? t('evidence.claim.none')
                      : t('evidence.claim.held', { count: heldBy.length, all: federation.guardians.length })}
                  </span>
                </li>
              ))}
            </ul>
          )}
          <DocumentWarnings documents={added} />
          <EvidenceField documents={chosen} already={documents.length} kinds={kinds} onChange={onChoose} />
          {chosen.length === 0 ? null : (
            <Button loading={task.isRunning} onClick={add}>
              {t('evidence.claim.send')}
            </Button>
          )}
        </Stack>
      </details>
      <ErrorNotice error={task.error} />
      {task.isRunning ? (
        <Box mt="md">
          <GuardianProgress progress={task.progress} />
        </Box>
      ) : null}
      <LeaveQuestion what="documents" isNeeded={chosen.length > 0} />
    </div>
  );
}
