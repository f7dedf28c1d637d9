import { Button, Group } from '@mantine/core';
import { ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useTask } from '../../device/use-task.js';

/** The two answers that end "move your funds" for some items. */
export function AnswerRelease({ backupIds }: { readonly backupIds: readonly string[] }): React.JSX.Element | null {
  const { t } = useTranslation('later');
  const task = useTask();
  if (backupIds.length === 0) return null;
  const answer = (given: 'mine' | 'moved'): void =>
    void task.run(async (client) => {
      for (const backupId of backupIds) await client.answerRelease(backupId, given);
    });
  return (
    <>
      <ErrorNotice error={task.error} />
      <Group gap="xs">
        {(['moved', 'mine'] as const).map((given) => (
          <Button key={given} size="sm" variant="default" disabled={task.isRunning} onClick={() => answer(given)}>
            {t(`released.${given}`)}
          </Button>
        ))}
      </Group>
    </>
  );
}
