import { Loader, Progress as ProgressBar, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import type { Progress } from './progress.js';

interface GuardianProgressProps {
  readonly progress: Progress;
  /** Omitted while the federation is unknown. */
  readonly federation?: FederationView | undefined;
}

function TransferProgress({ doneBytes, totalBytes }: NonNullable<Progress['transfer']>): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const megabytes = new Intl.NumberFormat(i18n.language, { minimumFractionDigits: 1, maximumFractionDigits: 1 });
  const [done, total] = [doneBytes, totalBytes].map((bytes) => megabytes.format(bytes / 1e6));
  return (
    <>
      <ProgressBar mt="sm" value={Math.floor((100 * doneBytes) / totalBytes)} aria-label={t('progress.transfer')} />
      <Text size="sm" c="dimmed" mt={4}>
        {t('progress.transferred', { done, total })}
      </Text>
    </>
  );
}

/** The current step of an operation, and each guardian's response so far. */
export function GuardianProgress({ progress, federation }: GuardianProgressProps): React.JSX.Element {
  const { t } = useTranslation();
  const { step, answers, transfer, crowded = [] } = progress;
  const isRenewing = [...answers.values()].includes('renewing');
  return (
    <section className="ward-card" aria-label={t('progress.title')}>
      <div className="portal-working">
        <Loader size={22} aria-hidden />
        <Text role="status" fw={600}>
          {t(`progress.steps.${step ?? 'start'}`)}
        </Text>
      </div>
      {transfer === undefined ? null : <TransferProgress {...transfer} />}
      {federation === undefined ? null : (
        <ul className="portal-rows">
          {federation.guardians.map(({ index, name }) => {
            const answer = answers.get(index) ?? 'waiting';
            return (
              <li key={index}>
                <span>{name}</span>
                <span className="portal-mark" data-mark={answer}>
                  <Icon
                    name={answer === 'ok' ? 'check' : answer === 'waiting' || answer === 'renewing' ? 'clock' : 'info'}
                    size={18}
                  />
                  {t(`progress.answers.${answer}`)}
                </span>
              </li>
            );
          })}
        </ul>
      )}
      {isRenewing || crowded.length > 0 ? (
        <Text size="sm" mt="sm" role="status">
          {t(isRenewing ? 'progress.renewing' : 'progress.crowded')}
        </Text>
      ) : null}
      <Text size="sm" c="dimmed" mt="sm">
        {t('progress.stay')}
      </Text>
    </section>
  );
}
