import { Alert, Button, Stack, Text } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { BrowserClient, CallOptions } from '@wardkeep/client/browser';
import type { OpenClaim } from '@wardkeep/client/internal';
import { ConfirmByHold, ErrorNotice, Icon, PublicWords } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useTask } from '../device/use-task.js';

interface ClaimQuestionProps {
  /** From the error of the operation that she tried. */
  readonly claims: readonly OpenClaim[];
  /** Repeats that operation. Without it, she is told to. */
  readonly onAnswered?: (() => void) | undefined;
}

/** Asks about each claim that holds up a check-in or a saving. Whoever is not the owner stops nothing. */
export function ClaimQuestion({ claims, onAnswered }: ClaimQuestionProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const queries = useQueryClient();
  const task = useTask();
  const [answered, setAnswered] = useState(0);
  const [ending, setEnding] = useState<'notOwner' | 'void' | null>(null);
  const claim = claims[answered];
  if (ending !== null || claim === undefined) {
    return (
      <Alert color={ending === 'void' ? 'red' : 'blue'} variant="light" role="status" icon={<Icon name="info" />}>
        {t(ending === 'void' ? 'alarm.overridden.veto' : `question.${ending ?? 'answered'}`)}
      </Alert>
    );
  }
  const { federationId, claimId, backupIds, words, name, label } = claim;
  const answer = (send: (client: BrowserClient, options: CallOptions) => Promise<readonly { isVoid?: true }[]>): void =>
    void task.run(async (client, options) => {
      const outcomes = await send(client, options);
      void queries.invalidateQueries({ queryKey: ['check-up', federationId] });
      setAnswered(answered + 1);
      if (outcomes.some(({ isVoid }) => isVoid)) setEnding('void');
      else if (answered + 1 === claims.length) onAnswered?.();
    });
  const stop = (): void =>
    answer(async (client, options) =>
      (
        await Promise.all(backupIds.map((backupId) => client.veto({ federationId, claimId, backupId }, options)))
      ).flat(),
    );
  const isOfDeath = claim.kind === 'inheritance';
  const who = name === null ? t('question.areYouOwner', { label }) : t('question.areYou', { name });
  return (
    <Alert
      color="red"
      variant="light"
      role="alert"
      icon={<Icon name="warning" />}
      title={isOfDeath ? who : t('question.isYours')}
    >
      <Stack gap="sm" key={claimId}>
        <Text>{t(isOfDeath ? 'question.death' : 'question.recovery')}</Text>
        <PublicWords kind="verification" words={words} label={t('alarm.words')} />
        {task.error === null ? null : <Text fw={700}>{t('alarm.notStopped')}</Text>}
        <ErrorNotice error={task.error} />
        <ConfirmByHold
          color="red"
          label={t(isOfDeath ? 'question.alive' : 'question.notMine')}
          loading={task.isRunning}
          onConfirm={stop}
        />
        <Button
          variant="default"
          disabled={task.isRunning}
          onClick={() =>
            isOfDeath ? setEnding('notOwner') : answer((client) => client.confirmOwnClaim(claimId).then(() => []))
          }
        >
          {t(isOfDeath ? 'question.someoneElse' : 'question.mine')}
        </Button>
      </Stack>
    </Alert>
  );
}
