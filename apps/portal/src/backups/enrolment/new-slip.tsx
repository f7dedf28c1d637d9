import { Text } from '@mantine/core';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { ErrorNotice, ErrorText, QrScanner } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useTask } from '../../device/use-task.js';
import { findLinkedGuardians } from '../../links/linked-guardians.js';
import { findPaper } from '../../links/scanned-paper.js';
import { fullName } from '../../shell/full-name.js';

interface NewSlipProps {
  /** The guardians whose slip is wanted. */
  readonly federationIds: readonly string[];
  /** Called once the device has stored the slip, which its next version presents. */
  readonly onTaken: (owner: IdentityInput) => void;
}

/** Takes the slip by which a guardian confirms a name. */
export function NewSlip({ federationIds, onTaken }: NewSlipProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const [outcome, setOutcome] = useState<IdentityInput | 'wrong' | null>(null);
  const take = (text: string): boolean => {
    const paper = findPaper(text);
    const isTheirs = federationIds.some((id) => id === findLinkedGuardians(text)?.federationId);
    const owner = paper?.flow === 'protect' && isTheirs ? paper.owner : null;
    setOutcome(owner === null ? 'wrong' : null);
    if (owner === null) return false;
    void task.run(async (client, options) => {
      await client.join(text, options);
      setOutcome(owner);
      onTaken(owner);
    });
    return false;
  };
  return (
    <>
      <QrScanner label={t('slip.label')} action={t('slip.use')} onText={take} />
      {outcome === 'wrong' ? <ErrorText>{t('slip.wrong')}</ErrorText> : null}
      <ErrorNotice error={task.error} />
      <Text role="status" fw={600}>
        {task.isRunning ? t('slip.checking') : null}
        {outcome === null || outcome === 'wrong' ? null : t('slip.taken', { name: fullName(outcome) })}
      </Text>
    </>
  );
}
